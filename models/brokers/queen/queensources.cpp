// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/queen/queensources.h"

#include "brokers/queen/queenlog.h"
#include "brokers/queen/queenrouting.h"

#include <algorithm>

namespace dlo::queen {

namespace {

//! The queues that accept the messages of \a queue. None if a partition may have another name there.
QStringList originsOf(const QueueRows &listed, const QString &queue)
{
    ReadingQueues readers;
    for (const Queue &each : listed.queues) {
        if (!each.readsFrom.isEmpty())
            readers.insert(each.name, each.readsFrom);
    }
    QStringList origins = upstreamOf(readers, queue);
    if (std::ranges::any_of(origins, [&listed](const QString &name) { return listed.repartitioning.contains(name); }))
        return {};
    origins.removeIf([&](const QString &name) { return name == queue || readers.contains(name); });
    return origins;
}

} // namespace

QCoro::Task<Result<QStringList>> findSources(QPointer<QueenLink> link, QueueRows listed, QString queue,
                                             std::vector<DeadLetter> letters)
{
    const QStringList origins = originsOf(listed, queue);
    if (origins.size() <= 1)
        co_return QStringList(std::ssize(letters), origins.value(0));

    QHash<QString, QueenLog::Period> periods;
    QMultiHash<std::pair<QString, QString>, qsizetype> byId; // partition and transaction ID
    co_await onWorker([&] {
        for (qsizetype at = 0; const DeadLetter &letter : letters) {
            const QString partition = letter.home().partition;
            const QueenLog::Period own = QueenLog::pushOf(letter);
            const QueenLog::Period others = periods.value(partition, own);
            periods.insert(partition, {std::min(own.from, others.from), std::max(own.until, others.until)});
            byId.insert({partition, letter.transactionId}, at++);
        }
    });

    QList<QSet<QString>> found(std::ssize(letters));
    for (const QString &origin : origins) {
        for (QueenLog log(link, origin, periods); !log.atEnd();) {
            const auto page = co_await log.next();
            if (!page)
                co_return fail(page.error());
            for (const DeadLetter &message : *page) {
                for (const auto same = byId.values({message.home().partition, message.transactionId});
                     const qsizetype at : same) {
                    const Slice &payload = letters[size_t(at)].payload;
                    if (!payload.isPresent() || payload.view() == message.payload.view())
                        found[at].insert(origin);
                }
            }
        }
    }
    QStringList sources;
    for (const QSet<QString> &candidates : std::as_const(found))
        sources += candidates.size() == 1 ? *candidates.cbegin() : QString();
    co_return sources;
}

} // namespace dlo::queen
