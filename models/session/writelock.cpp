// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "session/writelock.h"

#include "redrive/redriver.h"

#include <algorithm>

namespace dlo {

WriteLock::WriteLock(const ConnectionProfile &profile, std::chrono::milliseconds unlockFor)
    : m_profile(profile)
    , m_unlockFor(unlockFor)
{
    connect(&m_timer, &QTimer::timeout, this, &WriteLock::expire);
}

std::chrono::milliseconds WriteLock::unlockedFor() const
{
    using std::chrono::milliseconds;
    // The wall clock too: the other one stands still while the machine sleeps.
    const milliseconds left(m_unlockedUntil.remainingTime());
    const milliseconds awake = m_unlockFor - milliseconds(m_clock() - m_unlockedAt);
    return std::max(milliseconds(0), std::min(left, awake));
}

void WriteLock::setInheritedFrom(const QString &name)
{
    if (std::exchange(m_inheritedFrom, name) != name)
        lock();
}

bool WriteLock::unlock(const QString &typedName)
{
    if (!hasLock())
        return true;
    if (typedName != unlockName() || typedName.isEmpty())
        return false;
    m_unlockedUntil.setRemainingTime(m_unlockFor);
    m_unlockedAt = m_clock();
    m_timer.start(m_unlockFor);
    Q_EMIT changed();
    return true;
}

void WriteLock::lock()
{
    ++m_locks;
    expire();
}

void WriteLock::expire()
{
    m_unlockedUntil.setRemainingTime(0);
    m_unlockedAt = 0;
    m_isRenewalAllowed = false;
    m_timer.stop();
    Q_EMIT changed();
}

void WriteLock::allowRenewal()
{
    m_isRenewalAllowed = true;
    Q_EMIT changed();
}

void WriteLock::guard(Redriver &redriver)
{
    redriver.setLockCheck([this] {
        const bool locked = isLocked();
        if (locked && m_unlockedAt != 0) // the timer stood still while the machine slept
            QMetaObject::invokeMethod(this, &WriteLock::expire, Qt::QueuedConnection);
        return locked;
    });
}

void WriteLock::exempt(Redriver &redriver)
{
    if (hasLock() && !isLocked())
        redriver.setLockCheck([this, locks = m_locks] { return locks != m_locks && isLocked(); });
}

} // namespace dlo
