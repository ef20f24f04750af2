// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/sourceresolver.h"

#include "brokers/broker.h"
#include "brokers/failures/deathhistory.h"
#include "brokers/blocks/letterentry.h"

#include <QPointer>
#include <QCoroFuture>
#include <QtConcurrentRun>

namespace dlo {

namespace {

void replaceSource(DeadLetter &letter, const QStringList &candidates)
{
    const auto history = failures::deathHistory(letter.headers);
    const auto visited = std::ranges::find_if(
        history, [&candidates](const DeadLettering &each) { return candidates.contains(each.queue); });
    if (visited != history.end())
        letter.sourceQueue = visited->queue;
    else
        letter.sourceQueue = history.empty() && candidates.size() == 1 ? candidates.constFirst() : QString();
    if (letter.isLogRecord()) { // the position was in the other topic
        letter.address.partition = QString();
        letter.sequence.clear();
    }
}

class SourceResolver final : public LetterReader
{
public:
    SourceResolver(std::shared_ptr<LetterReader> reader, QueueLookup lookUp)
        : m_reader(std::move(reader))
        , m_lookUp(std::move(lookUp))
    { }

private:
    QCoro::Task<Result<LetterPage>> fetch() override
    {
        constexpr qsizetype mostSources = 200; // any publisher can name one, and each may cost a request
        auto page = co_await m_reader->nextPacked();
        if (!page)
            co_return page;
        const auto isLive = [this](const LetterEntry &entry) {
            const QString &source = entry.sourceQueue();
            const auto known = m_live.constFind(source);
            return source.isEmpty() || (known != m_live.cend() && known->contains(source));
        };
        if (page->packed && !std::ranges::all_of(*page->packed, isLive))
            co_await QtConcurrent::run([&page] { unpack(*page); });
        for (DeadLetter &letter : page->letters) {
            auto known = m_live.constFind(letter.sourceQueue);
            if (known == m_live.cend() && !letter.sourceQueue.isEmpty() && m_live.size() < mostSources) {
                const QStringList live = co_await liveQueuesBehind(letter.sourceQueue);
                known = m_live.insert(letter.sourceQueue, live);
            }
            if (known != m_live.cend() && !known->contains(letter.sourceQueue))
                replaceSource(letter, *known);
        }
        co_return page;
    }

    QCoro::Task<QStringList> liveQueuesBehind(QString source)
    {
        QStringList names{source};
        QStringList live;
        for (qsizetype at = 0; at < names.size(); ++at) {
            const auto queue = co_await m_lookUp(names[at]);
            if (queue && (queue->isDeadLetterQueue() || !queue->retriesTo.isEmpty()))
                names += queue->sources + queue->retriesTo;
            else
                live += names[at];
            names.removeDuplicates();
        }
        co_return live;
    }

    std::shared_ptr<LetterReader> m_reader;
    QueueLookup m_lookUp;
    QHash<QString, QStringList> m_live; //!< by stated source
};

QCoro::Task<std::optional<Queue>> queueNamed(QPointer<Broker> broker, QString name)
{
    if (!broker)
        co_return std::nullopt;
    const QStringList names{name};
    const auto found = co_await broker->queuesNamed(names);
    co_return found && !found->empty() ? std::optional(found->front()) : std::nullopt;
}

} // namespace

QueueLookup queueLookupOf(Broker *broker)
{
    return std::bind_front(queueNamed, QPointer(broker));
}

std::shared_ptr<LetterReader> withLiveSources(std::shared_ptr<LetterReader> reader, QueueLookup lookUp)
{
    return std::make_shared<SourceResolver>(std::move(reader), std::move(lookUp));
}

} // namespace dlo
