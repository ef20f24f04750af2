// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "monitoring/depth/depthhistory.h"

#include "monitoring/depth/depthcsv.h"
#include "monitoring/depth/depthpack.h"
#include "monitoring/depth/depthreader.h"
#include "monitoring/depth/depthrollup.h"
#include "base/core/errorcode.h"

#include <QRandomGenerator>
#include <QVariant>

#include <algorithm>
#include <cstdlib>
#include <tuple>
#include <utility>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

//! Not even the sum of two such times overflows.
constexpr EpochMs lastTime = EpochMs(1) << 60;

enum class Take : std::uint8_t
{
    Yes,
    No,
    ClockWasSetBack,
};

Take isToBeTaken(const DepthReadingOf &reading, EpochMs lastAt, bool isFree)
{
    const EpochMs since = reading.at - lastAt;
    if (!isFree && std::abs(since) < reading.gapLimit / 2)
        return Take::No;
    if (since > 0)
        return Take::Yes;
    return since <= -DepthHistory::clockBack ? Take::ClockWasSetBack : Take::No;
}

bool isCorrupt(const Error &error)
{
    return error.code == ErrorCode::DepthHistoryCorrupt;
}

} // namespace

DepthHistory::DepthHistory(QString file)
    : DepthHistory(std::move(file), Limits())
{ }

DepthHistory::DepthHistory(QString file, const Limits &limits)
    : m_file(std::move(file), limits.busyTime)
    , m_limits(limits)
    , m_writer(qint64(QRandomGenerator::global()->generate64() >> 2) + 1)
{ }

DepthHistory::~DepthHistory()
{
    close();
}

Result<void> DepthHistory::open()
{
    return m_file.open();
}

void DepthHistory::close()
{
    // Another process, or the next start, may go on at once. Nothing is lost where that cannot be written.
    if (!m_brokers.isEmpty())
        std::ignore = m_file.run(u"UPDATE brokers SET writer = 0 WHERE writer = %1"_s.arg(m_writer));
    m_brokers.clear();
    m_rolledUp.reset();
    m_file.close();
}

std::optional<DepthTrouble> DepthHistory::trouble() const
{
    return m_file.trouble() ? m_file.trouble() : m_writing;
}

template <typename Work>
auto DepthHistory::onFile(Work work) -> decltype(work())
{
    if (auto opened = open(); !opened)
        return fail(opened.error());
    auto done = work();
    for (int again = 0; again < 2 && !done && isCorrupt(done.error()); ++again) {
        m_brokers.clear();
        m_rolledUp.reset();
        if (auto opened = m_file.reopen(); !opened)
            return fail(opened.error());
        done = work();
    }
    return done;
}

Result<void> DepthHistory::keep(std::vector<DepthReadingOf> readings)
{
    for (DepthReadingOf &reading : readings) {
        if (reading.at >= 0 && reading.at < lastTime)
            m_waiting.push_back(std::move(reading));
    }
    while (m_waiting.size() > std::max(mostWaiting, readings.size()))
        m_waiting.pop_front();
    if (m_waiting.empty())
        return {};
    const EpochMs now = m_waiting.back().at;
    auto written = onFile([this] { return write(); });
    if (!written) {
        m_brokers.clear(); // what was made in the transaction is not there
        m_writing = DepthTrouble{.code = codeName(ErrorCode::DepthHistoryWaits), .text = written.error().serverText};
        return written;
    }
    m_waiting.clear();
    m_writing.reset();
    const EpochMs hour = stretchOf(now, depthHour);
    if (m_rolledUp == hour)
        return {};
    auto rolled = onFile([this, now] { return DepthRollUp(m_file, m_limits.bytes).run(now); });
    if (rolled)
        m_rolledUp = hour;
    return {}; // what could not be rolled up is there all the same, and is tried again
}

Result<void> DepthHistory::write()
{
    Transaction transaction(m_file);
    if (auto begun = transaction.begin(); !begun)
        return begun;
    for (const DepthReadingOf &reading : m_waiting) {
        if (auto written = writeOne(reading); !written)
            return written;
    }
    return transaction.commit();
}

Result<void> DepthHistory::writeOne(const DepthReadingOf &reading)
{
    qint64 id = 0;
    Take take = Take::Yes;
    {
        auto last = m_file.query(u"SELECT id, last_at, writer FROM brokers WHERE name = ?"_s, {reading.broker});
        if (auto done = last.result(); !done)
            return done;
        if (last.next()) {
            id = last.value(0).toLongLong();
            const qint64 writer = last.value(2).toLongLong();
            take = isToBeTaken(reading, last.value(1).toLongLong(), writer == m_writer || writer == 0);
        }
    }
    if (take == Take::No)
        return {};
    if (auto noted = addBroker(reading); !noted)
        return noted;
    if (take == Take::ClockWasSetBack) {
        // How long something is kept counts from these.
        if (auto done = m_file.run(u"DELETE FROM hours WHERE begin > ?"_s, {reading.at}); !done)
            return done;
    }
    Broker &broker = m_brokers[reading.broker];
    if (broker.id == 0 || broker.id != id) {
        const auto added = id != 0 ? Result<qint64>(id) : m_file.number(u"SELECT last_insert_rowid()"_s);
        if (!added)
            return fail(added.error());
        if (auto loaded = loadSeries(broker, *added); !loaded)
            return loaded;
    }
    if (reading.samples.empty())
        return {};
    std::vector<depthpack::NumberedSample> numbered;
    numbered.reserve(reading.samples.size());
    for (const DepthSample &sample : reading.samples) {
        const auto series = seriesOf(broker, sample.key);
        if (!series)
            return fail(series.error());
        auto &next = numbered.emplace_back(*series, sample);
        next.sample.key = {};
    }
    std::ranges::sort(numbered, {}, &depthpack::NumberedSample::series);
    return m_file.run(u"INSERT OR IGNORE INTO readings(broker, at, samples) VALUES(?, ?, ?)"_s,
                      {broker.id, reading.at, depthpack::packReading(numbered, reading.at)});
}

//! With the time of this reading.
Result<void> DepthHistory::addBroker(const DepthReadingOf &reading)
{
    return m_file.run(
        u"INSERT INTO brokers(name, temporary, last_at, writer, gap_limit) VALUES(?, ?, ?, ?, ?) ON CONFLICT(name) "
        "DO UPDATE SET temporary = excluded.temporary, last_at = excluded.last_at, writer = excluded.writer, "
        "gap_limit = excluded.gap_limit"_s,
        {reading.broker, reading.temporary ? 1 : 0, reading.at, m_writer, reading.gapLimit});
}

Result<void> DepthHistory::loadSeries(Broker &broker, qint64 id)
{
    broker.id = id;
    broker.series.clear();
    auto query = m_file.query(u"SELECT id, queue, consumer_group FROM series WHERE broker = ?"_s, {id});
    while (query.next())
        broker.series.insert({query.value(1).toString(), query.value(2).toString()}, query.value(0).toLongLong());
    return query.result();
}

Result<qint64> DepthHistory::seriesOf(Broker &broker, const DepthKey &key)
{
    if (const auto found = broker.series.constFind(key); found != broker.series.cend())
        return *found;
    auto insert = m_file.query(u"INSERT INTO series(broker, queue, consumer_group, known) VALUES(?, ?, ?, 0) "
                               "ON CONFLICT(broker, queue, consumer_group) DO UPDATE SET known = known RETURNING id"_s,
                               {broker.id, key.first, key.second});
    if (const auto added = insert.expectRow(); !added)
        return fail(added.error());
    return *broker.series.insert(key, insert.value(0).toLongLong());
}

Result<std::vector<DepthCurve>> DepthHistory::curves(const QString &broker, const QList<DepthKey> &keys, EpochMs from,
                                                     EpochMs to, int mostPoints, const std::stop_token &stop)
{
    return onFile([&] {
        return DepthFileReader(m_file, broker, backfill(broker))
            .curves(keys, std::clamp<EpochMs>(from, 0, lastTime), std::clamp<EpochMs>(to, 0, lastTime),
                    std::max(mostPoints, 1), stop);
    });
}

Result<std::vector<DepthKey>> DepthHistory::keys(const QString &broker)
{
    return onFile([&] { return DepthFileReader(m_file, broker, backfill(broker)).keys(); });
}

Result<qint64> DepthHistory::exportCsv(const QString &broker, EpochMs from, EpochMs to, const QString &file,
                                       const std::stop_token &stop)
{
    return onFile([&] {
        DepthFileReader reader(m_file, broker, backfill(broker));
        return depthcsv::write(file, reader, std::clamp<EpochMs>(from, 0, lastTime),
                               std::clamp<EpochMs>(to, 0, lastTime), stop);
    });
}

} // namespace dlo
