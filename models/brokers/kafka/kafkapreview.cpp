// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/kafka/failedgroups.h"
#include "brokers/failures/writerencoding.h"
#include "brokers/kafka/inbatches.h"
#include "brokers/kafka/kafkacopy.h"
#include "brokers/kafka/kafkaletter.h"
#include "brokers/kafka/kafkasender.h"
#include "brokers/kafka/transporterrors.h"
#include "base/core/job.h"
#include "brokers/kafka/kafkagroups.h"
#include "brokers/kafka/topicroles.h"
#include "brokers/kafka/kafkareader.h"
#include "brokers/kafka/ledgererrors.h"
#include "brokers/findingtypes.h"
#include "brokers/kafka/kafkafindings.h"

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
        TopicInfo topic = {};
        TopicConfig config = {};
        int records = 0;
        int restored = 0;
        int keyless = 0;
        int keptTimes = 0;
        int compressed = 0;
        Finding::Rows byKey = {};
        Finding::Rows expired = {}; //!< by their kept timestamp
        QHash<size_t, QString> partitionOfKey = {}; //!< the original one, by the hash of the key
        bool mergesPartitions = false;
        bool namesConnector = false; //!< in place of a group
        FailuresByGroup failures = {}; //!< of the records that go back to their topic
        QMap<QString, Finding::Rows> diverted = {}; //!< the others, by their source
        //! The records whose stated source it is, by DLQ and group.
        QMap<std::pair<QString, QString>, Finding::Rows> failedIn = {};
    };
    void countOrigin(Sends &sends, const PreviewedPush &push, const Record &record);
    QCoro::Task<> findRedrivenOrigins();
    QCoro::Task<> checkPartitioner(QString topic, const Sends *sends);
    void describeTopic(const QString &topic, const Sends &sends);
    void checkStatedSource(const QString &topic, const Sends &sends, const std::vector<GroupInfo> &groups);
    void describeUnreadTopic(const QString &topic, const Sends &sends, const std::vector<GroupInfo> &groups);
    QCoro::Task<> findOtherFailures(QString topic, Sends *sends, QStringList groups);
    QCoro::Task<> findDuplicates(QString topic, Sends *sends, QStringList groups);
    QCoro::Task<> describeGroups(QString topic, Sends *sends, Result<std::vector<GroupInfo>> groups);

    std::shared_ptr<KafkaConnection> m_kafka;
    TopicLister m_deadLetterTopics;
    HeaderRules m_rules = kafkaHeaderRules();
    TopicRoles m_roles = TopicRoles({});
    std::map<QString, Sends> m_sends;
    QStringList m_sources;
    //! Topic, partition and offset with the row, by PushItem::redrivenFrom. Only with a shared ledger.
    QMultiHash<QString, std::pair<QStringList, quint32>> m_origins;
    bool m_skipsHandled = false; //!< a push does not
    std::vector<ConsumerGroup> m_dlqConsumers;
    Finding::Rows m_foreign;
    Finding::Rows m_mayBeEncoded;
    Findings m_found;
};

bool mayStillBeEncoded(const PreviewedPush &push, const Record &copy)
{
    const Header *missing = findRecordRow(push.original, failures::sourceMissingRow);
    const QByteArray parts = missing ? missing->value.value_or(QByteArray()) : QByteArray();
    const Header *key = findRecordRow(push.original, recordKeyRow);
    return (parts.contains("value") && failures::mayBeWriterEncoded(push.item.payload))
        || (parts.contains("key") && key && key->value == copy.key);
}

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
        m_sends[topic] = {.topic = *found, .config = config.value_or(TopicConfig())};
    }
    Sends &sends = m_sends[topic];
    const TopicConfig &config = sends.config;
    const EpochMs now = QDateTime::currentMSecsSinceEpoch();
    const auto record = redriveCopy(item, now);
    if (!record)
        co_return fail(record.error());
    const bool isCompressed = needsCompression(*record, config);
    const auto check = [&](const QByteArray &) { return checkCopy(*record, topic, config); };
    QThreadPool *pool = isCompressed ? QThreadPool::globalInstance() : nullptr;
    if (auto accepted = co_await onWorker(pool, check, QByteArray()); !accepted)
        co_return accepted;
    sends.compressed += isCompressed ? 1 : 0;
    if (item.origin.partition.isEmpty())
        noteDifference(Trait::Partition, found->partitions == 1 ? Fate::Kept : Fate::Unknown,
                       FateReason::OriginUnknown);
    else
        noteDifference(Trait::Partition, item.to.partition == item.origin.partition ? Fate::Kept : Fate::Changed,
                       FateReason::OtherPartition);
    const bool isExpired = hasExpiredTimestamp(*record, config, now);
    const bool keepsTime = record->timestamp && !usesAppendTime(config) && !isExpired;
    noteDifference(Trait::EnqueuedAt, keepsTime ? Fate::Kept : Fate::New, FateReason::TimeOfArrival);
    ++sends.records;
    countOrigin(sends, push, *record);
    sends.restored += item.isRestore ? 1 : 0;
    if (record->partition < 0 && record->key)
        sends.byKey.push_back(push.row);
    sends.keyless += record->partition < 0 && !record->key ? 1 : 0;
    sends.keptTimes += record->timestamp ? 1 : 0;
    if (isExpired)
        sends.expired.push_back(push.row);
    if (std::ranges::any_of(push.original, [this](const Header &row) { return !m_rules.type(row.type); }))
        m_foreign.push_back(push.row);
    if (!item.isRestore && mayStillBeEncoded(push, *record))
        m_mayBeEncoded.push_back(push.row);
    co_return Result<void>();
}

QCoro::Task<Result<void>> KafkaPreview::checkAccess(QString /*queue*/)
{
    m_skipsHandled = true;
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
    const QString dlq = item.redrivenFrom.section(u'@', 0, 0);
    if (origin.queue == item.to.queue) {
        sends.failedIn[{dlq, origin.group}].push_back(push.row);
        sends.failures.addPlanned(push.row, origin);
        sends.namesConnector
            |= std::ranges::contains(push.original, u"__connect.errors.connector.name"_s, &Header::name);
    } else if (origin.queue.isEmpty() || m_roles.possibleSources(dlq).contains(item.to.queue)) {
        sends.failures.addPlanned(push.row, {}); // it may have been there, but nothing tells who failed it
    } else {
        sends.diverted[origin.queue].push_back(push.row);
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
    m_found.addRows(findings::mayBeEncoded, m_mayBeEncoded);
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
    m_found.addIf(m_sources.isEmpty() && isShared && std::ranges::any_of(m_sends, isRedrive), findings::notInLedger);
    co_return std::as_const(m_found);
}

QCoro::Task<> KafkaPreview::checkPartitioner(QString topic, const Sends *sends)
{
    if (sends->byKey.empty())
        co_return;
    const auto read = co_await m_kafka->keyPlacement(sends->topic, Freshness::Cached);
    const KeyPlacement::Fit fit = read.value_or(KeyPlacement::Fit{m_kafka->partitioner});
    const bool isWrong = fit.matchesProducers == false && sends->restored < sends->records;
    const QString detail = isWrong ? tr("Its producers put keys in other partitions.")
        : !fit.matchesProducers    ? tr("Not checked: whether its producers do the same.")
                                   : QString();
    const QString name = partitionerNames().at(qsizetype(fit.partitioner));
    m_found.add(Finding::about(findings::partitionByKey, sends->byKey, {topic, name}).because(detail).harmsIf(isWrong));
}

void KafkaPreview::describeTopic(const QString &topic, const Sends &sends)
{
    if (isCompacted(sends.config) && sends.restored == sends.records)
        m_found.add(Finding(finding::compacted, 0, {topic}).harmsIf(false));
    if (usesAppendTime(sends.config))
        m_found.addCount(findings::timestampReplaced, sends.keptTimes, {topic});
    m_found.addRows(findings::timestampExpired, sends.expired, {topic});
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
    QMap<QString, Finding::Rows> inDoubt; // by the other topic
    for (const auto &[failedIn, rows] : sends.failedIn.asKeyValueRange()) {
        const auto &[dlq, failed] = failedIn;
        const QStringList named = m_roles.possibleSources(dlq);
        for (const GroupInfo &group : groups) {
            const auto other = std::ranges::find_if(group.offsets, [&](const GroupOffset &each) {
                return !each.topic.startsWith(topic) && (group.name == failed || named.contains(each.topic));
            });
            if (other == group.offsets.end() || named.contains(topic) || isConsoleConsumer(group.name)
                || readsTopic(group, topic))
                continue;
            std::ranges::copy(rows, std::back_inserter(inDoubt[other->topic]));
            break;
        }
    }
    for (const auto &[other, rows] : inDoubt.asKeyValueRange())
        m_found.addRows(findings::sourceInDoubt, rows, {topic, other});
}

//! Reads the plan's DLQs and those named after \a topic or \a groups. If that takes too long, the finding stays.
QCoro::Task<> KafkaPreview::findOtherFailures(QString topic, Sends *sends, QStringList groups)
{
    QSet<QString> dlqs;
    for (const auto &[failedIn, rows] : sends->failedIn.asKeyValueRange())
        dlqs.insert(failedIn.first);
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

QStringList groupsOfTopic(const QString &topic, const std::vector<GroupInfo> &groups)
{
    QStringList names;
    for (const GroupInfo &group : groups) {
        if (readsTopic(group, topic) && !isConsoleConsumer(group.name))
            names.append(group.name);
    }
    names.sort();
    return names;
}

QCoro::Task<> KafkaPreview::findDuplicates(QString topic, Sends *sends, QStringList groups)
{
    groups.removeIf([sends](const QString &group) { return sends->failures.notFailedBy(group).empty(); });
    if (!groups.isEmpty() && sends->failures.hasPositions())
        co_await findOtherFailures(topic, sends, groups);
    std::map<Finding::Rows, QStringList> duplicates; // so that an answer about one group releases its records
    for (const QString &group : std::as_const(groups))
        duplicates[sends->failures.notFailedBy(group)] += group;
    duplicates.erase(Finding::Rows());
    for (const auto &[rows, names] : duplicates) {
        const QString detail = tr("%Ln record(s) may be processed twice by %1.", nullptr, int(rows.size()));
        m_found.add(Finding::about(finding::allGroups, rows, {topic})
                        .because(detail.arg(namelist::quoted(names)))
                        .concerning(topic, names));
    }
}

//! Share groups, consumers without a group and groups that ACLs hide are invisible. So this is a harm only for
//! records that leave a topic whose consumers can be seen.
void KafkaPreview::describeUnreadTopic(const QString &topic, const Sends &sends, const std::vector<GroupInfo> &groups)
{
    Finding::Rows stranded;
    for (const auto &[source, rows] : sends.diverted.asKeyValueRange()) {
        if (!groupsOfTopic(source, groups).isEmpty())
            std::ranges::copy(rows, std::back_inserter(stranded));
    }
    m_found.add(Finding::about(findings::noConsumers, stranded, {topic}).harmsIf(!stranded.empty()));
}

QCoro::Task<> KafkaPreview::describeGroups(QString topic, Sends *sends, Result<std::vector<GroupInfo>> groups)
{
    const QStringList names = groups ? groupsOfTopic(topic, *groups) : QStringList();
    if (names.size() == 1)
        sends->failures.attributeTo(names.front());
    // A connector can override the name of its group.
    if (names.size() != 1 || !sends->namesConnector || names.front().startsWith(u"connect-"))
        co_await findDuplicates(topic, sends, names);
    if (!groups && isTransient(groups.error()))
        m_found.addRows(finding::checkFailed, sends->failures.rows(), {topic});
    if (!groups || std::ranges::any_of(*groups, [](const GroupInfo &group) { return group.error.has_value(); }))
        m_found.add({finding::groupsUnchecked, 0, {topic}});
    else if (names.isEmpty())
        describeUnreadTopic(topic, *sends, *groups);
}

} // namespace

std::shared_ptr<ActionPreview> makePreview(std::shared_ptr<KafkaConnection> kafka, TopicLister deadLetterTopics)
{
    return std::make_shared<KafkaPreview>(std::move(kafka), std::move(deadLetterTopics));
}

} // namespace dlo::kafka
