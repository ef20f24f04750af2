// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/kafka/failedgroups.h"
#include "brokers/kafka/inbatches.h"
#include "brokers/kafka/kafkacopy.h"
#include "brokers/kafka/kafkaletter.h"
#include "brokers/kafka/kafkasender.h"
#include "brokers/kafka/transporterrors.h"
#include "core/offload.h"
#include "brokers/kafka/kafkagroups.h"
#include "brokers/kafka/topicroles.h"
#include "brokers/kafka/kafkareader.h"
#include "brokers/kafka/ledgererrors.h"
#include "brokers/findingtypes.h"
#include "brokers/kafka/kafkafindings.h"
#include "brokers/kafka/keyplacement.h"

#include "brokers/dlqscan.h"

#include <QCoreApplication>
#include <QDateTime>

#include <algorithm>
#include <map>
#include <QDeadlineTimer>

using namespace Qt::StringLiterals;

namespace dlo::kafka {

namespace {

class KafkaPreview final : public ActionPreview
{
    Q_DECLARE_TR_FUNCTIONS(KafkaPreview)
public:
    KafkaPreview(std::shared_ptr<KafkaConnection> kafka, TopicLister deadLetterTopics)
        : m_kafka(std::move(kafka))
        , m_deadLetterTopics(std::move(deadLetterTopics))
    { }

    QCoro::Task<Result<void>> addPush(PreviewedPush push) override;
    QCoro::Task<Result<void>> checkAccess(QString queue) override;
    void addRemoval(const QString &queue) override
    {
        if (!m_sources.contains(queue))
            m_sources.append(queue);
    }
    QCoro::Task<Findings> finish(Pace pace) override;
    [[nodiscard]] std::vector<ConsumerGroup> dlqConsumers() const override { return m_dlqConsumers; }

private:
    struct Sends
    {
        std::optional<TopicConfig> config = std::nullopt;
        int partitions = 0;
        int records = 0;
        int restored = 0;
        int byKey = 0;
        int keyless = 0;
        int keptTimes = 0;
        int compressed = 0;
        Finding::Rows tombstones = {};
        Finding::Rows expired = {}; //!< by their kept timestamp
        QHash<size_t, QString> partitionOfKey = {}; //!< the original one, by the hash of the key
        bool mergesPartitions = false;
        FailuresByGroup failures = {}; //!< of the records that go back to their topic
        QSet<std::pair<QString, QString>> failedIn = {}; //!< DLQ and group, of records whose stated source it is
    };
    void countOrigin(Sends &sends, const PreviewedPush &push, const Record &record);
    QCoro::Task<> findRedrivenOrigins();
    QCoro::Task<> checkPartitioner(QString topic, const Sends *sends);
    void describeTopic(const QString &topic, const Sends &sends);
    void checkStatedSource(const QString &topic, const Sends &sends, const std::vector<GroupInfo> &groups);
    QCoro::Task<> findOtherFailures(QString topic, Sends *sends, QStringList groups);
    QCoro::Task<> describeGroups(QString topic, Sends *sends, Result<std::vector<GroupInfo>> groups);

    std::shared_ptr<KafkaConnection> m_kafka;
    TopicLister m_deadLetterTopics;
    HeaderRules m_rules = kafkaHeaderRules();
    std::map<QString, Sends> m_sends;
    QStringList m_sources;
    //! Topic, partition and offset with the row, by PushItem::redrivenFrom. Only with a shared ledger.
    QMultiHash<QString, std::pair<QStringList, quint32>> m_origins;
    bool m_skipsHandled = false; //!< a push does not
    std::vector<ConsumerGroup> m_dlqConsumers;
    Finding::Rows m_foreign;
    Findings m_found;
};

QCoro::Task<Result<void>> KafkaPreview::addPush(PreviewedPush push)
{
    const PushItem &item = push.item;
    const QString &topic = item.to.queue;
    const auto found = co_await findDestination(m_kafka, item.to);
    if (!found)
        co_return fail(found.error());
    if (found->mayWrite == false)
        co_return fail({.kind = ErrorKind::Forbidden, .code = errors::topicDenied, .serverText = topic});
    if (!m_sends.contains(topic)) {
        const auto config = co_await m_kafka->config(topic, Freshness::Fresh);
        m_sends[topic].config = config ? std::optional(*config) : std::nullopt;
    }
    Sends &sends = m_sends[topic];
    const TopicConfig config = sends.config.value_or(TopicConfig());
    const EpochMs now = QDateTime::currentMSecsSinceEpoch();
    const auto record = redriveCopy(item, now);
    if (!record)
        co_return fail(record.error());
    const bool isCompressed = needsCompression(*record, config);
    const auto check = [&](const QByteArray &) { return checkCopy(*record, topic, config); };
    if (auto accepted = co_await offload(QByteArray(), check, isCompressed ? -1 : 0); !accepted)
        co_return accepted;
    sends.compressed += isCompressed ? 1 : 0;
    sends.partitions = found->partitions;
    if (item.origin.partition.isEmpty())
        noteDifference(Trait::Partition, sends.partitions == 1 ? Fate::Kept : Fate::Unknown, FateReason::OriginUnknown);
    else
        noteDifference(Trait::Partition, item.to.partition == item.origin.partition ? Fate::Kept : Fate::Changed,
                       FateReason::OtherPartition);
    const bool keepsTime = record->timestamp && !usesAppendTime(config);
    noteDifference(Trait::EnqueuedAt, keepsTime ? Fate::Kept : Fate::New, FateReason::TimeOfArrival);
    ++sends.records;
    countOrigin(sends, push, *record);
    sends.restored += item.isRestore ? 1 : 0;
    if (!record->value)
        sends.tombstones.push_back(push.row);
    if (record->partition < 0)
        ++(record->key ? sends.byKey : sends.keyless);
    if (const auto time = record->timestamp) {
        const auto retention = retentionMs(config);
        ++sends.keptTimes;
        if (retention && now - *time >= *retention)
            sends.expired.push_back(push.row);
    }
    if (std::ranges::any_of(push.original, [this](const Header &row) { return !m_rules.type(row.type); }))
        m_foreign.push_back(push.row);
    co_return Result<void>();
}

QCoro::Task<Result<void>> KafkaPreview::checkAccess(QString queue)
{
    m_skipsHandled = true;
    if (const auto source = co_await m_kafka->topic(queue); source && !source->error && source->topic.id.isEmpty())
        co_return fail({.kind = ErrorKind::Rejected, .code = ledgererror::noTopicId, .serverText = queue});
    const Destination ledger{m_kafka->ledgerTopic};
    if (ledger.queue.isEmpty())
        co_return {};
    if (const auto found = co_await findDestination(m_kafka, ledger); found && found->mayWrite == false)
        co_return fail({.kind = ErrorKind::Forbidden, .code = ledgererror::denied, .serverText = ledger.queue});
    co_return {};
}

void KafkaPreview::countOrigin(Sends &sends, const PreviewedPush &push, const Record &record)
{
    const PushItem &item = push.item;
    const MessageOrigin &origin = item.origin;
    if (item.isRestore)
        return;
    if (origin.queue == item.to.queue) {
        sends.failedIn.insert({item.redrivenFrom.section(u'@', 0, 0), origin.group});
        sends.failures.addPlanned(origin);
    }
    if (!m_kafka->ledgerTopic.isEmpty() && !origin.position.isEmpty())
        m_origins.insert(item.redrivenFrom, {{origin.queue, origin.partition, origin.position}, push.row});
    if (record.key) {
        const QString before
            = std::exchange(sends.partitionOfKey[qHashMulti(0, *record.key, record.partition)], origin.partition);
        sends.mergesPartitions |= !before.isEmpty() && before != origin.partition;
    }
}

//! False if some could not be read in time.
QCoro::Task<bool> visitDeadLetters(std::shared_ptr<KafkaConnection> kafka, QString topic, StateFilter states,
                                   QDeadlineTimer limit, std::function<void(const DeadLetter &)> visit)
{
    DlqScan scan([&kafka](const LetterQuery &query, ReadAhead ahead) { return makeReader(kafka, query, ahead, {}); },
                 {.query = {.queue = topic, .range = {.states = states}},
                  .ahead = ReadAhead::Allowed,
                  .budget = {.deadline = limit}});
    co_return (co_await scan.forEach(visit)).reachedLastPage();
}

//! The journal knows only this computer's sends.
QCoro::Task<> KafkaPreview::findRedrivenOrigins()
{
    qsizetype handled = 0;
    QSet<QStringList> redriven;
    const auto listed = co_await m_deadLetterTopics();
    const QDeadlineTimer limit(std::chrono::seconds(30));
    const auto visit = [&](const DeadLetter &letter) {
        const MessageOrigin origin = letter.origin();
        if (letter.handling.state == HandledState::Redriven)
            redriven.insert({origin.queue, origin.partition, origin.position});
        if (m_skipsHandled)
            handled += m_origins.remove(letter.address.queue + u'@' + letter.messageId);
    };
    const auto read
        = [&](const QString &dlq) { return visitDeadLetters(m_kafka, dlq, StateFilter::Handled, limit, visit); };
    constexpr qsizetype topicsAtOnce = 16;
    const auto areRead = co_await inBatches<bool>(listed.value_or(m_sources), read, topicsAtOnce);
    m_found.addIf(!listed || std::ranges::contains(areRead, false), findings::originUnchecked);
    m_found.addCount(findings::handledSince, handled);
    Finding::Rows duplicates;
    for (const auto &[origin, row] : std::as_const(m_origins)) {
        if (redriven.contains(origin))
            duplicates.push_back(row);
    }
    m_found.addRows(findings::originRedriven, std::move(duplicates));
}

QCoro::Task<Findings> KafkaPreview::finish(Pace /*pace*/)
{
    m_found.addRows(findings::headerTypesLost, m_foreign);
    std::erase_if(m_sends, [](const auto &each) { return each.second.records == 0; });
    std::optional<QCoro::Task<Result<std::vector<GroupInfo>>>> listing;
    if (!m_sends.empty())
        listing = m_kafka->groups();
    std::vector<QCoro::Task<>> reads;
    if (!m_origins.isEmpty())
        reads.push_back(findRedrivenOrigins());
    for (auto &[topic, sends] : m_sends)
        co_await checkPartitioner(topic, &sends);
    for (const auto &read : reads)
        co_await read;
    if (listing) {
        const auto groups = co_await *listing;
        for (const GroupInfo &group : groups.value_or(std::vector<GroupInfo>())) {
            for (const QString &topic : std::as_const(m_sources)) {
                if (const auto committed = committedOffsets(group, topic); !committed.isEmpty())
                    m_dlqConsumers.push_back({.name = group.name, .queue = topic, .committed = committed});
            }
        }
        for (auto &[topic, sends] : m_sends) {
            describeTopic(topic, sends);
            if (groups)
                checkStatedSource(topic, sends, *groups);
            if (sends.restored < sends.records)
                co_await describeGroups(topic, &sends, groups);
        }
    }
    const bool isShared = !m_kafka->ledgerTopic.isEmpty();
    const auto isRedrive = [](const auto &each) { return each.second.restored < each.second.records; };
    m_found.addIf(!m_sources.isEmpty() && !isShared, findings::marksLocal);
    m_found.addIf(m_sources.isEmpty() && isShared && std::ranges::any_of(m_sends, isRedrive), findings::notInLedger);
    for (const QString &topic : std::as_const(m_sources))
        m_found.add({findings::recordStays, 0, {topic}});
    co_return std::as_const(m_found);
}

QCoro::Task<> KafkaPreview::checkPartitioner(QString topic, const Sends *sends)
{
    if (sends->byKey == 0)
        co_return;
    KeyPlacement placement;
    if (sends->partitions > 1)
        placement = co_await KeyPlacement::read(m_kafka, topic);
    const QStringList names = partitionerNames();
    const auto follows = [&](Partitioner partitioner) {
        return sends->partitions <= 1 ? true : placement.follows(partitioner, sends->partitions);
    };
    const auto isRight = follows(m_kafka->partitioner);
    QString detail = !isRight ? tr("Not checked: whether its producers do the same.")
        : *isRight            ? QString()
                              : tr("Its producers put keys in other partitions.");
    for (qsizetype other = 0; isRight == false && other < names.size(); ++other) {
        if (follows(Partitioner(other)) == true)
            detail = tr("Its producers use %1.").arg(names.at(other));
    }
    m_found.add(Finding(findings::partitionByKey, sends->byKey, {topic, names.at(qsizetype(m_kafka->partitioner))})
                    .because(detail)
                    .harmsIf(isRight == false));
}

void KafkaPreview::describeTopic(const QString &topic, const Sends &sends)
{
    const TopicConfig config = sends.config.value_or(TopicConfig());
    m_found.addIf(!sends.config, {findings::configUnchecked, 0, {topic}});
    if (isCompacted(config)) {
        m_found.addRows(findings::tombstones, sends.tombstones, {topic});
        m_found.addIf(sends.restored == sends.records, Finding(finding::compacted, 0, {topic}).harmsIf(false));
    }
    if (usesAppendTime(config))
        m_found.addCount(findings::timestampReplaced, sends.keptTimes, {topic});
    else
        m_found.addRows(findings::timestampExpired, sends.expired, {topic});
    m_found.addCount(findings::restores, sends.restored, {topic});
    m_found.addCount(findings::compresses, sends.compressed, {topic});
    m_found.addCount(findings::partitionAny, sends.keyless, {topic});
    m_found.addIf(
        sends.mergesPartitions,
        Finding(finding::orderUnchecked)
            .because(tr("Records with one key come from several partitions, so their order in “%1” is not kept.")
                         .arg(topic)));
}

//! A service that forwards headers passes on those of an upstream failure, and Spring's retry topics keep them.
void KafkaPreview::checkStatedSource(const QString &topic, const Sends &sends, const std::vector<GroupInfo> &groups)
{
    const TopicRoles roles({});
    for (const auto &[dlq, failed] : sends.failedIn) {
        const QStringList named = roles.possibleSources(dlq);
        for (const GroupInfo &group : groups) {
            const auto other = std::ranges::find_if(group.offsets, [&](const GroupOffset &each) {
                return !each.topic.startsWith(topic) && (group.name == failed || named.contains(each.topic));
            });
            if (other == group.offsets.end() || named.contains(topic)
                || std::ranges::contains(group.offsets, topic, &GroupOffset::topic))
                continue;
            return m_found.add({findings::sourceInDoubt, 0, {topic, other->topic}});
        }
    }
}

//! Reads the plan's DLQs and those named after \a topic or \a groups. If that takes too long, the warning stays.
QCoro::Task<> KafkaPreview::findOtherFailures(QString topic, Sends *sends, QStringList groups)
{
    QSet<QString> dlqs;
    for (const auto &[dlq, group] : std::as_const(sends->failedIn))
        dlqs.insert(dlq);
    const QStringList listed = (co_await m_deadLetterTopics()).value_or(QStringList());
    for (const QString &dlq : listed) {
        if (dlq.contains(topic)
            || std::ranges::any_of(groups, [&dlq](const QString &each) { return dlq.contains(each); }))
            dlqs.insert(dlq);
    }
    const QDeadlineTimer limit(std::chrono::seconds(5));
    FailuresByGroup failures = sends->failures;
    const auto visit = [&](const DeadLetter &letter) {
        if (const MessageOrigin origin = letter.origin(); origin.queue == topic)
            failures.addListed(origin, letter.handling.state);
    };
    for (const QString &dlq : std::as_const(dlqs)) {
        if (!co_await visitDeadLetters(m_kafka, dlq, StateFilter::All, limit, visit))
            co_return;
    }
    sends->failures = std::move(failures);
}

//! Those of \a groups that have not failed all \a redriven records, with the number that they get twice.
QMap<QString, qsizetype> duplicatesByGroup(const QStringList &groups, const FailuresByGroup &failures,
                                           qsizetype redriven)
{
    QMap<QString, qsizetype> duplicates;
    for (const QString &name : groups) {
        const auto connect = "connect-"_L1; // a connector's dead letters name it without this prefix
        const qsizetype failed
            = std::max(failures.of(name), name.startsWith(connect) ? failures.of(name.sliced(connect.size())) : 0);
        if (failed < redriven)
            duplicates.insert(name, redriven - failed);
    }
    return duplicates;
}

QCoro::Task<> KafkaPreview::describeGroups(QString topic, Sends *sends, Result<std::vector<GroupInfo>> groups)
{
    QStringList names;
    bool isComplete = groups.has_value();
    for (const GroupInfo &group : groups.value_or(std::vector<GroupInfo>())) {
        isComplete = isComplete && !group.error;
        if (std::ranges::contains(group.offsets, topic, &GroupOffset::topic) && !isConsoleConsumer(group.name))
            names.append(group.name);
    }
    names.sort();
    const qsizetype redriven = sends->records - sends->restored;
    auto duplicates = duplicatesByGroup(names, sends->failures, redriven);
    if (names.size() > 1 && !duplicates.isEmpty() && sends->failures.hasPositions()) {
        co_await findOtherFailures(topic, sends, duplicates.keys());
        duplicates = duplicatesByGroup(names, sends->failures, redriven);
    }
    const bool isHarmful = names.size() > 1 && !duplicates.isEmpty();
    if (!names.isEmpty()) {
        const QString detail = isHarmful
            ? tr("A group that processed the original gets it again: %1.").arg(namelist::ofGroups(duplicates))
            : names.size() == 1 ? tr("The only group is %1.").arg(namelist::quoted(names))
                                : QString();
        m_found.add(Finding(finding::allGroups, redriven, {topic}).because(detail).harmsIf(isHarmful));
    }
    if (!isComplete)
        m_found.add({finding::groupsUnchecked, 0, {topic}});
    else if (names.isEmpty()) // a user who sees no group at all probably may not
        m_found.add(Finding(findings::noConsumers, 0, {topic}).harmsIf(!groups->empty()));
}

} // namespace

std::shared_ptr<ActionPreview> makePreview(std::shared_ptr<KafkaConnection> kafka, TopicLister deadLetterTopics)
{
    return std::make_shared<KafkaPreview>(std::move(kafka), std::move(deadLetterTopics));
}

} // namespace dlo::kafka
