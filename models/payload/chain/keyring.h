// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/secret.h"

#include <QMutex>
#include <QWaitCondition>

#include <atomic>
#include <functional>
#include <optional>
#include <vector>

namespace dlo {

//! Hands the user's decryption keys to workers. The keychain may show a dialog, so it is read only when needed.
class KeyRing
{
public:
    //! \a request is called on any thread, and must lead to a later setKeys() on the main one.
    explicit KeyRing(std::function<void()> request);

    void setKeys(std::vector<Secret> keys);
    //! On a worker, this waits up to a minute for the first setKeys().
    [[nodiscard]] std::vector<Secret> keys();
    //! Without waiting or asking. Nothing: they have not been read.
    [[nodiscard]] std::optional<std::vector<Secret>> loadedKeys();
    //! They have been read, and there are none. Takes no lock, because it is asked for each message.
    [[nodiscard]] bool hasNone() const { return m_hasNone; }

private:
    std::function<void()> m_request;
    QMutex m_mutex;
    QWaitCondition m_arrived;
    std::optional<std::vector<Secret>> m_keys;
    std::atomic_bool m_hasNone = false;
};

} // namespace dlo
