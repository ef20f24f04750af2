// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/kafka/kafkacatalogue.h"

#include "brokers/kafka/inbatches.h"
#include "brokers/kafka/kafkadepth.h"
#include "brokers/kafka/kafkaletter.h"
#include "brokers/kafka/kafkaoptions.h"
#include "brokers/queueroles.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo::kafka {

namespace {

using namespace std::chrono_literals;

struct RecordOrigins
{
    QStringList stated = {}; //!< one entry for each record: the topic that it failed in, or an empty string
    bool namesOtherTopic = false; //!< a header that no known framework writes does
};
//! Empty: the topic has no record to tell by.
using SampledOrigins = std::optional<RecordOrigins>;

bool soundsLikeFailures(const Queue &queue)
{
    static const QRegularExpression words(
        u"(?:(?<![A-Za-z])|(?<=[a-z])(?=[A-Z]))(?i:dlqs?|dlts?|dead|deadletters?|errs?|errors?|errored|fail|failed|"
        "failures?|poison|poisoned|parked|parking-?lot|rejects?|rejected|quarantined?|invalid)(?![a-z])|(?i:dlq)"_s);
    return queue.isDeadLetterQueue() || queue.name.contains(words);
}

bool namesOtherTopic(const Record &record, const QString &topic)
{
    static const QRegularExpression origin(u"(?i)(orig|source|src|from|failed).*topic"_s);
    return std::ranges::any_of(record.headers, [&topic](const RecordHeader &header) {
        const QString value = QString::fromUtf8(header.value.value_or(QByteArray()));
        return QString::fromUtf8(header.name).contains(origin) && value != topic && isTopicName(value);
    });
}

bool isNamedLikeDlq(const QString &topic)
{
    static const QRegularExpression words(u"(?i)dlq|(?<![a-z])dlt(?![a-z])|dead.?letter"_s);
    return topic.contains(words);
}

QStringList deadLetterNames(const std::vector<Queue> &queues)
{
    QStringList names;
    for (const Queue &queue : queues) {
        if (queue.isDeadLetterQueue())
            names += queue.name;
    }
    return names;
}

QCoro::Task<Result<RecordOrigins>> fetchOrigins(std::shared_ptr<KafkaConnection> kafka, QString topic,
                                                std::vector<OffsetRange> ranges)
{
    auto records = co_await kafka->transport->fetchFew(topic, ranges);
    if (!records)
        co_return fail(records.error());
    RecordOrigins origins;
    for (Record &record : *records) {
        origins.namesOtherTopic = origins.namesOtherTopic || namesOtherTopic(record, topic);
        record.value = QByteArray(); // only headers count, so nothing large is parsed here
        const DeadLetter letter = toLetter(std::move(record), {.topic = {topic}, .rules = kafka->failureRules()});
        // A pipeline that forwards records may name their topic too.
        const bool mayBeForwarded = letter.error.isEmpty() && findHeader(letter.headers, "x-original-topic"_L1)
            && kafka->failureRules().mappingDigest().isEmpty() && !soundsLikeFailures({.name = topic});
        origins.stated += isTopicName(letter.sourceQueue) && !mayBeForwarded ? letter.sourceQueue : QString();
    }
    co_return origins;
}

/*! The sources of a topic whose records show it to be a DLQ. Failure headers leak into live topics, so unless its
 * name suggests a DLQ, most of its first and last records must have them. */
QCoro::Task<Result<SampledOrigins>> sampleOrigins(std::shared_ptr<KafkaConnection> kafka, QString topic,
                                                  bool isNamedDlq)
{
    constexpr qint64 offsets = 4; // some may be transaction markers
    const auto lengthOf = [](const OffsetRange &range) { return range.end - range.begin; };
    auto log = co_await kafka->transport->offsets(topic);
    if (!log)
        co_return fail(log.error());
    std::ranges::stable_sort(*log, std::greater(), lengthOf);
    std::vector<OffsetRange> tails;
    for (qint64 taken = 0; const OffsetRange &range : *log) {
        if (taken < offsets && lengthOf(range) > 0)
            tails.push_back({range.partition, std::max(range.begin, range.end - offsets), range.end});
        taken += lengthOf(range);
    }
    if (tails.empty())
        co_return SampledOrigins();
    const auto last = co_await fetchOrigins(kafka, topic, tails);
    if (!last)
        co_return fail(last.error());
    QStringList origins = last->stated;
    const bool isLikely = soundsLikeFailures({.name = topic});
    Result<RecordOrigins> first;
    if (const OffsetRange longest = log->front();
        !isNamedDlq && lengthOf(longest) > offsets && (isLikely || origins.count(QString()) < origins.size())) {
        const std::vector<OffsetRange> head{
            {longest.partition, longest.begin, std::min(longest.begin + offsets, longest.end - offsets)}};
        first = co_await fetchOrigins(kafka, topic, head);
    }
    if (!first)
        co_return fail(first.error());
    origins += first->stated;
    const qsizetype plain = origins.removeAll(QString());
    bool isDlq = isNamedDlq || (isLikely && origins.size() > 1)
        || (origins.size() > plain && 2 * first->stated.count(QString()) <= first->stated.size());
    if (isDlq && !isNamedDlq && !isLikely && origins.size() == 1) {
        const auto groups = (co_await kafka->transport->groups()).value_or(std::vector<GroupInfo>());
        isDlq = std::ranges::none_of(groups, [&topic](const GroupInfo &group) {
            return std::ranges::contains(group.offsets, topic, &GroupOffset::topic);
        });
    }
    co_return SampledOrigins({isDlq ? origins : QStringList(), last->namesOtherTopic});
}

} // namespace

KafkaCatalogue::KafkaCatalogue(std::shared_ptr<KafkaConnection> kafka, const QMap<QString, QString> &options)
    : m_kafka(std::move(kafka))
    , m_roles(options)
    , m_detectByHeaders(options.value(option::detectByHeaders) != "no"_L1)
{ }

QStringList KafkaCatalogue::dueForSampling(const std::vector<Queue> &queues, Freshness freshness,
                                           const std::optional<QStringList> &only, Purpose purpose) const
{
    std::vector<std::tuple<qint64, bool, QString>> due; // the longest unseen first, then the likeliest
    for (const Queue &queue : queues) {
        if (queue.isRetryStage || (!m_detectByHeaders && !queue.isDeadLetterQueue()))
            continue;
        const Sample last = m_samples.value(queue.name);
        const bool named = only && only->contains(queue.name);
        const bool stale = last.next.hasExpired() || (last.toldNothing && freshness == Freshness::Fresh);
        if (purpose == Purpose::Role && (!named || queue.isDeadLetterQueue()))
            continue;
        if (named && stale)
            due.emplace_back(-1, false, queue.name);
        else if (only ? queue.isDeadLetterQueue() && last.number == 0 : stale)
            due.emplace_back(last.number, !soundsLikeFailures(queue), queue.name);
    }
    std::ranges::sort(due);
    QStringList names;
    for (const auto &[number, unlikely, name] : due) {
        if (number < 0 || names.size() < samplesPerListing)
            names += name;
    }
    return names;
}

QCoro::Task<> KafkaCatalogue::sample(QStringList topics)
{
    const QDeadlineTimer limit(5s);
    const auto start = [this](const QString &topic) {
        const auto queue = std::ranges::lower_bound(m_queues, topic, {}, &Queue::name);
        return sampleOrigins(m_kafka, topic, queue != m_queues.end() && (queue->errorQueue || queue->marked));
    };
    while (!topics.isEmpty() && !limit.hasExpired() && !m_kafka->isClosed()) {
        const QStringList batch = topics.mid(0, requestsAtOnce);
        topics.remove(0, batch.size());
        const auto results = co_await inBatches<Result<SampledOrigins>>(batch, start);
        for (qsizetype at = 0; at < batch.size(); ++at) {
            const auto &origins = results[size_t(at)];
            const bool told = origins && origins->has_value();
            // Each denied fetch is an entry in the broker's authorizer log.
            const bool settled = told || (!origins && origins.error().kind == ErrorKind::Forbidden);
            // A denied topic is outside what these credentials monitor, unless it is named like a DLQ.
            const bool hasFailureSigns = told && (*origins)->namesOtherTopic && soundsLikeFailures({.name = batch[at]});
            const bool isUncertain
                = (settled && isNamedLikeDlq(batch[at])) || hasFailureSigns || (!origins && !settled);
            m_samples.insert(batch[at],
                             {++m_sampleCount, QDeadlineTimer(settled ? 60min : 1min), !settled, isUncertain});
            if (told && !(*origins)->stated.isEmpty()) {
                m_seen[batch[at]] += (*origins)->stated;
                m_seen[batch[at]].removeDuplicates();
            }
        }
    }
}

QCoro::Task<Result<std::vector<Queue>>> KafkaCatalogue::discoverInTurn(Freshness freshness, DeadLetterMarks marks,
                                                                       std::optional<QStringList> only, Purpose purpose)
{
    if (freshness == Freshness::Fresh || m_topicsValid.hasExpired()) {
        auto topics = co_await m_kafka->transport->topics();
        if (!topics)
            co_return fail(topics.error());
        m_topics = std::move(*topics);
        m_topicsValid = QDeadlineTimer(m_topics.size() > largeCluster ? 1min : 0min);
        QSet<QString> names;
        for (const TopicInfo &topic : m_topics)
            names.insert(topic.topic.name);
        const auto isGone = [&names](const auto &entry) { return !names.contains(entry.key()); };
        m_seen.removeIf(isGone);
        m_samples.removeIf(isGone);
        m_queues = m_roles.classify(m_topics, m_seen);
        applyDeadLetterMarks(m_queues, marks);
        const HeaderSources before = m_seen;
        co_await sample(dueForSampling(m_queues, freshness, only, purpose));
        if (m_seen != before)
            m_queues = m_roles.classify(m_topics, m_seen);
    }
    if (m_kafka->isClosed())
        co_return fail(closedError());
    std::vector<Queue> queues = m_queues;
    applyDeadLetterMarks(queues, marks);
    for (Queue &queue : queues)
        queue.isRoleUncertain = m_detectByHeaders && !queue.isDeadLetterQueue() && !queue.isRetryStage
            && m_samples.value(queue.name).isRoleUncertain;
    co_return queues;
}

QCoro::Task<Result<std::vector<Queue>>> KafkaCatalogue::discover(Freshness freshness, DeadLetterMarks marks,
                                                                 std::optional<QStringList> only, Purpose purpose)
{
    const auto self = shared_from_this();
    co_await Turns::enter(m_turns);
    auto queues = co_await discoverInTurn(freshness, marks, only, purpose);
    Turns::leave(m_turns);
    co_return queues;
}

QCoro::Task<Result<std::vector<DepthReading>>> KafkaCatalogue::depthOf(QStringList topics)
{
    const auto depths = co_await openDepths(m_kafka, topics);
    if (m_kafka->isClosed())
        co_return fail(closedError());
    std::vector<DepthReading> readings;
    for (qsizetype at = 0; at < topics.size(); ++at) {
        const auto &depth = depths[size_t(at)];
        readings.push_back(depth.value_or(DepthReading{.queue = topics[at]}));
        if (depth)
            m_lookupErrors.remove(topics[at]);
        else
            m_lookupErrors.insert(topics[at], depth.error());
    }
    // One partition without a leader is that topic's problem. If no topic responds, the cluster is down.
    const auto isOutage = [](const Result<DepthReading> &depth) { return !depth && isLinkError(depth.error()); };
    if (!depths.empty() && std::ranges::all_of(depths, isOutage))
        co_return fail(depths.front().error());
    co_return readings;
}

QCoro::Task<Result<std::vector<Queue>>> KafkaCatalogue::withFigures(std::vector<Queue> queues)
{
    const QStringList names = deadLetterNames(queues);
    const auto depths = co_await depthOf(names);
    if (!depths)
        co_return fail(depths.error());
    const auto start = [this](const QString &topic) { return m_kafka->config(topic); };
    const auto configs = co_await inBatches<Result<TopicConfig>>(names, start);
    if (m_kafka->isClosed())
        co_return fail(closedError());
    size_t at = 0;
    for (Queue &queue : queues) {
        if (!queue.isDeadLetterQueue())
            continue;
        queue.deadLetters = (*depths)[at].depth;
        if (const auto retention = retentionMs(configs[at++].value_or(TopicConfig())))
            queue.retentionSeconds = *retention / 1000;
    }
    co_return queues;
}

QCoro::Task<Result<std::vector<Queue>>> KafkaCatalogue::uncountedQueues(const DeadLetterMarks &marks)
{
    return discover(Freshness::Fresh, marks, std::nullopt);
}

QCoro::Task<Result<std::vector<Queue>>> KafkaCatalogue::queues(DeadLetterMarks marks)
{
    const auto self = shared_from_this();
    auto queues = co_await discover(Freshness::Fresh, marks, std::nullopt);
    if (!queues)
        co_return queues;
    m_lookupErrors.clear();
    co_return co_await withFigures(std::move(*queues));
}

QCoro::Task<Result<std::vector<Queue>>> KafkaCatalogue::queuesNamed(QStringList names, DeadLetterMarks marks)
{
    const auto self = shared_from_this();
    auto queues = co_await discover(Freshness::Fresh, marks, names);
    if (!queues)
        co_return queues;
    std::erase_if(*queues, [&names](const Queue &queue) { return !names.contains(queue.name); });
    co_return co_await withFigures(std::move(*queues));
}

QCoro::Task<std::optional<Queue>> KafkaCatalogue::roleByName(DeadLetterMarks marks, QString topic)
{
    const auto self = shared_from_this();
    const QStringList sources = m_roles.possibleSources(topic);
    if (sources.isEmpty() && !marks.contains(topic))
        co_return std::nullopt;
    std::vector<TopicInfo> topics{{.topic = {.name = topic}}};
    for (const QString &source : sources) {
        if (const auto found = co_await m_kafka->topic(source))
            topics.push_back(*found);
    }
    auto queues = m_roles.classify(topics, {});
    applyDeadLetterMarks(queues, marks);
    const auto found = std::ranges::find(queues, topic, &Queue::name);
    co_return found == queues.end() ? std::nullopt : std::optional(*found);
}

QCoro::Task<Result<QueueRole>> KafkaCatalogue::role(QString topic, DeadLetterMarks marks)
{
    const auto self = shared_from_this();
    const QStringList only{topic};
    const auto queues = co_await discover(Freshness::Fresh, marks, only, Purpose::Role);
    if (!queues)
        co_return fail(queues.error());
    if (const auto found = std::ranges::find(*queues, topic, &Queue::name); found != queues->end())
        co_return found->isDeadLetterQueue() ? QueueRole::DeadLetter : QueueRole::Live;
    // Hidden, missing or denied; the last two have errors of their own.
    const auto described = co_await m_kafka->topic(topic, Freshness::Fresh);
    co_return described.transform([](const TopicInfo &) { return QueueRole::Live; });
}

QCoro::Task<Result<QStringList>> KafkaCatalogue::deadLetterTopics(DeadLetterMarks marks)
{
    const auto self = shared_from_this();
    const auto queues = co_await discover(Freshness::Cached, marks, std::nullopt);
    co_return queues.transform(deadLetterNames);
}

QCoro::Task<Result<std::vector<DepthReading>>> KafkaCatalogue::depth(DeadLetterMarks marks)
{
    const auto self = shared_from_this();
    const auto topics = co_await deadLetterTopics(marks);
    if (!topics)
        co_return fail(topics.error());
    co_return co_await depthOf(*topics);
}

} // namespace dlo::kafka
