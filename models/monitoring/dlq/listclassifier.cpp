// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "monitoring/dlq/listclassifier.h"

#include "brokers/queueroles.h"
#include "messages/diagnosis/cause.h"
#include "monitoring/dlq/indexcontext.h"
#include "messages/groups/chunks.h"
#include "messages/groups/maskedgroups.h"
#include "monitoring/dlq/maskedcauses.h"
#include "messages/list/idlepool.h"

#include <QDateTime>

namespace dlo {

namespace {

//! An alert must not wait for the list of all queues, which may take minutes.
bool isListWorthAwaiting(const LetterLoader &loader)
{
    constexpr EpochMs longestWait = 5000;
    return loader.state() == LetterLoader::State::Loading
        && (loader.query().queue || QDateTime::currentMSecsSinceEpoch() - loader.startedAt() < longestWait);
}

std::map<QString, FailureRecords> recordsByQueue(const EntryList &letters, const MessageDecoder &decoder,
                                                 const KindTests &tests, const std::atomic_bool &cancelled)
{
    QThreadPool &pool = *QThreadPool::globalInstance();
    auto chunks = chunksOf(letters.size(), pool);
    std::ranges::reverse(chunks); // the causes table fills the same cache from the front
    std::vector<std::map<QString, FailureRecords>> parts(chunks.size());
    forEachChunk(pool, chunks, [&](const Chunk &chunk) {
        for (size_t i = chunk.from; i < chunk.to && !cancelled; ++i)
            parts[chunk.number][letters[i].queue()].addWithKind(letters[i], decoder, tests);
    });
    std::map<QString, FailureRecords> queues;
    for (auto &part : parts) {
        for (const auto &[queue, records] : std::exchange(part, {}))
            queues[queue].append(records);
    }
    return queues;
}

} // namespace

ListClassifier::ListClassifier(IndexContext &context, std::function<void(DlqRead)> receiver)
    : m_context(context)
    , m_receiver(std::move(receiver))
{
    m_soon.setSingleShot(true);
    connect(&m_soon, &QTimer::timeout, this, &ListClassifier::classify);
    connect(&context.list, &LetterLoader::changed, this, &ListClassifier::onListChanged);
}

bool ListClassifier::hasUsableList() const
{
    using enum LetterLoader::State;
    const LetterLoader &loader = m_context.list;
    const LetterQuery &query = loader.query();
    // An interrupted refresh leaves the rows of the read before it.
    const bool isPart = (loader.state() == Stopped || loader.state() == Failed) && loader.readAt() == 0
        && m_context.letters.total() > 0;
    return (loader.state() == Complete || isPart) && query.range.isDefault() && query.onlyRow.isEmpty()
        && !(query.queue && isKnownLiveQueue(m_context.can(), m_context.list.queues(), *query.queue));
}

bool ListClassifier::willDeliver(const QString &queue) const
{
    const LetterQuery &query = m_context.list.query();
    return (isListWorthAwaiting(m_context.list) || !isIdle()) && query.queue.value_or(queue) == queue && !query.group
        && query.range.isDefault();
}

//! Finding the causes is most of the work, so it is done while the remaining pages are on their way.
void ListClassifier::cacheCauses()
{
    if (m_context.list.state() != LetterLoader::State::Loading || m_context.letters.total() == 0) {
        m_caching.cancel();
        m_cachedRows = 0;
        return;
    }
    if (m_caching.isRunning() || std::cmp_less_equal(m_context.letters.total(), m_cachedRows))
        return;
    auto work = [letters = m_context.letters.store().snapshot(), decoder = m_context.letters.decoder(),
                 from = m_cachedRows](const std::atomic_bool &cancelled) {
        for (size_t row = from; row < letters->size() && !cancelled; ++row)
            std::ignore = failureCauseOf((*letters)[row], decoder);
        return std::optional<size_t>(letters->size());
    };
    m_caching.start(this, std::move(work), [this](size_t rows) { m_cachedRows = rows; }, &idlePool());
}

void ListClassifier::onListChanged()
{
    cacheCauses();
    if (!hasUsableList())
        return;
    const LetterLoader &list = m_context.list;
    m_readAt = m_context.depth.now() - (list.isCached() ? QDateTime::currentMSecsSinceEpoch() - list.readAt() : 0);
    if (!list.isCached()) // the index has had it
        classify();
}

void ListClassifier::update()
{
    if (hasUsableList())
        m_soon.start(0);
}

void ListClassifier::classify()
{
    m_isDue = m_job.isRunning();
    if (m_isDue)
        return;
    if (!hasUsableList()) {
        Q_EMIT finished();
        return;
    }
    const LetterLoader &loader = m_context.list;
    const DlqRead covered{.queue = loader.query().queue.value_or(QString()),
                          .group = loader.query().group.value_or(QString()),
                          .extent = loader.tellsAll() ? DlqRead::Extent::Whole : DlqRead::Extent::Part,
                          .startedAt = loader.startedAt(),
                          .readAt = m_readAt,
                          .position = loader.tellsAll() ? loader.report().position : nullptr};
    auto work = [letters = m_context.letters.store().snapshot(), decoder = m_context.letters.decoder(),
                 masks = m_context.masks(), tests = m_context.kindTests()](const std::atomic_bool &cancelled) {
        Classified result{recordsByQueue(*letters, decoder, tests, cancelled), {}};
        if (!cancelled)
            result.masked = maskCauses(*letters, masks, decoder);
        return std::optional(std::move(result));
    };
    m_job.start(this, std::move(work), [this, covered](Classified result) {
        publishMaskedCauses(m_context.connection.id, result.masked);
        if (!covered.queue.isEmpty()) {
            result.queues.try_emplace(covered.queue);
        } else if (covered.extent == DlqRead::Extent::Whole) {
            for (const Queue &queue : m_context.list.queues()) {
                // A DLQ that has messages, but none in the list, may have been discovered since.
                if ((!m_context.can().deadLetterQueues || queue.isDeadLetterQueue())
                    && m_context.depthOf(queue.name).value_or(0) == 0)
                    result.queues.try_emplace(queue.name);
            }
        }
        if (m_isDue)
            update();
        for (auto &[queue, records] : result.queues) {
            DlqRead read = covered;
            read.queue = queue;
            read.records = std::move(records);
            read.records.setMaskedTexts(result.masked.value(queue).texts);
            m_receiver(std::move(read));
        }
        Q_EMIT finished();
    });
}

} // namespace dlo
