// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/kafka/rdadmin.h"

#include "base/core/accessmanager.h"

#include <QtEndian>

#include <algorithm>
#include <array>

using namespace Qt::StringLiterals;

namespace dlo::kafka {

namespace {

using RdPartitions = RdOwned<rd_kafka_topic_partition_list_t, rd_kafka_topic_partition_list_destroy>;

//! The array that a librdkafka accessor returns together with its size.
template <typename Accessor, typename Owner>
auto rdArray(Accessor accessor, const Owner *owner)
{
    std::size_t count = 0;
    auto *first = accessor(owner, &count);
    return std::span(first, first != nullptr ? count : 0);
}

std::span<const rd_kafka_topic_partition_t> rdElements(const rd_kafka_topic_partition_list_t *list)
{
    if (list == nullptr)
        return {};
    return {list->elems, std::size_t(list->cnt)};
}

RdPartitions rdPartitionsOf(const std::vector<TopicInfo> &topics, qint64 offset)
{
    RdPartitions list(rd_kafka_topic_partition_list_new(int(topics.size())));
    for (const TopicInfo &topic : topics) {
        const QByteArray name = topic.topic.name.toUtf8();
        for (int partition = 0; partition < topic.partitions; ++partition)
            rd_kafka_topic_partition_list_add(list.get(), name.constData(), partition)->offset = offset;
    }
    return list;
}

QHash<QString, std::vector<qint64>> rdNoOffsets(const std::vector<TopicInfo> &topics)
{
    QHash<QString, std::vector<qint64>> offsets;
    for (const TopicInfo &topic : topics)
        offsets[topic.topic.name].assign(std::size_t(topic.partitions), -1);
    return offsets;
}

QString rdTopicId(const rd_kafka_Uuid_t *id)
{
    const std::array halves{qToBigEndian<qint64>(rd_kafka_Uuid_most_significant_bits(id)),
                            qToBigEndian<qint64>(rd_kafka_Uuid_least_significant_bits(id))};
    if (halves[0] == 0 && halves[1] == 0)
        return {};
    return QString::fromLatin1(QByteArray(reinterpret_cast<const char *>(halves.data()), sizeof(halves))
                                   .toBase64(QByteArray::Base64UrlEncoding | QByteArray::OmitTrailingEquals));
}

TopicInfo rdTopicInfo(const rd_kafka_TopicDescription_t *description)
{
    TopicInfo info{.topic = {.name = QString::fromUtf8(rd_kafka_TopicDescription_name(description))}};
    if (const auto *error = rd_kafka_TopicDescription_error(description);
        rd_kafka_error_code(error) != RD_KAFKA_RESP_ERR_NO_ERROR) {
        info.error = rdError(error);
        return info;
    }
    info.topic.id = rdTopicId(rd_kafka_TopicDescription_topic_id(description));
    const auto partitions = rdArray(rd_kafka_TopicDescription_partitions, description);
    info.partitions = int(partitions.size());
    info.lacksLeader = std::ranges::any_of(partitions, [](const auto *partition) {
        const auto *leader = rd_kafka_TopicPartitionInfo_leader(partition);
        return leader == nullptr || rd_kafka_Node_id(leader) < 0;
    });
    info.isInternal = rd_kafka_TopicDescription_is_internal(description) != 0;
    std::size_t count = 0;
    const auto *first = rd_kafka_TopicDescription_authorized_operations(description, &count);
    // A list without the operation that has just succeeded says nothing.
    if (const std::span allowed(first, count); std::ranges::contains(allowed, RD_KAFKA_ACL_OPERATION_DESCRIBE))
        info.mayWrite = std::ranges::contains(allowed, RD_KAFKA_ACL_OPERATION_WRITE);
    return info;
}

void addAssignment(GroupInfo &group, const rd_kafka_MemberDescription_t *member, int index)
{
    const auto *assignment = rd_kafka_MemberDescription_assignment(member);
    for (const auto &assigned : rdElements(rd_kafka_MemberAssignment_partitions(assignment))) {
        const QString topic = QString::fromUtf8(assigned.topic);
        auto offset = std::ranges::find_if(group.offsets, [&](const GroupOffset &known) {
            return known.partition == assigned.partition && known.topic == topic;
        });
        if (offset == group.offsets.end())
            offset = group.offsets.insert(offset, {.topic = topic, .partition = assigned.partition});
        offset->member = index;
    }
}

} // namespace

bool RdAdmin::isTransient(const Error &error)
{
    return error.code == errors::unreachable || error.code == errors::unavailable || error.code == errors::noPartition;
}

bool RdAdmin::isClientSuspect(const Error &error)
{
    return isTransient(error) || error.kind == ErrorKind::Network || error.kind == ErrorKind::Timeout
        || error.kind == ErrorKind::Tls || error.kind == ErrorKind::Auth || error.code == errors::otherCluster;
}

template <typename Request>
RdQueue RdAdmin::send(const Request &request, std::optional<int> broker)
{
    RdQueue queue(rd_kafka_queue_new(m_client.handle()));
    const RdOwned<rd_kafka_AdminOptions_t, rd_kafka_AdminOptions_destroy> options(
        rd_kafka_AdminOptions_new(m_client.handle(), RD_KAFKA_ADMIN_OP_ANY));
    // poll() has the timeout, which throttling may still extend.
    const int longestMs = m_wait.remainingMs() + int(RdWait::mostThrottled.count());
    rd_kafka_AdminOptions_set_request_timeout(options.get(), longestMs, nullptr, 0);
    if (broker)
        rd_kafka_AdminOptions_set_broker(options.get(), *broker, nullptr, 0);
    request(m_client.handle(), options.get(), queue.get());
    return queue;
}

template <typename Request>
Result<RdEvent> RdAdmin::askAnyBroker(const Request &request)
{
    while (true) {
        const auto broker = m_client.health().bestBroker();
        const auto sentAt = m_wait.elapsed();
        const RdQueue queue = send(request, broker);
        do {
            auto event = poll(queue, broker ? rdPollMs : rdConnectPollMs);
            if (event && *event)
                m_context.noteRoundTrip(std::chrono::floor<std::chrono::milliseconds>(m_wait.elapsed() - sentAt));
            if (!event || *event)
                return event;
        } while (m_client.health().bestBroker() == broker);
    }
}

Result<RdEvent> RdAdmin::poll(const RdQueue &queue, int timeoutMs)
{
    RdEvent event(rd_kafka_queue_poll(queue.get(), timeoutMs));
    if (const auto other = m_client.health().otherCluster())
        return fail(*other);
    if (!event) {
        if (const auto interruption = m_wait.interruption(m_client))
            return fail(*interruption);
    } else if (const auto code = rd_kafka_event_error(event.get())) {
        return fail(explained(code, rd_kafka_event_error_string(event.get())));
    }
    return event;
}

Result<RdEvent> RdAdmin::receive(const RdQueue &queue)
{
    while (true) {
        if (auto event = poll(queue, rdPollMs); !event || *event)
            return event;
    }
}

Error RdAdmin::explained(rd_kafka_resp_err_t code, const char *text) const
{
    Error error = rdError(code, text);
    if (error.kind != ErrorKind::Timeout && error.kind != ErrorKind::Network)
        return error;
    Error cause = m_client.health().explainTimeout();
    return cause.kind == ErrorKind::Timeout ? std::move(error) : std::move(cause);
}

Result<ClusterInfo> RdAdmin::cluster()
{
    // This goes to an advertised listener, not to the bootstrap server.
    const auto event = askAnyBroker(rd_kafka_DescribeCluster);
    if (!event)
        return fail(event.error());
    const auto *result = rd_kafka_event_DescribeCluster_result(event->get());
    ClusterInfo info{.clusterId = QString::fromUtf8(rd_kafka_DescribeCluster_result_cluster_id(result))};
    std::map<int, HostPort> brokers;
    for (const auto *node : rdArray(rd_kafka_DescribeCluster_result_nodes, result)) {
        const HostPort address = HostPort::of(QString::fromUtf8(rd_kafka_Node_host(node)), rd_kafka_Node_port(node));
        brokers[rd_kafka_Node_id(node)] = address;
        info.brokers << address.toString();
    }
    return reachUnmapped(brokers).transform([&info] { return info; });
}

Result<void> RdAdmin::reachUnmapped(const std::map<int, HostPort> &brokers)
{
    const AddressMap &map = m_context.dialer.addressMap();
    if (std::ranges::none_of(brokers, [&map](const auto &broker) {
            return map.contains(broker.second) && isLoopback(map.target(broker.second).host);
        }))
        return {};
    std::vector<std::pair<HostPort, RdQueue>> asked;
    for (const auto &[id, address] : brokers) {
        if (!map.contains(address))
            asked.emplace_back(address, send(rd_kafka_DescribeCluster, id));
    }
    for (const auto &[address, queue] : asked) {
        for (bool hasResponded = false; !hasResponded;) {
            const auto event = poll(queue, rdPollMs);
            if (const auto failure = event ? m_client.health().failureOf(address) : event.error())
                return fail(*failure);
            hasResponded = *event != nullptr;
        }
    }
    return {};
}

Result<std::vector<TopicInfo>> RdAdmin::topics()
{
    // rd_kafka_metadata() cannot be interrupted, so connect first.
    if (const auto connected = cluster(); !connected)
        return fail(connected.error());
    const rd_kafka_metadata_t *received = nullptr;
    if (const auto code = rd_kafka_metadata(m_client.handle(), 1, nullptr, &received, m_wait.remainingMs()))
        return fail(explained(code));
    const RdOwned<const rd_kafka_metadata_t, rd_kafka_metadata_destroy> metadata(received);
    std::vector<TopicInfo> found;
    for (const auto &topic : std::span(metadata->topics, std::size_t(metadata->topic_cnt))) {
        const QString name = QString::fromUtf8(topic.topic);
        // This call drops the broker's flag.
        const bool isInternal
            = name == u"__consumer_offsets" || name == u"__transaction_state" || name == u"__share_group_state";
        found.push_back({.topic = {.name = name}, .partitions = topic.partition_cnt, .isInternal = isInternal});
        if (topic.err != RD_KAFKA_RESP_ERR_NO_ERROR)
            found.back().error = rdError(topic.err);
    }
    std::ranges::sort(found, {}, [](const TopicInfo &info) { return info.topic.name; });
    return found;
}

Result<std::vector<TopicInfo>> RdAdmin::describe(const QStringList &names)
{
    // librdkafka refuses the whole request for an empty or repeated name.
    QByteArrayList distinct;
    for (const QString &name : QSet(names.begin(), names.end())) {
        constexpr qsizetype longestName = 249;
        if (!name.isEmpty() && name.size() <= longestName && !name.contains(QChar::Null))
            distinct << name.toUtf8();
    }
    QHash<QString, TopicInfo> described;
    if (!distinct.isEmpty()) {
        std::vector<const char *> pointers;
        for (const QByteArray &name : std::as_const(distinct))
            pointers.push_back(name.constData());
        const RdOwned<rd_kafka_TopicCollection_t, rd_kafka_TopicCollection_destroy> collection(
            rd_kafka_TopicCollection_of_topic_names(pointers.data(), pointers.size()));
        const auto event = askAnyBroker([&](auto *handle, auto *options, auto *queue) {
            if (pointers.size() == 1)
                rd_kafka_error_destroy(rd_kafka_AdminOptions_set_include_authorized_operations(options, 1));
            rd_kafka_DescribeTopics(handle, collection.get(), options, queue);
        });
        if (!event)
            return fail(event.error());
        for (const auto *description :
             rdArray(rd_kafka_DescribeTopics_result_topics, rd_kafka_event_DescribeTopics_result(event->get()))) {
            const TopicInfo info = rdTopicInfo(description);
            if (!info.error) {
                m_context.noteTopic(info);
                m_client.noteDescribed(info.topic.name);
            }
            described.insert(info.topic.name, info);
        }
    }
    std::vector<TopicInfo> inOrder;
    for (const QString &name : names)
        inOrder.push_back(
            described.value(name, {.topic = {.name = name}, .error = rdError(RD_KAFKA_RESP_ERR__UNKNOWN_TOPIC)}));
    return inOrder;
}

Result<TopicInfo> RdAdmin::describeOne(const QString &topic)
{
    const auto described = describe({topic});
    if (!described)
        return fail(described.error());
    if (const auto &error = described->front().error)
        return fail(*error);
    return described->front();
}

Result<QHash<QString, Result<TopicConfig>>> RdAdmin::describeConfigs(const TopicRanges &topics)
{
    QHash<QString, Result<TopicConfig>> configs;
    std::vector<RdOwned<rd_kafka_ConfigResource_t, rd_kafka_ConfigResource_destroy>> owned;
    std::vector<rd_kafka_ConfigResource_t *> resources;
    for (const auto &[topic, ranges] : topics) {
        configs.insert(topic, fail(rdError(RD_KAFKA_RESP_ERR__UNKNOWN_TOPIC)));
        if (owned.emplace_back(rd_kafka_ConfigResource_new(RD_KAFKA_RESOURCE_TOPIC, topic.toUtf8().constData())))
            resources.push_back(owned.back().get());
    }
    if (resources.empty())
        return configs;
    const auto event = askAnyBroker([&](auto *handle, auto *options, auto *queue) {
        rd_kafka_DescribeConfigs(handle, resources.data(), resources.size(), options, queue);
    });
    if (!event)
        return fail(event.error());
    for (const auto *described :
         rdArray(rd_kafka_DescribeConfigs_result_resources, rd_kafka_event_DescribeConfigs_result(event->get()))) {
        Result<TopicConfig> values;
        for (const auto *entry : rdArray(rd_kafka_ConfigResource_configs, described)) {
            if (const char *value = rd_kafka_ConfigEntry_value(entry))
                values->insert(QString::fromUtf8(rd_kafka_ConfigEntry_name(entry)), QString::fromUtf8(value));
        }
        if (const auto code = rd_kafka_ConfigResource_error(described))
            values = fail(rdError(code, rd_kafka_ConfigResource_error_string(described)));
        configs.insert(QString::fromUtf8(rd_kafka_ConfigResource_name(described)), values);
    }
    return configs;
}

Result<QHash<QString, Result<TopicConfig>>> RdAdmin::allConfigs(RdContext &context, const TopicRanges &topics)
{
    return run(context, [&topics](RdAdmin &admin) { return admin.describeConfigs(topics); });
}

Result<Result<TopicConfig>> RdAdmin::config(RdContext &context, const QString &topic)
{
    return allConfigs(context, {{topic, {}}}).transform([&topic](const auto &all) { return all.value(topic); });
}

Error RdAdmin::offsetError(rd_kafka_resp_err_t code) const
{
    // The topic was just described, so "unknown" comes from stale metadata or a broker that lags.
    const Error error = explained(code);
    return error.kind == ErrorKind::NotFound ? rdError(RD_KAFKA_RESP_ERR__UNKNOWN_PARTITION) : error;
}

Result<RdAdmin::Offsets> RdAdmin::listOffsets(const Topics &topics, qint64 time)
{
    const RdPartitions list = rdPartitionsOf(topics, time);
    if (const auto code = rd_kafka_offsets_for_times(m_client.handle(), list.get(), m_wait.remainingMs()))
        return fail(offsetError(code));
    Offsets found = rdNoOffsets(topics);
    for (const auto &element : rdElements(list.get())) {
        if (element.err != RD_KAFKA_RESP_ERR_NO_ERROR)
            return fail(offsetError(element.err));
        if (time < 0 && element.offset < 0)
            return fail(offsetError(RD_KAFKA_RESP_ERR_OFFSET_NOT_AVAILABLE));
        found[QString::fromUtf8(element.topic)].at(std::size_t(element.partition))
            = std::max<qint64>(element.offset, -1);
    }
    return found;
}

//! Only this form of ListOffsets returns before its response, and can override the client's isolation level.
RdQueue RdAdmin::requestEnds(const Topics &topics, rd_kafka_IsolationLevel_t isolation)
{
    const RdPartitions list = rdPartitionsOf(topics, RD_KAFKA_OFFSET_SPEC_LATEST);
    return send([&](auto *handle, auto *options, auto *queue) {
        rd_kafka_error_destroy(rd_kafka_AdminOptions_set_isolation_level(options, isolation));
        rd_kafka_ListOffsets(handle, list.get(), options, queue);
    });
}

Result<RdAdmin::Offsets> RdAdmin::receiveEnds(const Topics &topics, const RdQueue &queue)
{
    const auto event = receive(queue);
    if (!event)
        return fail(event.error());
    Offsets found = rdNoOffsets(topics);
    for (const auto *result :
         rdArray(rd_kafka_ListOffsets_result_infos, rd_kafka_event_ListOffsets_result(event->get()))) {
        const auto *element = rd_kafka_ListOffsetsResultInfo_topic_partition(result);
        if (element->err != RD_KAFKA_RESP_ERR_NO_ERROR)
            return fail(offsetError(element->err));
        found[QString::fromUtf8(element->topic)].at(std::size_t(element->partition)) = element->offset;
    }
    for (const auto &offsets : std::as_const(found)) {
        if (std::ranges::any_of(offsets, [](qint64 offset) { return offset < 0; }))
            return fail(offsetError(RD_KAFKA_RESP_ERR_OFFSET_NOT_AVAILABLE));
    }
    return found;
}

Result<QHash<QString, std::vector<OffsetRange>>> RdAdmin::listRanges(const Topics &topics)
{
    // librdkafka would keep an abandoned request until its leader is back.
    const bool overlaps = std::ranges::none_of(topics, &TopicInfo::lacksLeader);
    const RdQueue ending = overlaps ? requestEnds(topics, RD_KAFKA_ISOLATION_LEVEL_READ_COMMITTED) : RdQueue();
    const auto begins = listOffsets(topics, RD_KAFKA_OFFSET_BEGINNING);
    if (!begins)
        return fail(begins.error());
    const auto ends = overlaps ? receiveEnds(topics, ending) : listOffsets(topics, RD_KAFKA_OFFSET_END);
    if (!ends)
        return fail(ends.error());
    QHash<QString, std::vector<OffsetRange>> ranges;
    for (const auto &[topic, first] : begins->asKeyValueRange()) {
        const std::vector<qint64> last = ends->value(topic);
        for (std::size_t i = 0; i < first.size(); ++i)
            ranges[topic].push_back({.partition = int(i), .begin = first[i], .end = std::max(first[i], last[i])});
    }
    return ranges;
}

Result<RdAdmin::Offsets> RdAdmin::listHighWatermarks(const Topics &topics)
{
    return receiveEnds(topics, requestEnds(topics, RD_KAFKA_ISOLATION_LEVEL_READ_UNCOMMITTED));
}

Result<std::vector<TopicInfo>> RdAdmin::checkTopics(RdContext &context, const TopicRanges &topics)
{
    QStringList names;
    Result<Topics> checked;
    for (const auto &[name, ranges] : topics) {
        names += name;
        if (const auto recent = context.recentTopic(name))
            checked->push_back(*recent);
    }
    if (checked->size() < topics.size())
        checked = run(context, [&names](RdAdmin &admin) { return admin.describe(names); });
    if (checked)
        std::erase_if(*checked, [](const TopicInfo &info) { return info.error || info.lacksLeader; });
    return checked;
}

Result<std::vector<TopicInfo>> RdAdmin::findLeaders(std::vector<TopicInfo> checked)
{
    QStringList names;
    for (const TopicInfo &info : checked)
        names += info.topic.name;
    if (m_context.isFar() && std::ranges::all_of(names, std::bind_front(&RdClient::knows, &m_client)))
        return checked;
    auto described = describe(names);
    for (const TopicInfo &info : described.value_or(Topics())) {
        if (info.error)
            return fail(*info.error);
    }
    return described;
}

template <typename Job>
auto RdAdmin::askLeaders(RdContext &context, const QString &topic, const Job &job)
{
    return checkTopic(context, topic).and_then([&](const TopicInfo &checked) {
        const auto ask = [&](RdAdmin &admin) {
            return admin.findLeaders({checked}).and_then(std::bind_front(job, std::ref(admin)));
        };
        return run(context, ask, RdRole::Consumer).transform([&topic](const auto &all) { return all.value(topic); });
    });
}

template <typename Job>
auto RdAdmin::askAllLeaders(RdContext &context, const TopicRanges &topics, const Job &job)
{
    using All = std::invoke_result_t<Job, RdAdmin &, Topics>::value_type;
    return checkTopics(context, topics).transform([&](const Topics &checked) {
        const auto ask = [&](RdAdmin &admin) {
            return admin.findLeaders(checked).and_then(std::bind_front(job, std::ref(admin)));
        };
        return checked.empty() ? All() : run(context, ask, RdRole::Consumer).value_or(All());
    });
}

Result<QHash<QString, std::vector<OffsetRange>>> RdAdmin::allOffsets(RdContext &context, const TopicRanges &topics)
{
    return askAllLeaders(context, topics, &RdAdmin::listRanges);
}

Result<QHash<QString, std::vector<qint64>>> RdAdmin::allHighWatermarks(RdContext &context, const TopicRanges &topics)
{
    return askAllLeaders(context, topics, &RdAdmin::listHighWatermarks);
}

Result<std::vector<OffsetRange>> RdAdmin::offsets(RdContext &context, const QString &topic)
{
    return askLeaders(context, topic, &RdAdmin::listRanges);
}

Result<std::vector<qint64>> RdAdmin::highWatermarks(RdContext &context, const QString &topic)
{
    return askLeaders(context, topic, &RdAdmin::listHighWatermarks);
}

Result<std::vector<qint64>> RdAdmin::offsetsAt(RdContext &context, const QString &topic, EpochMs time)
{
    return askLeaders(context, topic, [time](RdAdmin &admin, const Topics &topics) {
        return admin.listOffsets(topics, std::max<qint64>(time, 0));
    });
}

Result<std::vector<GroupInfo>> RdAdmin::groups(const QHash<QString, QString> &knownStates)
{
    // librdkafka leaks a queue if it finds this out by itself.
    if (const auto connected = cluster(); !connected)
        return fail(connected.error());
    if (!m_client.health().canListGroups())
        return fail(rdError(RD_KAFKA_RESP_ERR__UNSUPPORTED_FEATURE));
    const auto event = receive(send(rd_kafka_ListConsumerGroups));
    if (!event)
        return fail(event.error());
    const auto *result = rd_kafka_event_ListConsumerGroups_result(event->get());
    if (const auto failures = rdArray(rd_kafka_ListConsumerGroups_result_errors, result); !failures.empty())
        return fail(explained(rd_kafka_error_code(failures.front()), rd_kafka_error_string(failures.front())));
    std::map<QString, QString> states;
    for (const auto *listing : rdArray(rd_kafka_ListConsumerGroups_result_valid, result))
        states[QString::fromUtf8(rd_kafka_ConsumerGroupListing_group_id(listing))]
            = QString::fromUtf8(rd_kafka_consumer_group_state_name(rd_kafka_ConsumerGroupListing_state(listing)));
    const auto recent = knownStates.isEmpty() ? std::nullopt : m_context.recentOtherGroups();
    const auto others = recent ? Result<QStringList>(*recent) : otherGroups();
    if (!others)
        return fail(others.error());
    for (const QString &name : *others)
        states.try_emplace(name);
    std::vector<GroupInfo> found;
    found.reserve(states.size());
    for (const auto &[name, state] : states)
        found.push_back({.name = name, .state = state, .isSkipped = knownStates.value(name, u"?"_s) == state});
    const auto skipped = std::ranges::stable_partition(found, std::not_fn(&GroupInfo::isSkipped));
    const std::size_t wanted = found.size() - skipped.size();
    constexpr std::size_t concurrency = 100;
    for (std::size_t first = 0; first < wanted; first += concurrency) {
        const auto some = std::span(found).subspan(first, std::min(concurrency, wanted - first));
        if (const auto added = addOffsets(some).and_then([&] { return addMembers(some); }); !added)
            return fail(added.error());
    }
    return found;
}

//! ListConsumerGroups drops Streams groups. This older call keeps them, but also describes every classic group.
Result<QStringList> RdAdmin::otherGroups()
{
    QStringList names;
    if (!m_client.health().mayHaveStreamsGroups())
        return names;
    const rd_kafka_group_list *received = nullptr;
    const auto code = rd_kafka_list_groups(m_client.handle(), nullptr, &received, m_wait.remainingMs() / 2 + 1);
    const RdOwned<const rd_kafka_group_list, rd_kafka_group_list_destroy> list(received);
    // It also waits for brokers that have left the cluster. The retry has a new client, which does not know them.
    if (code != RD_KAFKA_RESP_ERR_NO_ERROR)
        return fail(transportError(ErrorKind::Network, errors::unreachable, QString::fromUtf8(rd_kafka_err2str(code))));
    for (const auto &group : std::span(list->groups, std::size_t(list->group_cnt))) {
        if (QByteArrayView(group.protocol_type).isEmpty())
            names += QString::fromUtf8(group.group);
    }
    m_context.noteOtherGroups(names);
    return names;
}

Result<void> RdAdmin::addOffsets(std::span<GroupInfo> groups)
{
    std::vector<RdQueue> queues;
    for (const GroupInfo &group : groups) {
        queues.push_back(send([&](auto *handle, auto *options, auto *queue) {
            auto *request = rd_kafka_ListConsumerGroupOffsets_new(group.name.toUtf8().constData(), nullptr);
            rd_kafka_ListConsumerGroupOffsets(handle, &request, 1, options, queue);
            rd_kafka_ListConsumerGroupOffsets_destroy(request);
        }));
    }
    for (std::size_t i = 0; i < groups.size(); ++i) {
        const auto event = receive(queues[i]);
        if (!event) {
            if (m_wait.interruption(m_client))
                return fail(event.error());
            groups[i].error = event.error();
            continue;
        }
        for (const auto *result : rdArray(rd_kafka_ListConsumerGroupOffsets_result_groups,
                                          rd_kafka_event_ListConsumerGroupOffsets_result(event->get()))) {
            if (const auto *error = rd_kafka_group_result_error(result))
                groups[i].error = rdError(error);
            for (const auto &element : rdElements(rd_kafka_group_result_partitions(result))) {
                if (element.err == RD_KAFKA_RESP_ERR_NO_ERROR && element.offset >= 0)
                    groups[i].offsets.push_back({QString::fromUtf8(element.topic), element.partition, element.offset,
                                                 rd_kafka_topic_partition_get_leader_epoch(&element) >= 0});
            }
        }
    }
    return {};
}

Result<void> RdAdmin::addMembers(std::span<GroupInfo> groups)
{
    QByteArrayList names;
    std::vector<const char *> pointers;
    for (const GroupInfo &group : groups)
        pointers.push_back(names.emplace_back(group.name.toUtf8()).constData());
    const auto event = receive(send([&](auto *handle, auto *options, auto *queue) {
        rd_kafka_DescribeConsumerGroups(handle, pointers.data(), pointers.size(), options, queue);
    }));
    if (!event)
        return fail(event.error());
    for (const auto *description : rdArray(rd_kafka_DescribeConsumerGroups_result_groups,
                                           rd_kafka_event_DescribeConsumerGroups_result(event->get()))) {
        const auto group = std::ranges::find(
            groups, QString::fromUtf8(rd_kafka_ConsumerGroupDescription_group_id(description)), &GroupInfo::name);
        // This request does not know groups of the newer protocols: it calls them dead, or not found.
        const auto state = rd_kafka_ConsumerGroupDescription_state(description);
        if (group == groups.end() || rd_kafka_ConsumerGroupDescription_error(description) != nullptr
            || state == RD_KAFKA_CONSUMER_GROUP_STATE_DEAD)
            continue;
        group->state = QString::fromUtf8(rd_kafka_consumer_group_state_name(state));
        const std::size_t members = rd_kafka_ConsumerGroupDescription_member_count(description);
        group->members = int(members);
        for (std::size_t i = 0; i < members; ++i)
            addAssignment(*group, rd_kafka_ConsumerGroupDescription_member(description, i), int(i));
    }
    return {};
}

} // namespace dlo::kafka
