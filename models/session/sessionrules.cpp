// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

// What may be done in a session, and if not, why not.

#include "session/session.h"

#include "redrive/redriverunner.h"

#include "brokers/queueroles.h"
#include "redrive/preconditions.h"
#include "redrive/sendfacts.h"

#include <algorithm>

namespace dlo {

bool Session::isLockable() const
{
    return m_profile.readOnly || m_profile.environment == Environment::Production;
}

bool Session::isReadOnly() const
{
    return isLockable() && unlockedFor().count() == 0;
}

std::chrono::milliseconds Session::unlockedFor() const
{
    using std::chrono::milliseconds;
    // The wall clock too: the other one stands still while the machine sleeps.
    const milliseconds left(m_unlockedUntil.remainingTime());
    const milliseconds awake = m_unlockFor - milliseconds(m_clock() - m_unlockedAt);
    return std::max(milliseconds(0), std::min(left, awake));
}

bool Session::unlock(const QString &typedName)
{
    if (!isLockable())
        return true;
    if (typedName != m_profile.name || typedName.isEmpty())
        return false;
    m_unlockedUntil.setRemainingTime(m_unlockFor);
    m_unlockedAt = m_clock();
    m_lockTimer.start(m_unlockFor);
    m_redriver.setLocked(false);
    eachRun([](RedriveRunner &run) { run.redriver().setLocked(false); });
    Q_EMIT permissionsChanged();
    return true;
}

//! Asked by the redriver before it sends: the timer that locks stands still while the machine sleeps.
bool Session::isLockDue()
{
    const bool locked = isReadOnly();
    if (locked && m_unlockedAt != 0)
        QMetaObject::invokeMethod(this, &Session::lock, Qt::QueuedConnection);
    return locked;
}

void Session::lock()
{
    m_unlockedUntil.setRemainingTime(0);
    m_unlockedAt = 0;
    m_lockTimer.stop();
    m_redriver.setLocked(isReadOnly());
    eachRun([this](RedriveRunner &run) { run.redriver().setLocked(isReadOnly()); });
    Q_EMIT permissionsChanged();
}

Permission Session::mayAtAll(RedriveAction action, bool elsewhere) const
{
    if (m_state != State::Ready || !m_broker)
        return {Reason::NotProbed};
    if (const Permission able = preconditions::ability(m_info.capabilities, action, elsewhere, false); !able)
        return able;
    if (m_journal.openError())
        return {Reason::JournalUnusable};
    return {isReadOnly() ? Reason::ReadOnlyConnection : Reason::None};
}

//! The connection first, then the selection, then the letter: the reason named is the one that would have to go first.
Permission Session::mayWith(RedriveAction action, bool elsewhere, const DeadLetter *letter) const
{
    if (const Permission able = mayAtAll(action, elsewhere); !able)
        return able;
    if (letter == nullptr)
        return {Reason::NothingSelected};
    if (m_redriver.isBusy(letter->key()))
        return {Reason::Busy};
    if (m_unresolved.contains(letter->key()))
        return {Reason::UnknownOutcome};
    // A push does not need the row's address; whether the original may go with it, may(Remove) says.
    if (removesLetter(action, false))
        return m_broker->addressable(*letter);
    // Pushing an envelope would give consumers the envelope (queen-cpp-0.15-observed.md, "Encrypted queues").
    return {letter->protection == Protection::Envelope ? Reason::NotDecryptable : Reason::None};
}

Permission Session::may(RedriveAction action, const DeadLetter *letter) const
{
    if (action == RedriveAction::MoveAll)
        return letter ? mayMoveAll(letter->address.queue) : mayMoveAll({});
    if (action == RedriveAction::Purge)
        return letter ? mayPurge(letter->address.queue, letter->address.group) : mayPurge({});
    return mayWith(action, false, letter);
}

Permission Session::mayReplayElsewhere(const DeadLetter *letter) const
{
    return mayWith(RedriveAction::Replay, true, letter);
}

QString Session::listedFor(const QString &queue) const
{
    const Capabilities &can = m_info.capabilities;
    return isLiveQueue(can, m_queues, queue) ? deadLetterQueueOf(can, m_queues, queue).value_or(queue) : queue;
}

Permission Session::mayPurge(const QString &queue, const QString &group) const
{
    return mayWithAll(RedriveAction::Purge, queue, group);
}

Permission Session::mayMoveAll(const QString &queue) const
{
    if (m_state == State::Ready && m_moves.isRunning(queue))
        return {Reason::Busy};
    return mayWithAll(RedriveAction::MoveAll, queue, {});
}

Permission Session::maySetPolicy() const
{
    if (m_state != State::Ready || !m_broker)
        return {Reason::NotProbed};
    if (const Permission able = m_info.capabilities.can(Ability::SetPolicy); !able)
        return able;
    return {isReadOnly() ? Reason::ReadOnlyConnection : Reason::None};
}

QCoro::Task<Result<void>> Session::setPolicy(QString queue, std::optional<RedrivePolicy> policy)
{
    const QPointer<Session> self(this);
    if (!maySetPolicy())
        co_return fail({.kind = ErrorKind::Forbidden, .code = QStringLiteral("not-permitted")});
    auto set = co_await m_broker->setPolicy(std::move(queue), std::move(policy));
    if (self && set)
        refresh();
    co_return set;
}

//! Of what is done to all letters of a queue, or of one group of it, at once.
Permission Session::mayWithAll(RedriveAction action, const QString &queue, const QString &group) const
{
    if (const Permission able = mayAtAll(action, false); !able)
        return able;
    if (queue.isEmpty())
        return {Reason::NothingSelected};
    if (isLiveQueue(m_info.capabilities, m_queues, queue))
        return {Reason::LiveQueue};
    if (isBusy() || !openRuns().empty())
        return {Reason::Busy};
    const bool open = std::ranges::any_of(m_unresolved, [&](const JournalEntry &entry) {
        const auto &of = entry.letter;
        return of.queue == queue && (group.isEmpty() || of.group.isEmpty() || of.group == group);
    });
    return {open ? Reason::UnknownOutcome : Reason::None};
}

std::optional<JournalEntry> Session::unresolved(const LetterKey &key) const
{
    const auto found = m_unresolved.constFind(key);
    return found == m_unresolved.cend() ? std::nullopt : std::optional(*found);
}

QList<JournalEntry> Session::unfinished() const
{
    QList<JournalEntry> entries = m_unresolved.values();
    std::ranges::sort(entries, std::ranges::greater(), &JournalEntry::id);
    return entries;
}

Broker::PayloadCheck Session::payloadCheck() const
{
    if (m_broker)
        return m_broker->payloadCheck();
    return [](QByteArrayView) { return std::nullopt; };
}

Session::TransactionIds Session::transactionIds() const
{
    return [key = m_journal.idKey(), can = m_info.capabilities](const DeadLetter &letter, QByteArrayView payload,
                                                                const std::optional<std::vector<Header>> &headers) {
        const auto request = RedriveRequest::republish(letter, payload.toByteArray(), {}, true, false, headers);
        return sendFacts(request, can, [](QByteArrayView) { return std::nullopt; }, key).transactionId;
    };
}

Broker::Normaliser Session::normaliser() const
{
    return m_broker ? m_broker->normaliser() : Broker::Normaliser();
}

QString Session::curl(CurlOf what, const DeadLetter &letter) const
{
    return m_broker ? m_broker->curl(what, letter) : QString();
}

} // namespace dlo
