// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/letterstream.h"

#include "command/queuecheck.h"
#include "base/core/errorcode.h"
#include "triage/history/redrivesummary.h"

#include <ranges>
#include <utility>

#include <QDateTime>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

LetterQuery withCanonicalName(const Broker &broker, LetterQuery query)
{
    if (query.queue)
        query.queue = broker.canonicalName(*query.queue).value_or(*query.queue);
    return query;
}

LetterQuery queryForBroker(const Broker &broker, LetterQuery query)
{
    if (!broker.info().capabilities.readsRanges)
        query.range = {.states = query.range.states};
    return query;
}

} // namespace

LetterStream::LetterStream(CommandContext &context, Broker &broker, const LetterQuery &query, ReadAhead ahead)
    : m_out(context.out())
    , m_broker(broker)
    , m_query(withCanonicalName(broker, query))
    , m_scan(&broker, {.query = queryForBroker(broker, m_query), .ahead = ahead})
    , m_journal(context.historyOf(broker).first)
    , m_verifier(context.verifier(broker))
{ }

bool LetterStream::isWholeList() const
{
    const ReadRange range = queryForBroker(m_broker, m_query).range;
    return !m_query.group && m_query.onlyRow.isEmpty() && !range.since && !range.until
        && range.states != StateFilter::Handled;
}

//! Every read records the repeat failures that it sees. A whole list also verifies the redrives from its DLQ.
QCoro::Task<> LetterStream::beginVerification()
{
    const QString queue = m_query.queue.value_or(QString());
    const Verifier::Scope scope{.since = QDateTime::currentMSecsSinceEpoch()
                                    - std::chrono::milliseconds(trackingPeriod).count(),
                                .origins = queue.isEmpty() ? QSet<QString>() : QSet{queue},
                                .onlySearches = !isWholeList()};
    if (!co_await m_verifier->load(&m_broker, scope))
        m_verifier.reset();
    else if (isWholeList())
        std::ignore = co_await m_verifier->readProgress(&m_broker); // its errors are stored
    m_beganAt = QDateTime::currentMSecsSinceEpoch();
}

QCoro::Task<> LetterStream::concludeVerification()
{
    m_verifier->noteRead(m_query.queue.value_or(QString()), m_beganAt, m_scan.outcome().hasGaps());
    std::ignore = co_await m_verifier->conclude(&m_broker, Verifier::Reading::Harmless);
    std::vector<RedriveId> open;
    for (const auto &[id, redrive] : m_verifier->redrives()) {
        if (redrive.isChecked && !redrive.wasHeld)
            open.push_back(id);
    }
    const auto verdicts = co_await redrivesummary::verdicts(m_journal, open);
    QStringList reasons;
    for (const RedriveId id : open) {
        const Verification &verdict = verdicts.contains(id) ? verdicts.at(id) : m_verifier->redrives().at(id).latest;
        reasons += QString(verdict.text() + u". "_s + verdict.advice()).trimmed();
    }
    reasons.removeDuplicates();
    if (!reasons.isEmpty())
        m_out.remark(u"repeat-failures-unchecked"_s,
                     u"This read cannot rule out repeat failures. "_s + reasons.join(u' '));
}

QCoro::Task<Result<std::vector<DeadLetter>>> LetterStream::next()
{
    if (!m_mayRead && m_query.queue && !m_query.whateverItDoes) {
        const auto role = co_await m_broker.role(*m_query.queue);
        if (!role)
            co_return fail(role.error());
        if (*role == QueueRole::Unknown)
            co_return fail(
                {.kind = ErrorKind::Rejected, .code = ErrorCode::QueueRoleUnknown, .component = Component::Program});
        if (*role != QueueRole::DeadLetter) {
            Error live{.kind = ErrorKind::Rejected,
                       .code = ErrorCode::LiveQueue,
                       .component = Component::Program}; // serverText: its DLQ, if known
            if (m_broker.info().capabilities.can(Ability::ListQueues)) {
                const QStringList names{*m_query.queue};
                const auto queues = co_await m_broker.queuesNamed(names);
                if (queues && !queues->empty())
                    live.serverText = queues->front().policy.value_or(RedrivePolicy()).deadLetterQueue;
            }
            co_return fail(live);
        }
        m_mayRead = true;
    }
    if (m_verifier && !std::exchange(m_hasBegun, true))
        co_await beginVerification();
    while (auto letters = co_await m_scan.next()) {
        if (m_verifier)
            co_await m_verifier->search(&*letters);
        if (m_verifier && m_scan.outcome().reachedLastPage() && isWholeList())
            co_await concludeVerification();
        if (m_observer)
            std::ranges::for_each(*letters, m_observer);
        std::erase_if(*letters, [this](const DeadLetter &letter) {
            const bool isOutside = !m_query.matches(letter);
            m_undated += isOutside && !letter.failureTime() ? 1 : 0;
            return isOutside;
        });
        if (!letters->empty())
            co_return *std::move(letters);
    }
    if (const auto &error = m_scan.outcome().error)
        co_return fail(*error);
    co_return std::vector<DeadLetter>();
}

QCoro::Task<Result<std::vector<DeadLetter>>> readSample(CommandContext *context, Broker *broker, std::size_t count)
{
    LetterStream stream(*context, *broker, queryOf(context->arguments(), broker->clock()), ReadAhead::None);
    std::vector<DeadLetter> sample;
    while (sample.size() < count) {
        auto page = co_await stream.next();
        if (!page)
            co_return page;
        if (page->empty())
            break;
        std::ranges::move(*page | std::views::take(count - sample.size()), std::back_inserter(sample));
    }
    co_return sample;
}

} // namespace dlo
