// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/team/teamclaims.h"

#include "base/core/job.h"
#include "brokers/findingtypes.h"
#include "redrive/redriveplan.h"

#include <QUuid>

using namespace Qt::StringLiterals;

namespace dlo {

TeamClaims::TeamClaims(std::shared_ptr<const RedrivePlan> plan, std::vector<quint32> rows)
    : m_plan(std::move(plan))
    , m_rows(std::move(rows))
{ }

TeamClaims::~TeamClaims()
{
    if (m_guard)
        m_guard->release(m_holder);
}

bool TeamClaims::claimsQueues(const Capabilities &can, size_t messages)
{
    constexpr size_t mostMessages = 10'000;
    return can.settlement == Settlement::Acknowledge || messages > mostMessages;
}

ClaimKey TeamClaims::keyOf(const LetterKey &message, bool claimsQueue)
{
    return ClaimKey::of(claimsQueue ? LetterKey{.queue = message.queue} : message);
}

QCoro::Task<Result<void>> TeamClaims::add(Journal *journal, QString broker, const Capabilities &can,
                                          std::vector<LetterKey> messages, Overrides overrides)
{
    const QPointer guard = TeamGuard::of(journal, broker);
    if (!guard || m_goesWithout)
        co_return {};
    const auto self = shared_from_this();
    const bool isWhole = claimsQueues(can, m_plan ? m_plan->letters.size() : messages.size());
    QSet<ClaimKey> wanted;
    if (m_plan && m_held.isEmpty()) {
        wanted = co_await onWorker([this, isWhole] {
            QSet<ClaimKey> keys;
            for (const quint32 row : m_rows)
                keys += keyOf(m_plan->letters.key(row), isWhole);
            return keys;
        });
    }
    for (const LetterKey &message : messages) {
        if (const ClaimKey key = keyOf(message, isWhole); !m_held.contains(key))
            wanted += key;
    }
    if (wanted.isEmpty())
        co_return {};
    if (!guard)
        co_return fail(closedError());
    if (!std::exchange(m_guard, guard)) {
        m_holder = QUuid::createUuid().toString(QUuid::WithoutBraces);
        m_suspensions = guard->suspensions();
    }
    const TeamGuard::Request request{.broker = broker,
                                     .holder = m_holder,
                                     .keys = wanted.values(),
                                     .takesOver
                                     = overrides.allows(QLatin1StringView(finding::colleagueUnfinished.code))};
    const auto conflicts = co_await guard->claim(request);
    if (!conflicts) {
        m_goesWithout = overrides.allows(QLatin1StringView(finding::teamUnreachable.code));
        Error error = conflicts.error();
        if (error.component == Component::TeamDatabase)
            error.code = codeName(VerdictCode::TeamUnreachable);
        co_return m_goesWithout ? Result<void>() : fail(error);
    }
    if (!conflicts->empty()) {
        co_return fail({.kind = ErrorKind::Conflict,
                        .code = codeName(VerdictCode::ClaimedByColleague),
                        .serverText = u"%1 (%2)"_s.arg(conflicts->front().who, conflicts->front().computer),
                        .component = Component::Program});
    }
    m_held += wanted;
    co_return {};
}

} // namespace dlo
