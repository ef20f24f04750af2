// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/kafka/ledgertopic.h"

#include "base/core/job.h"
#include "brokers/endpointoptions.h"
#include "brokers/kafka/ledgererrors.h"
#include "brokers/kafka/ledgerrecord.h"

#include <QDateTime>

using namespace Qt::StringLiterals;

namespace dlo::kafka {

namespace {

using LedgerReadings = std::vector<Result<std::optional<LogMark>>>;

LedgerReadings readLedgerRecords(const QString &cluster, const std::vector<Record> &records)
{
    LedgerReadings readings;
    readings.reserve(records.size());
    for (const Record &record : records)
        readings.push_back(readLedgerRecord(cluster, record));
    return readings;
}

} // namespace

LedgerTopic::LedgerTopic(std::shared_ptr<Transport> transport, std::shared_ptr<LogWitness> witness, QString name,
                         QString cluster, std::chrono::milliseconds maxAge)
    : m_transport(std::move(transport))
    , m_witness(std::move(witness))
    , m_name(std::move(name))
    , m_cluster(std::move(cluster))
    , m_maxAge(maxAge)
{ }

std::unexpected<Error> LedgerTopic::failure(ErrorKind kind, const QString &code, const QString &detail) const
{
    const QString text = detail.isEmpty() ? m_name : QString(m_name + u'\n' + detail);
    return fail({.kind = kind, .code = code, .serverText = text.left(Error::maxServerText)});
}

std::unexpected<Error> LedgerTopic::failure(const Error &cause) const
{
    if (cause.kind == ErrorKind::Cancelled || cause.kind == ErrorKind::Auth || cause.kind == ErrorKind::Tls
        || isIdentityError(cause) || isProxyError(cause))
        return fail(cause); // of the connection, not of the ledger
    auto result
        = failure(cause.kind, cause.kind == ErrorKind::Forbidden ? ledgererror::denied : ledgererror::unreachable,
                  cause.serverText.isEmpty() ? cause.code.text() : cause.serverText);
    if (cause.kind == ErrorKind::NotFound) // which callers would take for "the record is gone"
        result = failure(ErrorKind::Rejected, ledgererror::missing);
    result.error().mayHaveHappened = cause.mayHaveHappened;
    return result;
}

QCoro::Task<Result<void>> LedgerTopic::checkTopic()
{
    const QDeadlineTimer until(m_maxAge);
    const auto described = co_await m_transport->describe(QStringList(m_name));
    if (!described)
        co_return failure(described.error());
    const TopicInfo &info = described->front();
    if (info.error)
        co_return failure(*info.error);
    if (m_id && *m_id != info.topic.id)
        co_return failure(ErrorKind::Rejected, ledgererror::replaced);
    const auto config = co_await m_transport->config(m_name);
    if (!config && config.error().kind == ErrorKind::RouteMissing)
        co_return failure(ErrorKind::Rejected, ledgererror::notCompacted);
    if (!config)
        co_return failure(config.error());
    m_isPolicyKnown = !config->isEmpty(); // Queen reports no settings
    if (const QString policy = config->value(u"cleanup.policy"_s); m_isPolicyKnown && policy.trimmed() != "compact"_L1)
        co_return failure(ErrorKind::Rejected, ledgererror::notCompacted, policy);
    m_id = info.topic.id;
    m_tombstoneLifeMs = config->value(u"delete.retention.ms"_s, u"86400000"_s).toLongLong();
    m_checkedUntil = until;
    co_return Result<void>();
}

QCoro::Task<Result<void>> LedgerTopic::read(Sink *sink)
{
    if (m_checkedUntil.hasExpired()) {
        if (auto checked = co_await checkTopic(); !checked)
            co_return checked;
    }
    const EpochMs now = QDateTime::currentMSecsSinceEpoch();
    const auto written = m_written;
    const auto log = co_await m_transport->offsets(m_name);
    if (!log)
        co_return failure(log.error());
    for (const OffsetRange &range : *log) {
        if (!m_isPolicyKnown && range.begin > 0) // it has deleted marks
            co_return failure(ErrorKind::Rejected, ledgererror::notCompacted);
        if (range.end < m_next.value(range.partition))
            co_return failure(ErrorKind::Rejected, ledgererror::replaced);
        if (range.end < written.value(range.partition))
            co_return failure(ErrorKind::Unavailable, ledgererror::incomplete);
    }
    if (const auto followed = co_await m_witness->follow(topic(), *log); !followed)
        co_return failure(followed.error());
    const bool hasLostRecords = std::exchange(m_era, m_witness->era(topic())).expired();
    // After a long pause, compaction may have removed tombstones that we never saw.
    constexpr qint64 shortestPauseMs = 60'000;
    if (hasLostRecords || (m_readAt != 0 && now - m_readAt > std::max(m_tombstoneLifeMs, shortestPauseMs))) {
        m_readAt = 0;
        m_next.clear();
        m_unreadable.clear();
        sink->forgetShared();
    }
    std::vector<OffsetRange> ranges;
    for (OffsetRange range : *log) {
        range.begin = std::max(range.begin, m_next.value(range.partition));
        if (range.begin < range.end)
            ranges.push_back(range);
    }
    if (!ranges.empty()) {
        if (auto fetched = co_await readRanges(std::move(ranges), sink); !fetched)
            co_return fetched;
    }
    m_readAt = now;
    co_return m_unreadable.isEmpty() ? Result<void>() : fail(m_unreadable.first());
}

QCoro::Task<Result<void>> LedgerTopic::readRanges(std::vector<OffsetRange> ranges, Sink *sink)
{
    constexpr qsizetype recordsAtOnce = 5000;
    constexpr qsizetype bytesAtOnce = qsizetype(4) * 1024 * 1024;
    const auto fetch = m_transport->fetch(m_name, ranges);
    for (bool atEnd = false; !atEnd;) {
        const auto fetched = co_await fetch->next(recordsAtOnce, bytesAtOnce);
        if (!fetched)
            co_return failure(fetched.error());
        const LedgerReadings readings = co_await onWorker(readLedgerRecords, m_cluster, fetched->records);
        for (std::size_t i = 0; i < readings.size(); ++i) {
            const Record &record = fetched->records[i];
            const QByteArray key = record.key.value_or(QByteArray());
            m_unreadable.remove(key);
            if (const auto &reading = readings[i]; !reading) {
                const QString place = u"%1:%2 "_s.arg(record.partition).arg(record.offset) + QString::fromUtf8(key);
                m_unreadable.insert(key, failure(reading.error().kind, reading.error().code, place).error());
            } else if (const std::optional<LogMark> &mark = *reading) {
                sink->applyShared(*mark);
            }
            m_next[record.partition] = record.offset + 1;
        }
        QMap<int, const Record *> lastRecords;
        for (const Record &record : fetched->records)
            lastRecords[record.partition] = &record;
        for (const Record *last : std::as_const(lastRecords))
            m_witness->note(topic(), {last->partition, last->offset, last->offset + 1},
                            {{last->offset, stampOf(*last)}});
        if (!fetched->expired.empty() || !fetched->unstable.empty())
            co_return failure(ErrorKind::Unavailable, ledgererror::incomplete);
        atEnd = fetched->atEnd;
    }
    for (const OffsetRange &range : ranges)
        m_next[range.partition] = range.end;
    co_return Result<void>();
}

QCoro::Task<Result<void>> LedgerTopic::produce(std::vector<Record> records)
{
    std::vector<QCoro::Task<Result<Produced>>> reports;
    reports.reserve(records.size());
    for (Record &record : records)
        reports.push_back(m_transport->produce(m_name, std::move(record)));
    Result<void> result;
    for (auto &report : reports) {
        if (const auto produced = co_await report) {
            qint64 &end = m_written[produced->partition];
            end = std::max(end, produced->offset + 1);
        } else if (result) {
            result = failure(produced.error());
        }
    }
    if (!reports.empty())
        m_isWritable = result.has_value();
    co_return result;
}

QCoro::Task<Result<void>> LedgerTopic::write(const std::vector<LogMark> &marks)
{
    std::vector<Record> records;
    records.reserve(marks.size());
    for (const LogMark &mark : marks)
        records.push_back(ledgerRecord(m_cluster, mark));
    return produce(std::move(records));
}

QCoro::Task<Result<void>> LedgerTopic::checkWritable()
{
    std::vector<Record> check(1);
    check.front().key = "write-check"_ba;
    return produce(std::move(check));
}

} // namespace dlo::kafka
