// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/sourceresolver.h"

#include "base/core/job.h"
#include "brokers/broker.h"
#include "brokers/failures/deathhistory.h"
#include "brokers/blocks/letterentry.h"

#include <QPointer>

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
        , m_sources(std::move(lookUp))
    { }

private:
    QCoro::Task<Result<LetterPage>> fetch() override
    {
        auto page = co_await m_reader->nextPacked();
        if (page)
            co_await m_sources.resolve(&*page);
        co_return page;
    }

    std::shared_ptr<LetterReader> m_reader;
    LiveSources m_sources;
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

bool LiveSources::needsLookup(const QString &source) const
{
    constexpr qsizetype maxSources = 200; // any publisher can name one, and each may cost a request
    return m_lookUp && !source.isEmpty() && m_live.size() < maxSources && !m_live.contains(source);
}

bool LiveSources::isIndirect(const QString &source) const
{
    const auto known = m_live.constFind(source);
    return known != m_live.cend() && !known->contains(source);
}

QCoro::Task<> LiveSources::lookUp(QString source)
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
    m_live.insert(source, live);
}

void LiveSources::replaceIn(std::vector<DeadLetter> &letters) const
{
    for (DeadLetter &letter : letters) {
        if (isIndirect(letter.sourceQueue))
            replaceSource(letter, m_live.value(letter.sourceQueue));
    }
}

QCoro::Task<> LiveSources::resolve(LetterPage *page)
{
    const auto packed = page->packed;
    bool needsChange = false;
    for (size_t index = 0; index < (packed ? packed->size() : page->letters.size()); ++index) {
        const QString &source = packed ? (*packed)[index].sourceQueue() : page->letters[index].sourceQueue;
        if (needsLookup(source))
            co_await lookUp(source);
        needsChange = needsChange || isIndirect(source);
    }
    if (!needsChange)
        co_return;
    if (!packed)
        co_return replaceIn(page->letters);
    co_await onWorker([&] {
        unpack(*page);
        replaceIn(page->letters);
        const auto entries = LetterEntry::ofAll(std::exchange(page->letters, {}));
        for (size_t index = 0; LetterEntry & entry : *packed)
            entry = entries[index++].withListPosition(entry.listPosition());
        page->packed = packed;
    });
}

QueueLookup queueLookupOf(Broker *broker)
{
    return std::bind_front(queueNamed, QPointer(broker));
}

std::shared_ptr<LetterReader> withLiveSources(std::shared_ptr<LetterReader> reader, QueueLookup lookUp)
{
    return std::make_shared<SourceResolver>(std::move(reader), std::move(lookUp));
}

} // namespace dlo
