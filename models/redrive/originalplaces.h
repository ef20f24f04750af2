// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/failures/failurerules.h"
#include "redrive/redrivelanes.h"

#include <QPointer>

namespace dlo {

class Journal;

//! Where the dead letters that are failed copies stood before their first redrive. A cheap value; any thread.
class OriginalPlaces
{
public:
    struct Place
    {
        DeadLetter original = {}; //!< without its payload
        qint64 entry = 0; //!< JournalEntry::id of its first redrive
    };

    //! Of the newest repeat failures that the journal has for \a broker. Empty if it cannot be read. GUI thread.
    static QCoro::Task<OriginalPlaces> read(QPointer<Journal> journal, QString broker, FailureRules rules);

    //! \a failure: the dead letter that the copy of \a sent became. Call it in the order of sending.
    //! \a movedAs: the transaction ID with which that was sent on, as into a parking queue; may be empty.
    void add(DeadLetter sent, qint64 entry, const LetterKey &failure, const QString &movedAs);
    [[nodiscard]] bool isEmpty() const { return m_places.isEmpty(); }
    [[nodiscard]] bool contains(const LetterKey &key) const;
    //! Null unless \a letter is a copy whose original was in the same partition.
    [[nodiscard]] const Place *of(const DeadLetter &letter) const;
    //! \a letter with the positions, times and IDs of its original, for comparing orders. Nothing without of().
    [[nodiscard]] std::optional<DeadLetter> atOriginalPlace(const DeadLetter &letter) const;

private:
    [[nodiscard]] const Place *find(const LetterKey &key) const;

    QHash<QString, LetterKey> m_moved; //!< keys of m_places, by transaction ID
    QHash<LetterKey, Place> m_places; //!< by addressOf() the failure, or else by its key
};

//! \a rows of one lane, which are in the order of the DLQ, with the failed copies among them at their original places.
[[nodiscard]] std::vector<RedriveLanes::Row> inOriginalOrder(const std::vector<RedriveLanes::Row> &rows,
                                                             const PlannedLetters &letters,
                                                             const OriginalPlaces &places, RedriveLanes::Order order);

} // namespace dlo
