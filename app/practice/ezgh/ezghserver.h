// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "practice/ezgh/ezghhandlers.h"
#include "practice/faults.h"
#include "practice/httplistener.h"

#include <mutex>
#include <optional>

namespace dlo::practice {

//! What the server's thread and the callers share, behind one lock.
struct EzghShared
{
    EzghShared(const Options &given, EzghWorld::Clock clock)
        : options(given)
        , world(given.seed, std::move(clock))
    { }
    mutable std::mutex mutex;
    const Options options;
    EzghWorld world;
    Faults faults;
    int requests = 0;
};

//! Answers requests from the world: faults, key, route. Lives in a thread of its own.
class EzghServer : public HttpListener
{
    Q_OBJECT
public:
    explicit EzghServer(EzghShared *shared);

    void handle(const Request &request, HttpConnection *connection) override;
    [[nodiscard]] bool refusesPipelining([[maybe_unused]] const Request &request) const override { return false; }

private:
    struct Outcome
    {
        Reply reply = {};
        int delayMs = 0;
    };

    Outcome answer(const Request &request);
    [[nodiscard]] std::optional<Reply> faultBefore(const Request &request);
    void faultAfter(const Request &request, Reply &reply);
    Reply control(const Request &request);
    void tick() override;

    EzghShared *m_shared;
};

} // namespace dlo::practice
