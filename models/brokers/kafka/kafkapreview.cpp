// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/kafka/kafkacopy.h"
#include "brokers/kafka/kafkaletter.h"
#include "brokers/kafka/kafkasender.h"
#include "brokers/kafka/transporterrors.h"
#include "core/offload.h"
#include "brokers/kafka/kafkagroups.h"
#include "brokers/kafka/topicroles.h"
#include "brokers/kafka/kafkareader.h"
#include "brokers/kafka/ledgererrors.h"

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

    QCoro::Task<Result<void>> addPush(PushItem item, std::vector<Header> original) override;
    QCoro::Task<Result<void>> checkAccess(QString queue) override;
    void addRemoval(const QString &queue) override
    {
        if (!m_sources.contains(queue))
            m_sources.append(queue);
    }
    QCoro::Task<std::vector<ActionNote>> notes(Pace pace) override;
    [[nodiscard]] std::vector<ConsumerGroup> dlqConsumers() const override { return m_dlqConsumers; }

private:
    using Level = ActionNote::Level;
    struct Sends
    {
        std::optional<TopicConfig> config = std::nullopt;
        int records = 0;
        int restored = 0;
        int tombstones = 0;
        int byKey = 0;
        int keyless = 0;
        int keptTimes = 0;
        int compressed = 0;
        bool hasOnePartition = false;
        int expired = 0; //!< by their kept timestamp
        QHash<size_t, QString> partitionOfKey = {}; //!< the original one, by the hash of the key
        bool mergesPartitions = false;
        QSet<std::pair<QString, QString>> failedIn = {}; //!< DLQ and group, of records whose stated source it is
    };
    void add(Level level, const char *code, const QString &text)
    {
        m_notes.push_back({level, QString::fromLatin1(code), text});
    }
    void countOrigin(Sends &sends, const PushItem &item, const Record &record);
    QCoro::Task<> findRedrivenOrigins();
    void describeTopic(const QString &topic, const Sends &sends);
    void checkStatedSource(const QString &topic, const Sends &sends, const std::vector<GroupInfo> &groups);
    void describeGroups(const QString &topic, const Result<std::vector<GroupInfo>> &groups);

    std::shared_ptr<KafkaConnection> m_kafka;
    TopicLister m_deadLetterTopics;
    HeaderRules m_rules = kafkaHeaderRules();
    std::map<QString, Sends> m_sends;
    QStringList m_sources;
    //! Topic, partition and offset, by PushItem::redrivenFrom. Only with a shared ledger.
    QMultiHash<QString, QStringList> m_origins;
    bool m_skipsHandled = false; //!< a push does not
    std::vector<ConsumerGroup> m_dlqConsumers;
    int m_looping = 0;
    int m_foreign = 0;
    bool m_aclsChecked = true;
    std::vector<ActionNote> m_notes;
};

QCoro::Task<Result<void>> KafkaPreview::addPush(PushItem item, std::vector<Header> original)
{
    constexpr int loopingRedrives = 3;
    const QString &topic = item.to.queue;
    const auto found = co_await findDestination(m_kafka, item.to);
    if (!found)
        co_return fail(found.error());
    if (found->mayWrite == false)
        co_return fail({.kind = ErrorKind::Forbidden, .code = errors::topicDenied, .serverText = topic});
    m_aclsChecked = m_aclsChecked && found->mayWrite.has_value();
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
    sends.hasOnePartition = found->partitions == 1;
    if (item.origin.partition.isEmpty())
        noteDifference(Trait::Partition, sends.hasOnePartition ? Fate::Kept : Fate::Unknown, FateReason::OriginUnknown);
    else
        noteDifference(Trait::Partition, item.to.partition == item.origin.partition ? Fate::Kept : Fate::Changed,
                       FateReason::OtherPartition);
    const bool keepsTime = record->timestamp && !usesAppendTime(config);
    noteDifference(Trait::EnqueuedAt, keepsTime ? Fate::Kept : Fate::New, FateReason::TimeOfArrival);
    ++sends.records;
    countOrigin(sends, item, *record);
    sends.restored += item.isRestore ? 1 : 0;
    sends.tombstones += record->value ? 0 : 1;
    if (record->partition < 0)
        ++(record->key ? sends.byKey : sends.keyless);
    if (const auto time = record->timestamp) {
        const auto retention = retentionMs(config);
        ++sends.keptTimes;
        sends.expired += retention && now - *time >= *retention ? 1 : 0;
    }
    m_looping += !item.isRestore && redriveCount(original) >= loopingRedrives ? 1 : 0;
    m_foreign += std::ranges::any_of(original, [this](const Header &row) { return !m_rules.type(row.type); }) ? 1 : 0;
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

void KafkaPreview::countOrigin(Sends &sends, const PushItem &item, const Record &record)
{
    const MessageOrigin &origin = item.origin;
    if (item.isRestore)
        return;
    if (origin.queue == item.to.queue)
        sends.failedIn.insert({item.redrivenFrom.section(u'@', 0, 0), origin.group});
    if (!m_kafka->ledgerTopic.isEmpty() && !origin.position.isEmpty())
        m_origins.insert(item.redrivenFrom, {origin.queue, origin.partition, origin.position});
    if (record.key) {
        const QString before
            = std::exchange(sends.partitionOfKey[qHashMulti(0, *record.key, record.partition)], origin.partition);
        sends.mergesPartitions |= !before.isEmpty() && before != origin.partition;
    }
}

//! The journal knows only this computer's sends.
QCoro::Task<> KafkaPreview::findRedrivenOrigins()
{
    qsizetype handled = 0;
    QSet<QStringList> redriven;
    const auto listed = co_await m_deadLetterTopics();
    bool isComplete = listed.has_value();
    const QDeadlineTimer limit(std::chrono::seconds(30));
    for (const QString &dlq : listed.value_or(m_sources)) {
        const LetterQuery query{.queue = dlq, .range = {.states = StateFilter::Handled}};
        for (const auto reader = makeReader(m_kafka, query, ReadAhead::Allowed, {}); !reader->atEnd();) {
            const auto page = co_await reader->next();
            if (!page || limit.hasExpired()) {
                isComplete = false;
                break;
            }
            for (const DeadLetter &letter : page->letters) {
                const MessageOrigin origin = letter.origin();
                if (letter.handling.state == HandledState::Redriven)
                    redriven.insert({origin.queue, origin.partition, origin.position});
                if (m_skipsHandled)
                    handled += m_origins.remove(dlq + u'@' + letter.messageId);
            }
        }
    }
    if (!isComplete)
        add(Level::Warning, "origin-unchecked",
            tr("Not checked: whether a colleague has redriven these messages for another consumer group."));
    if (handled > 0)
        add(Level::Warning, "handled-since",
            tr("Skips %Ln message(s) handled since the list was read.", nullptr, int(handled)));
    if (const auto found = int(redriven.intersect({m_origins.cbegin(), m_origins.cend()}).size()); found > 0)
        add(Level::Warning, "origin-redriven",
            tr("The shared ledger shows an earlier redrive of %Ln message(s) from another dead letter. Consumers get a "
               "duplicate.",
               nullptr, found));
}

QCoro::Task<std::vector<ActionNote>> KafkaPreview::notes(Pace /*pace*/)
{
    m_notes.clear();
    if (m_looping > 0)
        add(Level::Confirm, "redrive-loop",
            tr("%Ln message(s) already failed after three or more redrives.", nullptr, m_looping));
    if (m_foreign > 0)
        add(Level::Warning, "header-types-lost",
            tr("Kafka headers have no types. The typed headers and properties of %Ln message(s) become plain headers.",
               nullptr, m_foreign));
    if (!m_origins.isEmpty())
        co_await findRedrivenOrigins();
    std::erase_if(m_sends, [](const auto &each) { return each.second.records == 0; });
    if (!m_sends.empty()) {
        const auto groups = co_await m_kafka->transport->groups();
        for (const GroupInfo &group : groups.value_or(std::vector<GroupInfo>())) {
            for (const QString &topic : std::as_const(m_sources)) {
                if (const auto committed = committedOffsets(group, topic); !committed.isEmpty())
                    m_dlqConsumers.push_back({.name = group.name, .queue = topic, .committed = committed});
            }
        }
        for (const auto &[topic, sends] : m_sends) {
            describeTopic(topic, sends);
            if (groups)
                checkStatedSource(topic, sends, *groups);
            if (sends.restored < sends.records)
                describeGroups(topic, groups);
        }
        add(Level::Info, "adds-headers",
            tr("Sets the headers x-dlo-redrive-id, x-dlo-redrives, x-dlo-redriven-from and x-dlo-redriven-at."));
        if (!m_aclsChecked)
            add(Level::Info, "permission-unchecked",
                tr("Not checked: the ACLs of the destination. Sending needs Write, and resolving an unknown outcome "
                   "needs "
                   "Read."));
    }
    if (!m_sources.isEmpty() && m_kafka->ledgerTopic.isEmpty())
        add(Level::Warning, "marks-local",
            tr("Handled marks are on this computer only. Set a ledger topic to share them."));
    const auto isRedrive = [](const auto &each) { return each.second.restored < each.second.records; };
    if (m_sources.isEmpty() && !m_kafka->ledgerTopic.isEmpty() && std::ranges::any_of(m_sends, isRedrive))
        add(Level::Warning, "not-in-ledger",
            tr("The shared ledger does not record this. Discard any open originals, or a colleague may send them "
               "again."));
    for (const QString &topic : std::as_const(m_sources))
        add(Level::Info, "record-stays",
            tr("Kafka cannot delete single records. They stay in “%1” until retention removes them, and other "
               "consumers still see them.")
                .arg(topic));
    std::ranges::stable_sort(m_notes, {}, &ActionNote::level);
    co_return std::vector(m_notes);
}

void KafkaPreview::describeTopic(const QString &topic, const Sends &sends)
{
    const TopicConfig config = sends.config.value_or(TopicConfig());
    if (!sends.config)
        add(Level::Warning, "config-unchecked",
            tr("Not checked: the size limit, retention and compaction of “%1”.").arg(topic));
    if (isCompacted(config))
        add(Level::Warning, "compacted",
            tr("“%1” is compacted. Each copy replaces the latest value of its key, which may be newer.").arg(topic));
    if (isCompacted(config) && sends.tombstones > 0)
        add(Level::Warning, "tombstones",
            tr("%Ln record(s) with a null value will delete the key from “%1”.", nullptr, sends.tombstones).arg(topic));
    if (sends.keptTimes > 0 && usesAppendTime(config))
        add(Level::Warning, "timestamp-replaced",
            tr("“%1” uses LogAppendTime, so the broker replaces kept timestamps.").arg(topic));
    else if (sends.expired > 0)
        add(Level::Warning, "timestamp-expired",
            tr("The kept timestamp of %Ln record(s) is older than the retention of “%1”. The broker may delete the "
               "copy before it is consumed.",
               nullptr, sends.expired)
                .arg(topic));
    if (sends.restored > 0)
        add(Level::Info, "restores",
            tr("Adds %Ln new open record(s) to the dead-letter topic “%1”.", nullptr, sends.restored).arg(topic));
    if (sends.compressed > 0)
        add(Level::Info, "compresses",
            tr("Compresses %Ln record(s) to fit the size limit of “%1”.", nullptr, sends.compressed).arg(topic));
    if (sends.byKey > 0)
        add(sends.hasOnePartition ? Level::Info : Level::Warning, "partition-by-key",
            tr("Partitions %Ln record(s) in “%1” by key, with %2. If its producers use another partitioner, set it in "
               "the connection's options.",
               nullptr, sends.byKey)
                .arg(topic, partitionerNames().at(qsizetype(m_kafka->partitioner))));
    if (sends.mergesPartitions)
        add(Level::Warning, "order-unchecked",
            tr("Records with one key come from several partitions, so their order in “%1” is not kept.").arg(topic));
    if (sends.keyless > 0)
        add(Level::Info, "partition-any",
            tr("Sends %Ln record(s) without a key to any partition of “%1”.", nullptr, sends.keyless).arg(topic));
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
            return add(Level::Warning, "source-in-doubt",
                       tr("The headers name “%1” as the source, but the records may have failed in “%2”. Check the "
                          "destination.")
                           .arg(topic, other->topic));
        }
    }
}

void KafkaPreview::describeGroups(const QString &topic, const Result<std::vector<GroupInfo>> &groups)
{
    constexpr qsizetype mostNames = 5;
    QStringList names;
    bool isComplete = groups.has_value();
    if (groups) {
        for (const GroupInfo &group : *groups) {
            isComplete = isComplete && !group.error;
            if (std::ranges::contains(group.offsets, topic, &GroupOffset::topic))
                names.append(group.name);
        }
    }
    names.sort();
    if (names.size() > mostNames)
        names = names.first(mostNames) << u"…"_s;
    if (!names.isEmpty())
        add(names.size() > 1 ? Level::Warning : Level::Info, "all-groups",
            tr("Every consumer group of “%1” gets the copy, even if it processed the original: %2.")
                .arg(topic, names.join(u", "_s)));
    if (!isComplete)
        add(Level::Warning, "groups-unchecked",
            tr("Not checked: which consumer groups read “%1”. Each of them gets the copy.").arg(topic));
    else if (names.isEmpty())
        add(Level::Warning, "no-consumers", tr("No consumer group that this user can see reads “%1”.").arg(topic));
}

} // namespace

std::shared_ptr<ActionPreview> makePreview(std::shared_ptr<KafkaConnection> kafka, TopicLister deadLetterTopics)
{
    return std::make_shared<KafkaPreview>(std::move(kafka), std::move(deadLetterTopics));
}

} // namespace dlo::kafka
