// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "monitoring/depth/depthbackfill.h"
#include "monitoring/depth/depthfile.h"
#include "monitoring/depth/keptpoint.h"

#include <QHash>
#include <QList>

#include <chrono>
#include <deque>
#include <optional>
#include <stop_token>
#include <vector>

namespace dlo {

//! What one reading told of a broker.
struct DepthReadingOf
{
    QString broker = {};
    EpochMs at = 0;
    std::vector<DepthSample> samples = {};
    bool temporary = false; //!< the broker will not be there tomorrow
    EpochMs gapLimit = 120'000; //!< nothing is known of the time between two samples further apart than this
};

/*! The depths of all brokers in one file: each sample of the last day, then minutes, hours and days (DepthRollUp). On
   one thread; DepthKeeper is the way in for others.

   Times are what the clock said. A reading that is not later than the last one of its broker is dropped, until the
   clock has gone on beyond that; one that is more than clockBack earlier is of a clock that was set right, and is taken
   up with its new time. Nothing is removed then: a stretch of time that was lived twice has the points of both.

   Two processes that watch one broker do not count its letters twice: the one that was there first keeps, the other
   takes over when nothing came from it for half of the gap limit. */
class DepthHistory
{
public:
    static constexpr EpochMs clockBack = 5 * depthMinute;
    //! Readings that wait in memory while the file cannot be written; then the oldest go.
    static constexpr size_t mostWaiting = 1000;

    struct Limits
    {
        qint64 bytes = qint64(256) * 1024 * 1024; //!< of the file
        std::chrono::milliseconds busyTime{5000}; //!< to wait for another process
    };
    explicit DepthHistory(QString file);
    DepthHistory(QString file, const Limits &limits);
    ~DepthHistory();
    DepthHistory(const DepthHistory &) = delete;
    DepthHistory &operator=(const DepthHistory &) = delete;

    Result<void> open(); //!< done by what follows, too
    void close(); //!< to go on later
    [[nodiscard]] std::optional<DepthTrouble> trouble() const;

    //! In one transaction. On an error they wait and are written with the next ones.
    Result<void> keep(std::vector<DepthReadingOf> readings);
    //! What fills the gaps in curves() and exportCsv().
    [[nodiscard]] DepthBackfill &backfill(const QString &broker) { return m_backfills[broker]; }
    //! These three as of DepthKeeper.
    Result<std::vector<DepthCurve>> curves(const QString &broker, const QList<DepthKey> &keys, EpochMs from, EpochMs to,
                                           int mostPoints, const std::stop_token &stop = {});
    Result<std::vector<DepthKey>> keys(const QString &broker);
    Result<qint64> exportCsv(const QString &broker, EpochMs from, EpochMs to, const QString &file,
                             const std::stop_token &stop = {});

private:
    struct Broker
    {
        qint64 id = 0;
        QHash<DepthKey, qint64> series = {};
    };
    //! \a work () again after the file was found to be corrupt and a new one was begun.
    template <typename Work>
    auto onFile(Work work) -> decltype(work());
    Result<void> write();
    Result<void> writeOne(const DepthReadingOf &reading);
    Result<void> addBroker(const DepthReadingOf &reading);
    Result<void> loadSeries(Broker &broker, qint64 id);
    Result<qint64> seriesOf(Broker &broker, const DepthKey &key);

    DepthFile m_file;
    Limits m_limits;
    qint64 m_writer;
    std::deque<DepthReadingOf> m_waiting;
    QHash<QString, Broker> m_brokers; //!< as they are in the file; emptied when that is not certain
    std::map<QString, DepthBackfill> m_backfills; //!< by broker
    std::optional<EpochMs> m_rolledUp; //!< up to this hour
    std::optional<DepthTrouble> m_writing; //!< why the last ones wait
};

} // namespace dlo
