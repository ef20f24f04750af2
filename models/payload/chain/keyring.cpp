// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/chain/keyring.h"

#include <QThread>

namespace dlo {

KeyRing::KeyRing(std::function<void()> request)
    : m_request(std::move(request))
{ }

void KeyRing::setKeys(std::vector<Secret> keys)
{
    const QMutexLocker lock(&m_mutex);
    m_hasNone = keys.empty();
    m_keys = std::move(keys);
    m_arrived.wakeAll();
}

std::vector<Secret> KeyRing::keys()
{
    const QMutexLocker lock(&m_mutex);
    if (!m_keys) {
        m_request();
        if (!QThread::isMainThread() && !m_arrived.wait(&m_mutex, QDeadlineTimer(std::chrono::minutes(1))) && !m_keys) {
            m_keys.emplace();
            m_hasNone = true;
        }
    }
    return m_keys.value_or(std::vector<Secret>());
}

std::optional<std::vector<Secret>> KeyRing::loadedKeys()
{
    const QMutexLocker lock(&m_mutex);
    return m_keys;
}

} // namespace dlo
