// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/kafka/rdsampler.h"

#include "brokers/kafka/rdadmin.h"
#include "brokers/kafka/rdfetcher.h"

#include <ranges>

namespace dlo::kafka {

namespace {

class RdSampler
{
public:
    explicit RdSampler(const RdClient &client)
        : m_client(client)
        , m_queue(rd_kafka_queue_new(client.handle()))
    { }
    Q_DISABLE_COPY_MOVE(RdSampler)
    ~RdSampler()
    {
        while (!m_open.empty())
            stop(m_open.begin());
    }

    void start(const TopicInfo &info, const std::vector<OffsetRange> &ranges)
    {
        Topic &topic = m_topics[info.topic.name];
        topic.handle.reset(rd_kafka_topic_new(m_client.handle(), info.topic.name.toUtf8().constData(), nullptr));
        topic.missing = ranges.size();
        for (const OffsetRange &range : ranges) {
            if (topic.handle && range.partition >= 0 && range.partition < info.partitions && range.begin >= 0
                && range.begin < range.end
                && rd_kafka_consume_start_queue(topic.handle.get(), range.partition, range.begin, m_queue.get()) == 0)
                m_open[{info.topic.name, range.partition}] = range;
        }
    }

    [[nodiscard]] QHash<QString, std::vector<Record>> read(const RdWait &wait)
    {
        constexpr std::chrono::seconds longestSilence{3};
        for (QDeadlineTimer silence(longestSilence);
             !m_open.empty() && !silence.hasExpired() && !wait.interruption(m_client);) {
            const RdOwned<rd_kafka_message_t, rd_kafka_message_destroy> message(
                rd_kafka_consume_queue(m_queue.get(), rdPollMs));
            if (message && message->rkt != nullptr) {
                silence.setRemainingTime(longestSilence);
                take(*message);
            }
        }
        QHash<QString, std::vector<Record>> complete;
        for (auto &[name, topic] : m_topics) {
            if (topic.missing == 0)
                complete[name] = std::move(topic.records);
        }
        return complete;
    }

private:
    struct Topic
    {
        RdTopic handle;
        std::vector<Record> records;
        std::size_t missing = 0; //!< ranges
    };
    using Open = std::map<std::pair<QString, int>, OffsetRange>;

    void take(const rd_kafka_message_t &message)
    {
        const auto open = m_open.find({QString::fromUtf8(rd_kafka_topic_name(message.rkt)), message.partition});
        if (open == m_open.end())
            return;
        Topic &topic = m_topics[open->first.first];
        const OffsetRange range = open->second;
        const bool isRecord = message.err == RD_KAFKA_RESP_ERR_NO_ERROR;
        if (isRecord && message.offset >= range.begin && message.offset < range.end
            && !appendRdRecord(topic.records, message))
            return stop(open);
        const bool isComplete = isRecord
            ? message.offset + 1 >= range.end
            : message.err == RD_KAFKA_RESP_ERR__PARTITION_EOF && message.offset >= range.end;
        topic.missing -= isComplete ? 1 : 0;
        if (isComplete || !isRecord)
            stop(open);
    }

    void stop(Open::iterator open)
    {
        rd_kafka_consume_stop(m_topics[open->first.first].handle.get(), open->first.second);
        m_open.erase(open);
    }

    const RdClient &m_client;
    std::map<QString, Topic> m_topics;
    RdQueue m_queue;
    Open m_open;
};

} // namespace

Result<QHash<QString, std::vector<Record>>> fetchSamples(RdContext &context, const TopicRanges &topics)
{
    const RdWait wait(context);
    const auto checked = RdAdmin::checkTopics(context, topics);
    const auto client = checked.and_then([&context](const auto &) { return context.takeConsumer(); });
    if (!client)
        return fail(client.error());
    const auto described
        = context.authorize(**client).and_then([&] { return RdAdmin(context, **client, wait).findLeaders(*checked); });
    if (!described || !context.isCurrent(**client))
        return {};
    QHash<QString, std::vector<Record>> records;
    {
        RdSampler sampler(**client);
        for (const TopicInfo &info : *described)
            sampler.start(info, topics.at(info.topic.name));
        records = sampler.read(wait);
    }
    if (const auto other = (*client)->health().otherCluster())
        return fail(*other);
    if (records.size() == std::ssize(*described))
        context.returnConsumer(*client);
    return records;
}

} // namespace dlo::kafka
