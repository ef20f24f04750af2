// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/progress/progressreader.h"

#include <QCoreApplication>

namespace dlo {

//! The message counts of a destination, and the settings that are needed to interpret them.
struct CountSample
{
    Queue destination = {};
    std::vector<Queue> retryQueues = {};
    EpochMs lagMs = 0; //!< the counts may be this old
    EpochMs delayMs = 0; //!< before a new message can be received
    //! Whether the destination has a message that is as old as the copies, where the broker shows that.
    std::optional<bool> hasOldMessages = std::nullopt;
};

/*! Estimates the consumers' progress on a broker that only has late counts of ready, delayed and in-flight messages.

    Nothing passes before the counts must include the copies: until then, even a rise and fall by their number can be
    earlier traffic, such as the originals. Afterwards, the copies have passed when the queue was seen empty twice, or
    when its backlog has been received and a failing copy has had time to reach the DLQ.

    Pure. One object judges one sample, and must not outlive its arguments. */
class CountEstimate
{
    Q_DECLARE_TR_FUNCTIONS(CountEstimate)
public:
    [[nodiscard]] static QJsonObject baseline(const CountSample &sample);
    [[nodiscard]] static ProgressForecast forecast(const DestinationCopies &planned, const CountSample &sample);
    [[nodiscard]] static bool hasPassed(const ProgressHistory &history);

    CountEstimate(const DestinationCopies &copies, const CountSample &sample, ProgressHistory &history, EpochMs now);

    //! Adds the sample to the history. Call it once.
    [[nodiscard]] ConsumerProgress judge();
    //! After judge(): the copies are so old that a second empty sample counts without a pause.
    [[nodiscard]] bool canConfirmAtOnce() const;

private:
    //! A time of 0 means "not yet".
    struct State
    {
        EpochMs sampledAt = 0;
        qint64 depth = 0; //!< at sampledAt
        qint64 usualDepth = 0; //!< without the copies
        qint64 rises = 0; //!< samples with more messages than the one before
        EpochMs fellAt = 0;
        EpochMs stalledSince = 0; //!< messages are ready, and none is taken
        EpochMs lastEmptyAt = 0;
        EpochMs longestOccupied = 0; //!< the longest time without an empty sample
        EpochMs retryingAt = 0; //!< when a retry queue last may have had a copy
        QHash<QString, qint64> unrelatedRetries = {}; //!< by retry queue: messages from before the copies

        // Since the counts include the copies:
        EpochMs firstEmptyAt = 0;
        EpochMs measuredAt = 0;
        qint64 backlog = 0; //!< ready at measuredAt
        qint64 ahead = 0; //!< what is left of it
        qint64 inFlightMs = 0; //!< summed over messages, and not yet deducted from the backlog
        qint64 lowestDepth = 0;
        EpochMs reachedAt = 0; //!< the backlog has been received
        EpochMs passedAt = 0;

        [[nodiscard]] static auto numbers();
        [[nodiscard]] static State fromJson(const QJsonObject &json);
        [[nodiscard]] QJsonObject toJson() const;
    };

    void noteCounts();
    void noteRetryQueues();
    void advanceBacklog();
    [[nodiscard]] ConsumerProgress decide();
    [[nodiscard]] ConsumerProgress confirmEmpty();
    [[nodiscard]] ConsumerProgress awaitBacklog() const;
    [[nodiscard]] ConsumerProgress awaitRetries();
    [[nodiscard]] ConsumerProgress pass();
    [[nodiscard]] ConsumerProgress report(ConsumerProgress::Status status,
                                          std::optional<EpochMs> until = std::nullopt) const;
    [[nodiscard]] EpochMs countedAt() const;
    [[nodiscard]] bool hasTraffic() const;
    [[nodiscard]] bool isStalledFor(EpochMs duration) const;
    [[nodiscard]] bool haveCopiesReappeared() const;

    const DestinationCopies &m_copies;
    const CountSample &m_sample;
    ProgressHistory &m_history;
    EpochMs m_now;
    qint64 m_depth;
    qint64 m_ready;
    qint64 m_inFlight;
    State m_state;
    std::vector<Queue> m_busyRetryQueues;
};

} // namespace dlo
