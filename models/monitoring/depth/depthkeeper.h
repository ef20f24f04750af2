// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/deptharchive.h"
#include "base/core/result.h"
#include "monitoring/depth/depthpoint.h"
#include "monitoring/depth/depthtrouble.h"
#include "monitoring/depth/failurehistory.h"
#include "monitoring/depth/forecast.h"
#include "base/storage/serialworker.h"

#include <QCoroTask>
#include <QHash>
#include <QList>
#include <QMap>
#include <QMutex>
#include <QObject>
#include <QSet>
#include <QTimer>

#include <memory>
#include <optional>
#include <stop_token>
#include <type_traits>
#include <vector>

namespace dlo {

class DepthHistory;
struct DepthReadingOf;

/*! The depths of all brokers over the last 90 days, in one file (DepthHistory) that a worker thread of its own writes
   and reads. Brokers are told apart by Session::addressKey(). A file that is damaged or of a newer version is put aside
   and a new one begun; one that cannot be used at all leaves the program without history, not without charts: what was
   kept since the start stays in memory. GUI thread. */
class DepthKeeper : public QObject
{
    Q_OBJECT
public:
    explicit DepthKeeper(const QString &file, QObject *parent = nullptr);
    ~DepthKeeper() override; //!< waits for what is being written

    //! One reading of \a broker at \a at. A queue that is unknown is to be told as such: what is left out goes on as
    //! long as it is told again within \a gapLimit. \a temporary: a broker that will not be there tomorrow (the
    //! practice broker): it is forgotten after a day without a reading. Clocks that are set back, and other processes
    //! that watch the same broker: see DepthHistory.
    void keep(const QString &broker, EpochMs at, std::vector<DepthSample> samples, bool temporary = false,
              EpochMs gapLimit = defaultGapLimit);
    static constexpr EpochMs defaultGapLimit = 120'000;

    //! These two fill the gaps in curves(), forecasts() and exportCsv(). See DepthBackfill.
    void addArchive(const QString &broker, PastDepths depths);
    void setFailures(const QString &broker, const QString &queue, QMap<QString, SharedFailureHistory> byGroup);
    //! A sentence that says why the broker's archive cannot be read, or an empty string.
    [[nodiscard]] QString archiveNote(const QString &broker) const { return m_brokers.value(broker).archiveNote; }
    void setArchiveNote(const QString &broker, const QString &note);

    //! Of \a keys (empty: of all there are), those of which there is something to draw, in order of their keys; from
    //! the finest that is kept and fits: at most about \a mostPoints of each, the least and the most of what is drawn
    //! together are kept. No line is drawn over a gap that is at least an eighth of that long. One point before \a from
    //! and one after \a to are with it where the line goes on there. Errors: Unavailable "depth-history" (-corrupt,
    //! -locked); Cancelled.
    QCoro::Task<Result<std::vector<DepthCurve>>> curves(QString broker, QList<DepthKey> keys, EpochMs from, EpochMs to,
                                                        int mostPoints, std::stop_token stop = {});
    //! An empty queue name stands for all queues together. A key that is missing from the result is Unknown.
    QCoro::Task<QHash<DepthKey, Forecast>> forecasts(QString broker, QList<DepthKey> keys, EpochMs now);
    //! Sorted.
    QCoro::Task<Result<std::vector<DepthKey>>> keys(QString broker);
    //! All that is kept of \a broker in [from, to] as CSV (RFC 4180), in the steps in which it is kept. Nothing is left
    //! of a file that could not be written to its end. Gives how many rows. Errors: Unavailable "file-not-written" and
    //! those of curves().
    QCoro::Task<Result<qint64>> exportCsv(QString broker, EpochMs from, EpochMs to, QString file,
                                          std::stop_token stop = {});

    using Trouble = DepthTrouble;
    //! Also before anything was asked for: the file is opened shortly after construction.
    [[nodiscard]] const std::optional<Trouble> &trouble() const { return m_trouble; }

Q_SIGNALS:
    void kept(const QString &broker, qint64 at); //!< curves() can tell it
    void pastChanged(const QString &broker); //!< earlier curves, forecasts or the archiveNote() are out of date
    void troubleChanged();

private:
    struct BrokerState
    {
        EpochMs gapLimit = defaultGapLimit;
        bool isUnreadable = false; //!< the last reading had no depth
        QString archiveNote = {};
    };

    void notePastChanged(const QString &broker);
    void emitPastChanged();
    QCoro::Task<void> write(DepthReadingOf reading);
    [[nodiscard]] std::vector<DepthReadingOf> takeWaiting();
    template <typename Call>
    QCoro::Task<std::invoke_result_t<Call, DepthHistory &>> ask(Call call);

    std::unique_ptr<DepthHistory> m_history; //!< of m_worker
    QMutex m_mutex;
    std::vector<DepthReadingOf> m_waiting; //!< guarded by m_mutex
    QHash<QString, BrokerState> m_brokers;
    QSet<QString> m_changedBrokers;
    QTimer m_changeTimer;
    std::optional<Trouble> m_trouble;
    SerialWorker m_worker{QStringLiteral("depth-history")};
};

} // namespace dlo
