// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/broker.h"
#include "base/core/requestscheduler.h"
#include "monitoring/depth/depthpoint.h"
#include "monitoring/depth/depthseries.h"
#include "monitoring/depth/pollrotation.h"

#include <QHash>
#include <QObject>
#include <QPointer>

#include <chrono>
#include <functional>
#include <optional>
#include <vector>

namespace dlo {

//! Asks a broker for depths at its own pace while the program runs, and keeps the last hour. GUI thread.
class DepthSampler : public QObject
{
    Q_OBJECT
public:
    using SeriesKey = DepthKey;
    enum class Interest : std::uint8_t
    {
        Chart,
        List,
        Rules
    };

    explicit DepthSampler(QObject *parent = nullptr);
    ~DepthSampler() override;
    //! Forgets what was sampled and starts anew; null stops.
    void setBroker(Broker *broker);
    void setScheduler(std::shared_ptr<RequestScheduler> scheduler) { m_job.setScheduler(std::move(scheduler)); }
    //! Pace, at least 100 ms; on errors it backs off to at most ten times as long, or to what Retry-After asks if that
    //! is longer.
    void setInterval(std::chrono::milliseconds interval);
    [[nodiscard]] std::chrono::milliseconds interval() const { return m_interval; }
    //! From the end of the last sampling to the next one.
    [[nodiscard]] std::chrono::milliseconds nextDelay() const;
    //! Where the time of a sample comes from; the system's clock unless a test sets another.
    void setClock(std::function<EpochMs()> clock) { m_clock = std::move(clock); }
    //! Now, unless one is under way or the login was rejected.
    void sampleNow();
    //! With a QueuePoller, these queues are polled every time and the others in rotation (PollRotation).
    void setFavoured(Interest interest, const QStringList &queues);
    //! Favours \a queue for two minutes, because an action has changed it and its count may lag.
    void favourBriefly(const QString &queue);
    //! The last poll skipped \a queue, so its latest sample repeats an earlier value.
    [[nodiscard]] bool isCarriedOver(const QString &queue) const { return m_carriedOver.contains(queue); }
    struct Cost
    {
        qint64 requestsPerDay = 0; //!< of polling and of discovering queues
        bool rotates = false; //!< some queues are not polled every time
    };
    //! Empty unless the broker needs a request for each queue.
    [[nodiscard]] std::optional<Cost> cost() const;
    //! What the last sampling told; empty when it failed.
    [[nodiscard]] const std::vector<DepthReading> &readings() const { return m_readings; }
    [[nodiscard]] EpochMs sampledAt() const
    {
        return m_sampledAt;
    } //!< by the clock, when it was told or failed; 0: never
    [[nodiscard]] EpochMs succeededAt() const { return m_succeededAt; } //!< the last sampling without an error
    //! Nothing is known of the time between two samples further apart than this.
    [[nodiscard]] EpochMs gapLimit() const;
    [[nodiscard]] EpochMs now() const { return m_clock(); }
    //! How many samplings were begun so far; that of the last one when sampled() is told.
    [[nodiscard]] quint64 asked() const { return m_asked; }
    [[nodiscard]] EpochMs askedAt() const { return m_askedAt; } //!< by the clock, when the last sampling began
    [[nodiscard]] EpochMs duration() const { return m_duration; } //!< of the last sampling that has ended
    [[nodiscard]] const DepthSeries *series(const QString &queue, const QString &group = {}) const; //!< null: none yet
    [[nodiscard]] QList<SeriesKey> keys() const; //!< sorted
    [[nodiscard]] const std::optional<Error> &error() const { return m_error; } //!< of the last try

Q_SIGNALS:
    void sampled(); //!< new samples, or an error

private:
    QCoro::Task<void> sample(quint64 generation);
    void take(const Result<std::vector<DepthReading>> &readings);
    void noteRotation(const std::vector<DepthReading> &readings, const QStringList &polled);
    [[nodiscard]] QSet<QString> favoured() const;
    [[nodiscard]] QStringList queuesToPoll();
    DepthSeries &seriesOf(const SeriesKey &key);

    QPointer<Broker> m_broker;
    QHash<SeriesKey, DepthSeries> m_series;
    std::vector<DepthReading> m_readings;
    PollRotation m_rotation;
    QMap<Interest, QStringList> m_favoured;
    QHash<QString, EpochMs> m_favouredUntil;
    QSet<QString> m_carriedOver;
    EpochMs m_sampledAt = 0;
    EpochMs m_succeededAt = 0;
    std::optional<Error> m_error;
    ScheduledJob m_job{[this] { sampleNow(); }};
    std::chrono::milliseconds m_interval{10'000};
    std::function<EpochMs()> m_clock;
    quint64 m_generation = 0;
    quint64 m_asked = 0;
    EpochMs m_askedAt = 0;
    EpochMs m_duration = 0;

    bool m_sampling = false;
};

} // namespace dlo
