// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/letterstream.h"

#include "core/errorcode.h"

#include <utility>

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
    , m_pages(queryForBroker(broker, m_query))
    , m_reader(broker.read(queryForBroker(broker, m_query), ahead))
    , m_check(context.readCheck(broker))
{ }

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
    if (m_check && !std::exchange(m_hasBegun, true))
        co_await m_check->begin();
    while (!m_reader->atEnd()) {
        auto page = co_await m_reader->next();
        if (!page)
            co_return fail(page.error());
        if (!m_pages.take(*page))
            co_return fail({.kind = ErrorKind::Malformed, .code = ErrorCode::EndlessPages});
        m_unseen = page->unseen.value_or(0);
        m_report = page->report;
        if (m_check) {
            co_await m_check->take(&page->letters);
            const ReadRange range = queryForBroker(m_broker, m_query).range;
            const bool isWhole = !m_query.group && !range.since && !range.until && range.states != StateFilter::Handled;
            if (m_reader->atEnd() && isWhole && unreadable() == 0) {
                const QStringList reasons = co_await m_check->finish(m_query.queue.value_or(QString()), m_unseen);
                if (!reasons.isEmpty())
                    m_out.remark(u"repeat-failures-unchecked"_s,
                                 u"This read cannot rule out repeat failures. "_s + reasons.join(u' '));
            }
        }
        if (m_observer)
            std::ranges::for_each(page->letters, m_observer);
        std::erase_if(page->letters, [this](const DeadLetter &letter) {
            const bool isOutside = !m_query.matches(letter);
            m_undated += isOutside && !letter.failureTime() ? 1 : 0;
            return isOutside;
        });
        if (!page->letters.empty())
            co_return std::move(page->letters);
    }
    co_return std::vector<DeadLetter>();
}

} // namespace dlo
