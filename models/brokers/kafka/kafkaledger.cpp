// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/kafka/kafkaledger.h"

#include "brokers/kafka/ledgererrors.h"
#include "brokers/kafka/ledgertopic.h"
#include "brokers/kafka/markaudit.h"
#include "brokers/kafka/markseries.h"
#include "brokers/kafka/sharedread.h"
#include "base/core/job.h"
#include "base/platform/user.h"

#include <QDateTime>

#include <array>
#include <limits>
#include <map>
#include <ranges>

namespace dlo::kafka {

namespace {

LogMark logMarkOf(const QString &key, const RecordRef &record, Handling handling = {})
{
    return {.log = key,
            .partition = record.partition,
            .offset = record.offset,
            .handling = std::move(handling),
            .stamp = record.stamp};
}

//! Until \a list has \a limit entries.
void appendMarks(std::vector<LogMark> &list, const QString &key, const TopicMarks &marks, qsizetype limit)
{
    for (const int partition : marks.partitions()) {
        const OffsetRange all{partition, 0, std::numeric_limits<qint64>::max()};
        for (const qint64 offset : marks.offsets(all, limit - std::ssize(list)))
            list.push_back(logMarkOf(key, {{}, partition, offset, marks.stamp(partition, offset)},
                                     marks.handling(partition, offset)));
    }
}

//! Adds the others to the first of \a parts, which must exist.
TopicMarks unitedMarks(const std::vector<TopicMarks> &parts)
{
    std::vector<LogMark> added;
    for (const TopicMarks &part : parts | std::views::drop(1))
        appendMarks(added, {}, part, std::numeric_limits<qsizetype>::max());
    TopicMarks all = parts.front();
    for (const LogMark &mark : added)
        all.set(mark.partition, mark.offset, mark.handling, mark.stamp);
    return all;
}

using MarkKey = std::tuple<QString, int, qint64>; //!< topic name or key, partition and offset

//! In \a history, \a ours follows another mark. Of two that cannot be told apart, ours is taken to be the later.
bool followsAnotherMark(const std::vector<Handling> &history, const Handling &ours)
{
    for (std::size_t at = history.size(); at-- > 1;) {
        if (history[at].state == ours.state && history[at].who == ours.who && history[at].at == ours.at)
            return !history[at - 1].isOpen();
    }
    return false;
}

/*! Keeps all marks of the cluster in memory and follows the changes to them. Writes reach that copy only through
    catchUp(), so it always has the order of the journal and of the shared topic. The key of a topic's marks is its ID,
    or without one the name of a MarkSeries. */
class ClusterLedger final : public Ledger, private LedgerTopic::Sink
{
public:
    ClusterLedger(std::shared_ptr<Transport> transport, std::shared_ptr<LogWitness> witness,
                  std::shared_ptr<HandledMarks> journal, QString sharedTopic, std::chrono::milliseconds maxAge)
        : m_transport(std::move(transport))
        , m_witness(std::move(witness))
        , m_journal(std::move(journal))
        , m_sharedName(std::move(sharedTopic))
        , m_maxAge(maxAge)
    { }

    QCoro::Task<Result<TopicMarks>> marks(TopicRef topic, std::vector<OffsetRange> log) override;
    QCoro::Task<Result<Handling>> markOf(RecordRef record) override;
    QCoro::Task<Result<bool>> isOpen(RecordRef record) override;
    QCoro::Task<Result<bool>> mark(RecordRef record, Handling handling) override;
    QCoro::Task<Result<bool>> reopen(RecordRef record, LetterKey key) override;
    void close() override { m_isClosed = true; }

private:
    //! The marks of one topic in the journal, or in the shared topic.
    struct Store
    {
        TopicMarks marks;
        MarkAudit audit;
        TopicMarks lost; //!< taken out of marks, but still stored
    };
    struct Marks
    {
        Store local; //!< with a shared ledger: only those not copied to it yet
        Store shared;
        TopicMarks merged; //!< only with a shared ledger
    };
    //! What the cluster last said about a topic name.
    struct Log
    {
        QString id;
        std::vector<OffsetRange> ranges; //!< empty: there is no such topic
        MarkSeries series; //!< only without an ID
        QDeadlineTimer validUntil;
        quint64 tombstones = 0; //!< m_tombstones when it was requested
        SharedRead refresh;
        SharedRead check;
        std::vector<std::pair<int, qint64>> toCheck; //!< partitions and offsets for the next check

        [[nodiscard]] bool has(const RecordRef &record) const
        {
            return id == record.topic.id && std::ranges::any_of(ranges, [&](const OffsetRange &range) {
                       return range.partition == record.partition && range.begin <= record.offset
                           && record.offset < range.end;
                   });
        }
    };

    QCoro::Task<Result<void>> catchUp();
    QCoro::Task<Result<void>> readChanges();
    void applyLocal(const LogMark &mark);
    void applyShared(const LogMark &mark) override;
    void forgetShared() override;
    void set(Marks &topic, Store Marks::*store, const LogMark &mark) const;
    [[nodiscard]] TopicMarks current(const Marks &topic) const { return m_shared ? topic.merged : topic.local.marks; }

    [[nodiscard]] QStringList possibleKeys(const TopicRef &topic) const;
    [[nodiscard]] QStringList ownKeys(const TopicRef &topic) const;
    [[nodiscard]] QStringList keysWithMark(const RecordRef &record) const;
    [[nodiscard]] QStringList withoutForeign(const TopicRef &topic, QStringList keys) const;
    [[nodiscard]] QString keyForNewMark(const RecordRef &record);

    QCoro::Task<Result<TopicMarks>> withoutLostMarks(TopicRef topic, std::vector<OffsetRange> log);
    QCoro::Task<Result<TopicMarks>> audit(TopicRef topic, std::vector<OffsetRange> log, QString key, Marks snapshot);
    QCoro::Task<Result<void>> removeLostMarks(QString key, Store Marks::*store);
    QCoro::Task<Result<void>> checkRecords(TopicRef topic);

    QCoro::Task<Result<bool>> exists(RecordRef record);
    QCoro::Task<Result<bool>> findRecord(RecordRef record);
    QCoro::Task<Result<void>> refreshLog(const QString &topic);
    QCoro::Task<Result<void>> readLog(QString topic);
    QCoro::Task<> pruneLocal(TopicRef topic, QString key);
    [[nodiscard]] std::vector<LogMark> takeExpiredShared(const TopicRef &topic, const QString &key);

    QCoro::Task<Result<void>> prepare();
    QCoro::Task<Result<void>> shareLocalMarks();
    [[nodiscard]] std::vector<LogMark> unsharedMarks(qsizetype limit) const;
    QCoro::Task<Result<bool>> markLocal(RecordRef record, Handling handling);
    QCoro::Task<Result<bool>> markShared(RecordRef record, Handling handling);

    std::shared_ptr<Transport> m_transport;
    std::shared_ptr<LogWitness> m_witness;
    std::shared_ptr<HandledMarks> m_journal;
    QString m_sharedName;
    std::chrono::milliseconds m_maxAge;
    const QString m_user = platform::userName();
    bool m_isClosed = false;

    std::shared_ptr<LogMarks> m_local; //!< null until the cluster ID is known
    std::unique_ptr<LedgerTopic> m_shared; //!< the same, and without a shared ledger
    qint64 m_cursor = 0;
    quint64 m_tombstones = 0;
    QMap<QString, Marks> m_marks; //!< by key
    std::map<QString, Log> m_logs; //!< by topic name; never erased, so references stay valid
    std::map<MarkKey, std::shared_ptr<Turns>> m_marking;
    std::map<MarkKey, std::vector<Handling>> m_histories; //!< what the shared topic got for a record while we mark it
    SharedRead m_catchUp;
    SharedRead m_sharing;
};

QCoro::Task<Result<void>> ClusterLedger::catchUp()
{
    return m_catchUp.run([this] { return readChanges(); });
}

QCoro::Task<Result<void>> ClusterLedger::readChanges()
{
    if (m_isClosed)
        co_return fail(closedError());
    if (!m_local) {
        const auto cluster = co_await m_transport->cluster();
        if (!cluster)
            co_return fail(cluster.error());
        m_local = m_journal ? m_journal->logMarks(cluster->clusterId) : nullptr;
        if (!m_local)
            co_return fail({.kind = ErrorKind::Rejected, .code = ledgererror::noJournal});
        if (!m_sharedName.isEmpty())
            m_shared
                = std::make_unique<LedgerTopic>(m_transport, m_witness, m_sharedName, cluster->clusterId, m_maxAge);
    }
    // Local first: a mark is noted as shared only after the shared topic has it, so it is in one of the two reads.
    for (bool hasMore = true; hasMore;) {
        const auto changes = co_await m_local->changes(m_cursor);
        if (!changes)
            co_return fail(changes.error());
        if (m_isClosed)
            co_return fail(closedError());
        for (const LogMark &change : changes->marks)
            applyLocal(change);
        m_cursor = changes->cursor;
        hasMore = changes->hasMore;
    }
    if (m_shared)
        co_return co_await m_shared->read(this);
    co_return Result<void>();
}

void ClusterLedger::applyLocal(const LogMark &mark)
{
    set(m_marks[mark.log], &Marks::local,
        m_shared && mark.isShared ? LogMark{.partition = mark.partition, .offset = mark.offset} : mark);
}

void ClusterLedger::applyShared(const LogMark &mark)
{
    m_tombstones += mark.handling.isOpen() ? 1 : 0;
    if (const auto history = m_histories.find({mark.log, mark.partition, mark.offset}); history != m_histories.end())
        history->second.push_back(mark.handling);
    set(m_marks[mark.log], &Marks::shared, mark);
}

void ClusterLedger::set(Marks &topic, Store Marks::*store, const LogMark &mark) const
{
    const int partition = mark.partition;
    const qint64 offset = mark.offset;
    (topic.*store).marks.set(partition, offset, mark.handling, mark.stamp);
    (topic.*store).lost.set(partition, offset, {});
    if (!m_shared)
        return;
    const TopicMarks &valid = topic.shared.marks.contains(partition, offset) ? topic.shared.marks : topic.local.marks;
    const bool isThatMark = &valid == &(topic.*store).marks;
    topic.merged.set(partition, offset, isThatMark ? mark.handling : valid.handling(partition, offset),
                     valid.stamp(partition, offset));
}

void ClusterLedger::forgetShared()
{
    for (Marks &topic : m_marks) {
        topic.shared = {};
        topic.merged = topic.local.marks;
    }
    for (auto &[key, history] : m_histories)
        history.clear();
}

QStringList ClusterLedger::possibleKeys(const TopicRef &topic) const
{
    if (!topic.id.isEmpty())
        return {topic.id};
    const QString prefix = MarkSeries::prefixOf(topic.name);
    QStringList keys;
    for (auto each = m_marks.lowerBound(prefix); each != m_marks.end() && each.key().startsWith(prefix); ++each)
        keys.append(each.key());
    return keys;
}

QStringList ClusterLedger::ownKeys(const TopicRef &topic) const
{
    if (!topic.id.isEmpty())
        return {topic.id};
    const auto log = m_logs.find(topic.name);
    return log == m_logs.end() ? QStringList() : log->second.series.own();
}

//! Complete only straight after catchUp(), with no suspension in between.
QStringList ClusterLedger::keysWithMark(const RecordRef &record) const
{
    QStringList keys = possibleKeys(record.topic);
    keys.removeIf([&](const QString &key) {
        const TopicMarks marks = current(m_marks.value(key));
        return !marks.contains(record.partition, record.offset)
            || !mayBeSameRecord(marks.stamp(record.partition, record.offset), record.stamp);
    });
    return keys;
}

//! In doubt a mark counts, so that its record is not sent twice.
QStringList ClusterLedger::withoutForeign(const TopicRef &topic, QStringList keys) const
{
    if (const auto log = m_logs.find(topic.name); log != m_logs.end())
        keys.removeIf([&log](const QString &key) { return log->second.series.isForeign(key); });
    return keys;
}

QString ClusterLedger::keyForNewMark(const RecordRef &record)
{
    if (!record.topic.id.isEmpty())
        return record.topic.id;
    return m_logs[record.topic.name].series.choose(*m_witness, record, possibleKeys(record.topic));
}

//! The marks as they are at the call.
QCoro::Task<Result<TopicMarks>> ClusterLedger::withoutLostMarks(TopicRef topic, std::vector<OffsetRange> log)
{
    if (!topic.id.isEmpty())
        co_return co_await audit(topic, log, topic.id, m_marks.value(topic.id));
    QMap<QString, Marks> snapshots;
    QMap<QString, TopicMarks> series;
    for (const QString &key : possibleKeys(topic))
        series.insert(key, current(*snapshots.insert(key, m_marks.value(key))));
    const auto own = co_await m_logs[topic.name].series.identify(m_witness, topic, log, std::move(series));
    if (!own)
        co_return fail(own.error());
    std::vector<TopicMarks> parts;
    for (const QString &key : *own) {
        auto part = co_await audit(topic, log, key, snapshots.value(key));
        if (!part)
            co_return part;
        parts.push_back(*std::move(part));
    }
    if (parts.size() > 1)
        co_return co_await onWorker(unitedMarks, std::move(parts));
    co_return parts.empty() ? TopicMarks() : parts.front();
}

//! \a snapshot without the marks of lost records, which are set aside for removeLostMarks().
QCoro::Task<Result<TopicMarks>> ClusterLedger::audit(TopicRef topic, std::vector<OffsetRange> log, QString key,
                                                     Marks snapshot)
{
    for (const auto store : std::array{&Marks::local, &Marks::shared}) {
        Store &audited = snapshot.*store;
        const auto lost = co_await audited.audit.lostMarks(m_transport.get(), m_witness, topic, log, audited.marks);
        if (!lost)
            co_return fail(lost.error());
        if (!ownKeys(topic).contains(key)) // the records were those of another topic
            co_return TopicMarks();
        Marks &latest = m_marks[key];
        (latest.*store).audit = audited.audit;
        for (const LogMark &mark : *lost) {
            const LogMark open{.partition = mark.partition, .offset = mark.offset};
            set(snapshot, store, open);
            if ((latest.*store).marks.handling(mark.partition, mark.offset) == mark.handling) {
                set(latest, store, open);
                (latest.*store).lost.set(mark.partition, mark.offset, mark.handling);
            }
        }
    }
    co_return current(snapshot);
}

//! From where they are stored.
QCoro::Task<Result<void>> ClusterLedger::removeLostMarks(QString key, Store Marks::*store)
{
    constexpr qsizetype atOnce = 2000;
    while (!(m_marks[key].*store).lost.isEmpty()) {
        // A colleague may have marked the new records meanwhile.
        if (auto caughtUp = co_await catchUp(); !caughtUp)
            co_return caughtUp;
        std::vector<LogMark> batch;
        appendMarks(batch, key, (m_marks[key].*store).lost, atOnce);
        Result<void> removed;
        if (store == &Marks::local) {
            removed = co_await m_local->withdraw(batch);
        } else {
            for (LogMark &mark : batch)
                mark.handling = {};
            removed = co_await m_shared->write(batch);
        }
        if (!removed)
            co_return removed;
        for (const LogMark &mark : batch)
            (m_marks[key].*store).lost.set(mark.partition, mark.offset, {});
    }
    co_return Result<void>();
}

//! Comes before every new mark, as MarkAudit needs it.
QCoro::Task<Result<void>> ClusterLedger::checkRecords(TopicRef topic)
{
    Log &log = m_logs[topic.name];
    const auto ranges = log.ranges;
    if (auto found = co_await m_witness->lookUp(topic, ranges, std::exchange(log.toCheck, {})); !found)
        co_return found;
    if (const auto audited = co_await withoutLostMarks(topic, ranges); !audited)
        co_return fail(audited.error());
    const QStringList keys = ownKeys(topic);
    for (const QString &key : keys) {
        for (const auto store : std::array{&Marks::local, &Marks::shared}) {
            if (auto removed = co_await removeLostMarks(key, store); !removed) {
                removed.error().mayHaveHappened = false; // not to the record that the caller asks about
                co_return removed;
            }
        }
    }
    co_return Result<void>();
}

QCoro::Task<Result<bool>> ClusterLedger::exists(RecordRef record)
{
    auto found = co_await findRecord(record);
    if (found || !record.topic.id.isEmpty()
        || (found.error().kind != ErrorKind::Conflict && found.error().kind != ErrorKind::NotFound))
        co_return found;
    m_logs[record.topic.name].validUntil = {}; // the cached offsets may be those of a deleted topic
    co_return co_await findRecord(record);
}

QCoro::Task<Result<bool>> ClusterLedger::findRecord(RecordRef record)
{
    Log &log = m_logs[record.topic.name];
    // A tombstone may be a colleague's pruning, which makes an expired record look open.
    if (!log.has(record) || log.validUntil.hasExpired() || log.tombstones != m_tombstones) {
        if (const auto refreshed = co_await refreshLog(record.topic.name); !refreshed)
            co_return fail(refreshed.error());
    }
    if (!log.has(record))
        co_return false;
    log.toCheck.emplace_back(record.partition, record.offset);
    const auto checked = co_await log.check.run([this, topic = record.topic] { return checkRecords(topic); });
    if (!checked)
        co_return fail(checked.error());
    const auto stamp = m_witness->known(record.topic, record.partition, record.offset);
    co_return !stamp || (*stamp != 0 && mayBeSameRecord(*stamp, record.stamp));
}

QCoro::Task<Result<void>> ClusterLedger::refreshLog(const QString &topic)
{
    return m_logs[topic].refresh.run([this, topic] { return readLog(topic); });
}

//! The ID comes first, so the offsets are never those of an older topic, and pruning by them is safe.
QCoro::Task<Result<void>> ClusterLedger::readLog(QString topic)
{
    Log &log = m_logs[topic];
    const QDeadlineTimer validUntil(m_maxAge);
    const quint64 tombstones = m_tombstones;
    const auto described = co_await m_transport->describe(QStringList(topic));
    if (!described)
        co_return fail(described.error());
    const TopicInfo &info = described->front();
    Result<std::vector<OffsetRange>> ranges;
    if (info.error)
        ranges = fail(*info.error);
    else
        ranges = co_await m_transport->offsets(topic);
    if (!ranges && ranges.error().kind != ErrorKind::NotFound)
        co_return fail(ranges.error());
    log.id = ranges ? info.topic.id : QString();
    log.ranges = ranges.value_or(std::vector<OffsetRange>());
    log.validUntil = validUntil;
    log.tombstones = tombstones;
    co_return Result<void>();
}

//! A failure costs only space, and the next poll tries again.
QCoro::Task<> ClusterLedger::pruneLocal(TopicRef topic, QString key)
{
    constexpr qsizetype atOnce = 10'000; // other writes to the journal wait meanwhile
    const Log &log = m_logs[topic.name];
    const auto refreshed = co_await refreshLog(topic.name);
    if (!refreshed || log.id != topic.id)
        co_return;
    const auto ranges = log.ranges;
    for (const OffsetRange &range : ranges) {
        const auto expired = m_marks.value(key).local.marks.offsets({range.partition, 0, range.begin}, atOnce);
        if (expired.empty())
            continue;
        if (const auto pruned = co_await m_local->prune(key, range.partition, expired.back() + 1); !pruned)
            co_return;
        m_marks[key].local.marks.dropBefore(range.partition, expired.back() + 1);
    }
}

//! Tombstones to go with one new mark. Reading never writes, and two for one let the topic shrink.
std::vector<LogMark> ClusterLedger::takeExpiredShared(const TopicRef &topic, const QString &key)
{
    const Log &log = m_logs[topic.name];
    std::vector<LogMark> tombstones;
    if (log.id != topic.id || !ownKeys(topic).contains(key))
        return tombstones;
    TopicMarks &shared = m_marks[key].shared.marks;
    for (const OffsetRange &range : log.ranges) {
        for (const qint64 offset : shared.offsets({range.partition, 0, range.begin}, 2 - std::ssize(tombstones))) {
            shared.set(range.partition, offset, {});
            tombstones.push_back({.log = key, .partition = range.partition, .offset = offset});
        }
    }
    return tombstones;
}

//! catchUp() for an action. With a shared ledger, it also makes sure that we may write and that it has our marks.
QCoro::Task<Result<void>> ClusterLedger::prepare()
{
    if (m_isClosed)
        co_return fail(closedError());
    if (auto caughtUp = co_await catchUp(); !caughtUp || !m_shared)
        co_return caughtUp;
    if (m_shared->isWritable() && unsharedMarks(1).empty())
        co_return Result<void>();
    if (auto shared = co_await m_sharing.run([this] { return shareLocalMarks(); }); !shared) {
        shared.error().mayHaveHappened = false; // not to the record that the caller asks about
        co_return shared;
    }
    co_return co_await catchUp();
}

std::vector<LogMark> ClusterLedger::unsharedMarks(qsizetype limit) const
{
    std::vector<LogMark> found;
    for (const auto &[key, topic] : m_marks.asKeyValueRange()) {
        // Any other series may belong to a broker with the same cluster ID and another shared ledger.
        if (const QString name = MarkSeries::topicOf(key); name.isEmpty() || ownKeys({.name = name}).contains(key))
            appendMarks(found, key, topic.local.marks, limit);
    }
    return found;
}

QCoro::Task<Result<void>> ClusterLedger::shareLocalMarks()
{
    constexpr qsizetype atOnce = 2000;
    if (!m_shared->isWritable()) {
        if (auto writable = co_await m_shared->checkWritable(); !writable)
            co_return writable;
    }
    while (true) {
        if (auto caughtUp = co_await catchUp(); !caughtUp)
            co_return caughtUp;
        const std::vector<LogMark> batch = unsharedMarks(atOnce);
        if (batch.empty())
            co_return Result<void>();
        std::vector<LogMark> missing = batch;
        std::erase_if(missing, [this](const LogMark &mark) {
            return m_marks.value(mark.log).shared.marks.contains(mark.partition, mark.offset);
        });
        if (auto written = co_await m_shared->write(missing); !written)
            co_return written;
        if (auto noted = co_await m_local->noteShared(batch); !noted)
            co_return noted;
        // A row that another process has pruned never comes back as a change.
        for (const LogMark &mark : batch)
            m_marks[mark.log].local.marks.set(mark.partition, mark.offset, {});
    }
}

QCoro::Task<Result<TopicMarks>> ClusterLedger::marks(TopicRef topic, std::vector<OffsetRange> log)
{
    const auto self = shared_from_this();
    if (const auto caughtUp = co_await catchUp(); !caughtUp)
        co_return fail(caughtUp.error());
    auto snapshot = co_await withoutLostMarks(topic, log);
    Log &known = m_logs[topic.name];
    if (known.id != topic.id || !std::ranges::equal(known.ranges, log, {}, &OffsetRange::begin, &OffsetRange::begin))
        known.validUntil = {};
    const QStringList keys = ownKeys(topic);
    for (const QString &key : keys) {
        [[maybe_unused]] const auto removed = co_await removeLostMarks(key, &Marks::local); // may be read-only
        const bool hasExpired = std::ranges::any_of(log, [&](const OffsetRange &range) {
            return m_marks.value(key).local.marks.count({range.partition, 0, range.begin}) > 0;
        });
        if (hasExpired)
            co_await pruneLocal(topic, key);
    }
    co_return snapshot;
}

QCoro::Task<Result<Handling>> ClusterLedger::markOf(RecordRef record)
{
    const auto self = shared_from_this();
    if (const auto caughtUp = co_await catchUp(); !caughtUp)
        co_return fail(caughtUp.error());
    const QStringList keys = withoutForeign(record.topic, keysWithMark(record));
    if (keys.isEmpty())
        co_return Handling();
    co_return current(m_marks.value(keys.first())).handling(record.partition, record.offset);
}

QCoro::Task<Result<bool>> ClusterLedger::isOpen(RecordRef record)
{
    const auto self = shared_from_this();
    if (const auto prepared = co_await prepare(); !prepared)
        co_return fail(prepared.error());
    const QStringList keys = keysWithMark(record);
    if (keys.contains(record.topic.id))
        co_return false;
    const auto there = co_await exists(record); // which also finds out whose series they are
    co_return there.transform([&](bool isThere) { return isThere && withoutForeign(record.topic, keys).isEmpty(); });
}

QCoro::Task<Result<bool>> ClusterLedger::mark(RecordRef record, Handling handling)
{
    const auto self = shared_from_this();
    if (m_isClosed)
        co_return fail(closedError());
    if (!m_local) {
        if (const auto caughtUp = co_await catchUp(); !caughtUp)
            co_return fail(caughtUp.error());
    }
    // A redrive is recorded without asking the cluster: its copy is sent, whatever became of the record since.
    if (handling.state != HandledState::Redriven) {
        handling.state = HandledState::Discarded;
        if (auto there = co_await exists(record); !there.value_or(false))
            co_return there;
    }
    handling.who = m_user;
    handling.at = QDateTime::currentMSecsSinceEpoch();
    if (m_sharedName.isEmpty())
        co_return co_await markLocal(record, handling);
    // Kafka has no conditional write, so at least our own calls for one record take turns.
    const MarkKey key(record.topic.name, record.partition, record.offset);
    const auto turns = m_marking.try_emplace(key, std::make_shared<Turns>()).first->second;
    co_await Turns::enter(turns);
    auto isNew = co_await markShared(record, handling);
    if (turns.use_count() == 2) // the map's and ours: nobody waits
        m_marking.erase(key);
    Turns::leave(turns);
    co_return isNew;
}

QCoro::Task<Result<bool>> ClusterLedger::markLocal(RecordRef record, Handling handling)
{
    // The journal notices an earlier mark only under the same key.
    if (record.topic.id.isEmpty()) {
        const auto earlier = co_await markOf(record);
        if (!earlier || !earlier->isOpen())
            co_return earlier.transform([](const Handling &) { return false; });
    }
    co_return co_await m_local->mark(logMarkOf(keyForNewMark(record), record, handling));
}

QCoro::Task<Result<bool>> ClusterLedger::markShared(RecordRef record, Handling handling)
{
    if (const auto prepared = co_await prepare(); !prepared)
        co_return fail(prepared.error());
    const QString key = keyForNewMark(record);
    const auto hasOtherMark = [&] {
        QStringList keys = withoutForeign(record.topic, keysWithMark(record));
        keys.removeOne(key);
        return !keys.isEmpty();
    };
    if (current(m_marks.value(key)).contains(record.partition, record.offset) || hasOtherMark())
        co_return false;
    const MarkKey place(key, record.partition, record.offset);
    const std::vector<Handling> &history = m_histories[place];
    auto pruning = m_shared->write(takeExpiredShared(record.topic, key));
    const auto written = co_await m_shared->write(std::vector(1, logMarkOf(key, record, handling)));
    [[maybe_unused]] const auto pruned = co_await pruning; // a failure costs only space
    // A colleague may have passed the same check. If this read fails, our mark is durable all the same.
    if (written) {
        [[maybe_unused]] const auto caughtUp = co_await catchUp();
    }
    const bool isFirst = !followsAnotherMark(history, handling) && !hasOtherMark();
    m_histories.erase(place);
    co_return written.transform([isFirst] { return isFirst; });
}

QCoro::Task<Result<bool>> ClusterLedger::reopen(RecordRef record, LetterKey key)
{
    const auto self = shared_from_this();
    if (const auto prepared = co_await prepare(); !prepared)
        co_return fail(prepared.error());
    const QStringList marked = keysWithMark(record);
    const auto there = co_await exists(record);
    if (!there)
        co_return fail(there.error());
    if (!*there)
        co_return fail({.kind = ErrorKind::NotFound, .code = ledgererror::recordGone, .serverText = record.topic.name});
    std::vector<LogMark> undone;
    for (const QString &each : withoutForeign(record.topic, marked))
        undone.push_back(logMarkOf(each, record));
    bool isReopened = m_shared && !undone.empty();
    if (isReopened) {
        if (const auto written = co_await m_shared->write(undone); !written)
            co_return fail(written.error());
    }
    for (const LogMark &mark : undone) {
        auto reopened = co_await m_local->reopen(mark, key);
        if (!reopened) {
            reopened.error().mayHaveHappened |= isReopened;
            co_return reopened;
        }
        isReopened |= *reopened;
    }
    co_return isReopened;
}

} // namespace

std::shared_ptr<Ledger> makeLedger(std::shared_ptr<Transport> transport, std::shared_ptr<LogWitness> witness,
                                   std::shared_ptr<HandledMarks> local, const QString &sharedTopic,
                                   std::chrono::milliseconds maxAge)
{
    return std::make_shared<ClusterLedger>(std::move(transport), std::move(witness), std::move(local),
                                           sharedTopic.trimmed(), maxAge);
}

} // namespace dlo::kafka
