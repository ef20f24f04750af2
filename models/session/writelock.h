// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"
#include "session/connectionprofile.h"

#include <QDateTime>
#include <QDeadlineTimer>
#include <QTimer>

#include <functional>

namespace dlo {

class Redriver;

//! Keeps a production or read-only connection from writing, except for a while after it was unlocked. GUI thread.
class WriteLock final : public QObject
{
    Q_OBJECT
public:
    static constexpr std::chrono::minutes unlockTime{15};

    //! \a profile must outlive this.
    WriteLock(const ConnectionProfile &profile, std::chrono::milliseconds unlockFor);

    [[nodiscard]] bool isLocked() const { return hasLock() && unlockedFor().count() == 0; }
    //! The name of another connection whose lock applies, see BrokerMatcher::inheritedLocks(). Empty: none.
    [[nodiscard]] const QString &inheritedFrom() const { return m_inheritedFrom; }
    void setInheritedFrom(const QString &name);
    [[nodiscard]] QString unlockName() const { return m_inheritedFrom.isEmpty() ? m_profile.name : m_inheritedFrom; }
    [[nodiscard]] std::chrono::milliseconds unlockedFor() const; //!< the time left; 0 when locked
    //! False, and nothing changes, unless \a typedName is exactly unlockName().
    bool unlock(const QString &typedName);
    void lock();
    //! Lets reads replace messages near their delivery limit, and nothing else, until the next lock().
    void allowRenewal();
    [[nodiscard]] bool mayRenew() const { return m_isRenewalAllowed || !isLocked(); }
    void guard(Redriver &redriver); //!< it refuses to write while this is locked
    //! In place of guard(): \a redriver may go on writing when the current unlock runs out, but not after a lock().
    void exempt(Redriver &redriver);
    [[nodiscard]] bool hasLock() const { return isProtected(m_profile) || !m_inheritedFrom.isEmpty(); }
    void setClock(std::function<EpochMs()> clock) { m_clock = std::move(clock); } //!< the wall clock, for tests

Q_SIGNALS:
    void changed();

private:
    void expire();

    const ConnectionProfile &m_profile;
    QString m_inheritedFrom;
    std::chrono::milliseconds m_unlockFor;
    std::function<EpochMs()> m_clock = &QDateTime::currentMSecsSinceEpoch;
    QDeadlineTimer m_unlockedUntil{0};
    EpochMs m_unlockedAt = 0;
    quint64 m_locks = 0; //!< calls of lock()
    bool m_isRenewalAllowed = false;
    QTimer m_timer;
};

} // namespace dlo
