// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "support/faketransport.h"

#include "brokers/kafka/transporterrors.h"

#include <QDateTime>

#include <librdkafka/rdkafka.h>

#include <ranges>

using namespace Qt::StringLiterals;

namespace dlo::test {

namespace {

qsizetype fakeRecordSize(const kafka::Record &record)
{
    qsizetype size = record.key.value_or(QByteArray()).size() + record.value.value_or(QByteArray()).size();
    for (const kafka::RecordHeader &header : record.headers)
        size += header.name.size() + header.value.value_or(QByteArray()).size();
    return size;
}

Error fakeMissingTopic(const QString &name)
{
    return {.kind = ErrorKind::NotFound, .code = kafka::errors::noTopic, .serverText = name};
}

kafka::TopicInfo fakeTopicInfo(const QString &name, const FakeTransport::Topic &topic)
{
    return {
        .topic = {name, topic.id}, .partitions = int(topic.partitions.size()), .isInternal = name.startsWith(u"__")};
}

} // namespace

template <typename T, typename Work>
QCoro::Task<Result<T>> FakeTransport::serve(Call call, QString name, Work work)
{
    if (m_closed)
        co_return fail(closedError());
    ++m_calls[call];
    if (!co_await m_gates[call].pass())
        co_return fail(closedError());
    if (std::deque<Error> &failures = m_failures[call]; !failures.empty()) {
        Error error = failures.front();
        failures.pop_front();
        co_return fail(std::move(error));
    }
    std::optional<Error> error = intercept ? intercept(call, name) : std::nullopt;
    if (!error && !name.isEmpty())
        error = refusal(call, name);
    if (error)
        co_return fail(*error);
    co_return work();
}

class FakeTransport::Fetch final : public kafka::RangeFetch
{
public:
    Fetch(const std::shared_ptr<FakeTransport> &owner, QString name, std::vector<kafka::OffsetRange> ranges)
        : m_owner(owner)
        , m_name(std::move(name))
        , m_left(std::move(ranges))
    {
        ++owner->m_openFetches;
    }
    ~Fetch() override
    {
        if (const auto owner = m_owner.lock())
            --owner->m_openFetches;
    }
    Q_DISABLE_COPY_MOVE(Fetch)

    QCoro::Task<Result<kafka::Fetched>> next(qsizetype maxRecords, qsizetype maxBytes) override
    {
        FakeTransport *owner = m_owner.lock().get();
        if (!owner)
            co_return fail(closedError());
        auto work = [=, this, self = weak_from_this()]() -> Result<kafka::Fetched> {
            if (self.expired())
                return fail(closedError());
            return step(*owner, std::min(maxRecords, owner->fetchLimit), maxBytes);
        };
        co_return co_await owner->serve<kafka::Fetched>(Call::Fetch, m_name, std::move(work));
    }

private:
    //! The next record of \a range, which moves up to it. At the end, the range becomes empty.
    const kafka::Record *peek(const Partition &partition, kafka::OffsetRange &range)
    {
        if (const qint64 first = std::min(partition.begin, range.end); range.begin < first) {
            m_expired.push_back({range.partition, range.begin, first});
            range.begin = first;
        }
        if (const qint64 stable = std::max(partition.lastStable.value_or(range.end), range.begin); stable < range.end) {
            m_unstable.push_back({range.partition, stable, range.end});
            range.end = stable;
        }
        const auto found = partition.records.lower_bound(range.begin);
        range.begin = found == partition.records.end() ? range.end : std::min(found->first, range.end);
        return range.begin < range.end ? &found->second : nullptr;
    }

    Result<kafka::Fetched> step(FakeTransport &owner, qsizetype maxRecords, qsizetype maxBytes)
    {
        const std::vector<Partition> &partitions = owner.topic(m_name).partitions;
        if (std::ranges::any_of(m_left,
                                [&](const auto &range) { return size_t(range.partition) >= partitions.size(); }))
            return fail({.kind = ErrorKind::NotFound, .code = kafka::errors::noPartition, .serverText = m_name});
        kafka::Fetched fetched;
        while (!m_left.empty()) {
            kafka::OffsetRange &range = m_left.front();
            const kafka::Record *record = peek(partitions[size_t(range.partition)], range);
            if (!record) {
                m_truncated = m_truncated || range.end > partitions[size_t(range.partition)].end;
                m_left.erase(m_left.begin());
                continue;
            }
            if (!fetched.records.empty() && (std::ssize(fetched.records) >= maxRecords || maxBytes <= 0))
                return fetched;
            fetched.records.push_back(*record);
            maxBytes -= fakeRecordSize(*record);
            ++owner.m_recordsFetched;
            ++range.begin;
            std::ranges::rotate(m_left, m_left.begin() + 1);
        }
        if (m_truncated && fetched.records.empty())
            return fail({.kind = ErrorKind::Conflict, .code = kafka::errors::truncated, .serverText = m_name});
        if (m_truncated)
            return fetched;
        fetched.atEnd = true;
        fetched.expired = m_expired;
        fetched.unstable = m_unstable;
        return fetched;
    }

    std::weak_ptr<FakeTransport> m_owner;
    QString m_name;
    std::vector<kafka::OffsetRange> m_left;
    std::vector<kafka::OffsetRange> m_expired;
    std::vector<kafka::OffsetRange> m_unstable;
    bool m_truncated = false;
};

FakeTransport::FakeTransport(std::shared_ptr<State> state)
    : m_state(std::move(state))
{ }

FakeTransport::~FakeTransport()
{
    FakeTransport::close();
}

FakeTransport::Topic &FakeTransport::addTopic(const QString &name, int partitions, const kafka::TopicConfig &config)
{
    const QByteArray id = QByteArray::number(++m_state->topicsCreated).rightJustified(16, 't');
    Topic made{.id = QString::fromLatin1(id.toBase64(QByteArray::Base64UrlEncoding | QByteArray::OmitTrailingEquals)),
               .partitions = std::vector<Partition>(size_t(partitions)),
               .config = {{u"cleanup.policy"_s, u"delete"_s},
                          {u"max.message.bytes"_s, u"1048588"_s},
                          {u"message.timestamp.type"_s, u"CreateTime"_s},
                          {u"retention.bytes"_s, u"-1"_s},
                          {u"retention.ms"_s, u"604800000"_s}}};
    made.config.insert(config);
    return m_state->topics[name] = std::move(made);
}

kafka::Produced FakeTransport::append(const QString &name, kafka::Record record)
{
    Topic &target = m_state->topics.contains(name) ? topic(name) : addTopic(name, std::max(1, record.partition + 1));
    if (record.partition < 0) {
        record.partition = !record.key
            ? 0
            : rd_kafka_msg_partitioner_murmur2(nullptr, record.key->constData(), size_t(record.key->size()),
                                               int(target.partitions.size()), nullptr, nullptr);
    }
    Partition &partition = target.partitions.at(size_t(record.partition));
    record.offset = partition.end++;
    if (!record.timestamp || target.config.value(u"message.timestamp.type"_s) == u"LogAppendTime")
        record.timestamp = m_state->now.value_or(QDateTime::currentMSecsSinceEpoch());
    const kafka::Produced place{record.partition, record.offset};
    partition.records.emplace(place.offset, std::move(record));
    return place;
}

void FakeTransport::skip(const QString &name, int partition, qint64 count)
{
    topic(name).partitions.at(size_t(partition)).end += count;
}

void FakeTransport::remove(const QString &name, int partition, qint64 offset)
{
    topic(name).partitions.at(size_t(partition)).records.erase(offset);
}

void FakeTransport::compact(const QString &name)
{
    for (Partition &partition : topic(name).partitions) {
        std::map<std::optional<QByteArray>, qint64> last;
        for (const auto &[offset, record] : partition.records)
            last[record.key] = offset;
        std::erase_if(partition.records, [&](const auto &entry) { return last[entry.second.key] != entry.first; });
    }
}

void FakeTransport::truncate(const QString &name, int partition, qint64 offset)
{
    Partition &log = topic(name).partitions.at(size_t(partition));
    log.end = offset;
    log.records.erase(log.records.lower_bound(offset), log.records.end());
    ++m_state->interruptions;
}

void FakeTransport::expireBefore(const QString &name, int partition, qint64 offset)
{
    Partition &log = topic(name).partitions.at(size_t(partition));
    log.begin = offset;
    log.end = std::max(log.end, offset);
    log.records.erase(log.records.begin(), log.records.lower_bound(offset));
}

std::vector<kafka::Record> FakeTransport::records(const QString &name) const
{
    std::vector<kafka::Record> all;
    for (const Partition &partition : m_state->topics.at(name).partitions)
        std::ranges::copy(partition.records | std::views::values, std::back_inserter(all));
    return all;
}

void FakeTransport::failNext(Call call, const Error &error, int times)
{
    std::fill_n(std::back_inserter(m_failures[call]), times, error);
}

void FakeTransport::failAfterProducing(const Error &error)
{
    m_lostReports.push_back(error);
}

std::optional<Error> FakeTransport::refusal(Call call, const QString &name) const
{
    const auto found = m_state->topics.find(name);
    if (found == m_state->topics.end())
        return fakeMissingTopic(name);
    if (std::ranges::contains(found->second.denied, call))
        return Error{.kind = ErrorKind::Forbidden, .code = kafka::errors::topicDenied, .serverText = name};
    return std::nullopt;
}

QCoro::Task<Result<kafka::ClusterInfo>> FakeTransport::cluster()
{
    return serve<kafka::ClusterInfo>(Call::Cluster, {}, [this] { return m_state->cluster; });
}

QCoro::Task<Result<std::vector<kafka::TopicInfo>>> FakeTransport::topics()
{
    return serve<std::vector<kafka::TopicInfo>>(Call::Topics, {}, [this] {
        std::vector<kafka::TopicInfo> infos;
        for (const auto &[name, entry] : m_state->topics) {
            if (!refusal(Call::Describe, name))
                infos.push_back(fakeTopicInfo(name, entry));
        }
        return infos;
    });
}

QCoro::Task<Result<std::vector<kafka::TopicInfo>>> FakeTransport::describe(QStringList names)
{
    return serve<std::vector<kafka::TopicInfo>>(Call::Describe, {}, [this, names] {
        std::vector<kafka::TopicInfo> infos;
        for (const QString &name : names) {
            const std::optional<Error> error = refusal(Call::Describe, name);
            infos.push_back(error ? kafka::TopicInfo{.topic = {name}, .error = error}
                                  : fakeTopicInfo(name, topic(name)));
        }
        return infos;
    });
}

QCoro::Task<Result<kafka::TopicConfig>> FakeTransport::config(QString name)
{
    return serve<kafka::TopicConfig>(Call::Config, name, [this, name] { return topic(name).config; });
}

QCoro::Task<Result<std::vector<kafka::OffsetRange>>> FakeTransport::offsets(QString name)
{
    return serve<std::vector<kafka::OffsetRange>>(Call::Offsets, name, [this, name] {
        std::vector<kafka::OffsetRange> ranges;
        for (const Partition &partition : topic(name).partitions)
            ranges.push_back({int(ranges.size()), partition.begin, partition.lastStable.value_or(partition.end)});
        return ranges;
    });
}

QCoro::Task<Result<std::vector<qint64>>> FakeTransport::highWatermarks(QString name)
{
    return serve<std::vector<qint64>>(Call::Offsets, name, [this, name] {
        std::vector<qint64> ends;
        std::ranges::transform(topic(name).partitions, std::back_inserter(ends), &Partition::end);
        return ends;
    });
}

QCoro::Task<Result<std::vector<qint64>>> FakeTransport::offsetsAt(QString name, EpochMs time)
{
    return serve<std::vector<qint64>>(Call::OffsetsAt, name, [this, name, time] {
        std::vector<qint64> firsts;
        for (const Partition &partition : topic(name).partitions) {
            const auto found = std::ranges::find_if(
                partition.records, [time](const auto &entry) { return entry.second.timestamp >= time; });
            firsts.push_back(found == partition.records.end() ? -1 : found->first);
        }
        return firsts;
    });
}

QCoro::Task<Result<std::vector<kafka::GroupInfo>>> FakeTransport::changedGroups(
    const QHash<QString, QString> &knownStates)
{
    return serve<std::vector<kafka::GroupInfo>>(Call::Groups, {}, [this, knownStates] {
        auto groups = m_state->groups;
        for (kafka::GroupInfo &group : groups) {
            if (knownStates.contains(group.name) && knownStates[group.name] == group.state)
                group = {.name = group.name, .state = group.state, .isSkipped = true};
            else
                ++m_groupsDescribed;
        }
        return groups;
    });
}

std::shared_ptr<kafka::RangeFetch> FakeTransport::fetch(QString name, std::vector<kafka::OffsetRange> ranges)
{
    return std::make_shared<Fetch>(std::static_pointer_cast<FakeTransport>(shared_from_this()), std::move(name),
                                   std::move(ranges));
}

QCoro::Task<Result<kafka::Produced>> FakeTransport::produce(QString name, kafka::Record record)
{
    return serve<kafka::Produced>(Call::Produce, name, [this, name, record]() -> Result<kafka::Produced> {
        const Topic &target = topic(name);
        if (record.partition >= std::ssize(target.partitions))
            return fail({.kind = ErrorKind::NotFound, .code = kafka::errors::noPartition, .serverText = name});
        if (fakeRecordSize(record) > target.config.value(u"max.message.bytes"_s, u"1048588"_s).toLongLong())
            return fail({.kind = ErrorKind::Rejected, .code = kafka::errors::recordTooLarge, .serverText = name});
        if (!record.key && target.config.value(u"cleanup.policy"_s).contains(u"compact"))
            return fail({.kind = ErrorKind::Rejected, .code = kafka::errors::invalidRecord, .serverText = name});
        const kafka::Produced place = append(name, record);
        if (m_lostReports.empty())
            return place;
        Error error = m_lostReports.front();
        m_lostReports.pop_front();
        return fail(std::move(error));
    });
}

void FakeTransport::close()
{
    const auto keep = weak_from_this().lock(); // a resumed caller may drop the last reference
    m_closed = true;
    for (Gate &waiting : m_gates | std::views::values)
        waiting.close();
}

} // namespace dlo::test
