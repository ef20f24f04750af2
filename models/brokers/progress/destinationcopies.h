// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/progress/shownretrytime.h"

#include <QMap>
#include <QSet>

#include <limits>

namespace dlo {

//! What a check needs to know about the copies that one redrive sent to one queue.
struct DestinationCopies
{
    QString queue = {};
    qsizetype count = 0;
    qsizetype failed = 0; //!< of those, found in a DLQ so far
    QSet<QString> origins = {}; //!< the DLQs that they came from
    EpochMs firstSentAt = std::numeric_limits<EpochMs>::max();
    EpochMs lastSentAt = 0;
    EpochMs oldestFailureAt = std::numeric_limits<EpochMs>::max(); //!< of the originals, by the broker's clock
    EpochMs newestFailureAt = 0;
    bool hasIds = true;
    //! How long a consumer of this queue can take to give up on a message, if the user has said so.
    std::optional<EpochMs> retryTimeMs = std::nullopt;

    struct CopyAddress
    {
        QString partition = {};
        QString transactionId = {}; //!< empty: unknown
    };
    CopyAddress firstCopy = {}; //!< in the order of the journal
    CopyAddress lastCopy = {};
    QSet<QString> partitions = {}; //!< that the copies went to, where partitions have names
    QMap<int, QList<qint64>> offsets = {}; //!< on a log, by partition; in no order
    bool hasOffsets = true; //!< every copy has one

    // From the originals:
    QSet<QString> groups = {}; //!< that failed them; has an empty name if an original names none
    //! By group and partition: the number of copies that stand for a dead letter of that group.
    QHash<QString, QHash<QString, qsizetype>> partitionsOfGroup = {};
    bool hasChangedPartition = false; //!< or queue
    bool failedHere = false; //!< an original came from this queue
    bool wasMovedByPolicy = false; //!< the broker dead-lettered an original, not its consumer
    bool dropsSecondFailure = false; //!< the consumer's framework does not dead-letter a copy again
    bool hasTransient = false; //!< a RabbitMQ restart loses a copy, also as a dead letter
    QStringList headerNames = {}; //!< of one original; they show the consumer's framework
    int retries = 0; //!< the most that an original had
    ShownRetryTime shownRetryTime = {};

    //! The user's retry time. Without one, the longer of \a assumedMs and the time that the originals show.
    [[nodiscard]] EpochMs retryTimeOr(EpochMs assumedMs) const;
    [[nodiscard]] QSet<std::pair<QString, QString>> routes() const; //!< from each origin to the queue

    struct Copy
    {
        LetterKey original = {};
        EpochMs startedAt = 0;
        EpochMs completedAt = 0;
        QString transactionId = {};
        QString messageId = {};
    };
    void add(const Copy &copy);
    //! In place of add() and addOriginal(), for a copy that is not sent yet. \a times: for so many alike.
    void addPlanned(const DeadLetter &original, const QString &partition, const QStringList &otherGroups = {},
                    qsizetype times = 1);
    //! \a partition: that its copy went to; empty: the original one. \a otherGroups failed the same message.
    //! Returns the name of the partition.
    QString addOriginal(const DeadLetter &original, const QString &partition, const QStringList &otherGroups = {},
                        qsizetype times = 1);
};

} // namespace dlo
