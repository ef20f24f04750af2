// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/canarylook.h"

#include "journal/sentletters.h"
#include "brokers/queueroles.h"

#include <QDeadlineTimer>
#include <QSet>

#include <utility>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

constexpr std::chrono::minutes longestLook{5}; //!< a list that never ends

//! The lists in which what dies in \a queues shows.
// NOLINTNEXTLINE(performance-unnecessary-value-param): a coroutine outlives references
QCoro::Task<Result<QSet<QString>>> deadLetterListsOf(QPointer<Broker> broker, QSet<QString> queues)
{
    if (!broker || !broker->info().capabilities.deadLetterQueues)
        co_return queues;
    const Capabilities can = broker->info().capabilities;
    const auto known = co_await broker->queues();
    if (!known)
        co_return fail(known.error());
    QSet<QString> lists;
    for (const QString &queue : std::as_const(queues)) {
        const auto list = deadLetterQueueOf(can, *known, queue);
        if (!list)
            co_return fail({.kind = ErrorKind::NotFound, .code = u"no-dead-letter-queue"_s});
        lists.insert(*list);
    }
    co_return lists;
}

} // namespace

// NOLINTNEXTLINE(performance-unnecessary-value-param): a coroutine outlives references
QCoro::Task<Result<int>> countDiedAgain(QPointer<Broker> broker, std::vector<Verdict> sent)
{
    SentLetters sendings;
    QSet<QString> queues;
    for (const Verdict &verdict : sent) {
        if (verdict.newTransactionId.isEmpty() && verdict.newMessageId.isEmpty())
            co_return fail({.kind = ErrorKind::Malformed, .code = u"no-transaction-id"_s});
        const QString queue = verdict.to.queue.isEmpty() ? verdict.letter.queue : verdict.to.queue;
        sendings.add({.id = sendings.size(),
                      .queue = queue,
                      .transactionId = verdict.newTransactionId,
                      .messageId = verdict.newMessageId,
                      .from = verdict.letter});
        queues.insert(queue);
    }
    const auto lists = co_await deadLetterListsOf(broker, queues);
    if (!lists)
        co_return fail(lists.error());
    const QDeadlineTimer limit(longestLook);
    QSet<qint64> died;
    bool sawAll = true;
    for (const QString &queue : *lists) {
        LetterQuery query;
        query.queue = queue;
        for (std::optional<LetterCursor> cursor = LetterCursor(); cursor;) {
            if (!broker)
                co_return fail({.kind = ErrorKind::Cancelled, .code = u"not-connected"_s});
            const auto page = co_await broker->letters(query, *cursor);
            if (!page)
                co_return fail(page.error());
            for (const DeadLetter &letter : page->letters) {
                if (const auto found = sendings.find(letter))
                    died.insert(found->id);
            }
            if (limit.hasExpired())
                co_return fail({.kind = ErrorKind::Timeout, .code = u"list-too-long"_s});
            sawAll = sawAll && page->tellsAll();
            cursor = page->next;
        }
    }
    if (died.isEmpty() && !sawAll)
        co_return fail({.kind = ErrorKind::Conflict, .code = u"not-seen"_s});
    co_return int(died.size());
}

} // namespace dlo
