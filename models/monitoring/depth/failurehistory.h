// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "monitoring/depth/depthpoint.h"
#include "monitoring/depth/messagekind.h"
#include "brokers/failures/failurecause.h"

#include <QByteArray>

#include <memory>

namespace dlo {

//! When the dead letters with one failure cause arrived in a DLQ, and when they left it.
struct CauseHistory
{
    QByteArray key = {}; //!< GroupValue::key when grouping by error
    QString text = {}; //!< not masked
    qint64 count = 0; //!< still in the DLQ, including those without a failure time
    std::vector<EpochMs> arrivals = {}; //!< sorted; includes messages that have left
    std::vector<EpochMs> departures = {}; //!< sorted; of messages in \c arrivals
    //! Sorted. Others removed these messages between two reads. The earlier read counts as the departure.
    std::vector<EpochMs> lastSeen = {};
    std::vector<EpochMs> foundMissing = {}; //!< sorted; the later of those reads
    std::vector<EpochMs> untimedFound = {}; //!< sorted; the first read of each message that \c arrivals lacks
    std::vector<EpochMs> untimedGone = {}; //!< sorted; by then, those messages had left
    QStringList queues = {}; //!< the DLQs that have such messages
    QStringList sources = {}; //!< the queues that its messages failed in, where they name one
    QStringList aliases = {}; //!< otherNamesOf() some of its messages
    std::optional<EpochMs> firstFailure = std::nullopt; //!< the earliest ever read, also by earlier runs of the program
    //! When the program found it to be a new cause. Empty: it was there when the DLQ was first read.
    std::optional<EpochMs> discoveredAt = std::nullopt;
    FailureClass failureClass = FailureClass::Unclassified; //!< of one of its messages
    std::vector<KindCount> kinds = {}; //!< of those still in the DLQ; only in the history of one queue
    bool hasDecryptedValues = false; //!< \c text may have some
    bool isJustDiscovered = false; //!< no earlier history had \c discoveredAt

    [[nodiscard]] qint64 depthAt(EpochMs time) const; //!< a lower bound
    [[nodiscard]] qint64 doubtfulAt(EpochMs time) const; //!< messages beyond depthAt() that may still have been there
    [[nodiscard]] qint64 arrivedBetween(EpochMs after, EpochMs until) const;
    //! The count and the times of all \a parts, and nothing else.
    [[nodiscard]] static CauseHistory sumOf(const std::vector<const CauseHistory *> &parts);
};

//! The past of a DLQ according to its messages and the journal. A value; any thread.
struct FailureHistory
{
    static constexpr size_t maxCauses = 1000; //!< the others are combined into a last one, without key or text

    std::vector<CauseHistory> causes = {}; //!< largest first
    std::vector<EpochMs> expiries = {}; //!< sorted; of the messages that are still in the DLQ
    std::vector<EpochMs> ownRemovals = {}; //!< sorted; according to the journal
    EpochMs readAt = 0;
    qint64 untimed = 0; //!< messages without a failure time; those with only a send time count as arriving then
    bool isComplete = false; //!< every message in the DLQ was read
    //! LetterEntry::ageFrom() of the oldest message that is still in the DLQ. Empty if any message has none.
    std::optional<EpochMs> oldest = std::nullopt;

    [[nodiscard]] qint64 count() const; //!< still in the DLQ
    [[nodiscard]] qint64 depthAt(EpochMs time) const; //!< a lower bound
    //! What "new" means everywhere: the messages that arrived after \a time, whether or not they are still there.
    [[nodiscard]] qint64 arrivedAfter(EpochMs time) const;
    [[nodiscard]] qint64 removedAfter(EpochMs time) const; //!< by this program

    void add(const FailureHistory &other); //!< of another DLQ; call rankCauses() after the last
    void rankCauses();
};

//! How many of the sorted \a times are not later than \a until.
[[nodiscard]] qint64 timesUpTo(const std::vector<EpochMs> &times, EpochMs until);

using SharedFailureHistory = std::shared_ptr<const FailureHistory>;

} // namespace dlo
