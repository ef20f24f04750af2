// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/sourcehistory.h"

namespace dlo {
class Broker;
}

namespace dlo::queen {

class QueenLink;

/*! Reads the log by offset where that is possible. Otherwise it lists each partition that has a dead letter, or the
    queue if there are many, back to the originals. Version 1 lists only its deduplication window, and 0.15 lists no
    payloads. */
class QueenHistory final : public SourceHistory
{
public:
    QueenHistory(Broker *broker, QueenLink *link)
        : m_broker(broker)
        , m_link(link)
    { }

    QCoro::Task<Outcome> read(Request request) override;

private:
    Broker *m_broker;
    QueenLink *m_link;
};

} // namespace dlo::queen
