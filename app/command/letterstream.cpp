// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/letterstream.h"

#include "brokers/queueroles.h"

#include <utility>

using namespace Qt::StringLiterals;

namespace dlo {

QCoro::Task<Result<std::vector<DeadLetter>>> LetterStream::next()
{
    const Capabilities can = m_broker.info().capabilities;
    if (!std::exchange(m_begun, true) && can.deadLetterQueues && can.can(Ability::ListQueues)
        && !m_query.whateverItDoes) {
        const auto queues = co_await m_broker.queues();
        if (!queues)
            co_return fail(queues.error());
        if (m_query.queue && isLiveQueue(can, *queues, *m_query.queue))
            co_return fail({.kind = ErrorKind::Rejected, .code = u"live-queue"_s});
    }
    while (m_cursor) {
        auto page = co_await m_broker.letters(m_query, *m_cursor);
        if (!page)
            co_return fail(page.error());
        if (!m_pages.take(*page))
            co_return fail({.kind = ErrorKind::Malformed, .code = u"endless-pages"_s});
        m_unseen = page->unseen.value_or(0);
        m_cursor = std::move(page->next);
        if (!page->letters.empty())
            co_return std::move(page->letters);
    }
    co_return std::vector<DeadLetter>();
}

} // namespace dlo
