// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/brokerclock.h"
#include "brokers/values.h"
#include "journal/repeatmatch.h"

#include <QByteArray>
#include <QHash>
#include <QSet>
#include <QString>

#include <cstddef>
#include <optional>
#include <utility>

namespace dlo {

/*! The copies that were sent to one broker, indexed by their IDs. A dead letter is a copy's repeat failure if it comes
 * from the copy's destination, failed after the send, and has its transaction ID or message ID. With an ID that the
 * send created, it only has to be newer than the original, so that no error of this computer's clock hides it.
 *
 * A copy without IDs, such as a Queen replay whose response was lost, is matched by its payload if no other copy or
 * dead letter has the same one. Pure; one thread at a time. */
class CopyIndex
{
public:
    struct Copy
    {
        qint64 id = 0; //!< JournalEntry::id
        EpochMs at = 0; //!< by the broker's clock
        QString queue = {}; //!< the destination
        QString transactionId = {}; //!< empty: unknown
        QString messageId = {};
        LetterKey from = {}; //!< the original dead letter
        QByteArray content = {}; //!< the hash of the payload; empty: unknown
        EpochMs uncertainty = 0; //!< how much earlier than \c at it may have been sent
        //! When an earlier copy with the same transaction ID failed, by the broker's clock.
        std::optional<EpochMs> previousFailureAt = std::nullopt;

        [[nodiscard]] static Copy of(const JournalEntry &entry, const BrokerClock &clock);
        [[nodiscard]] EpochMs earliestAt() const { return at - uncertainty; }
    };
    struct Found
    {
        qint64 id = 0;
        MatchedBy by = MatchedBy::TransactionId;
        bool operator==(const Found &) const = default;
    };

    void add(const Copy &sent); //!< ignores a known ID
    void remove(qint64 id);
    [[nodiscard]] qsizetype size() const { return m_sent.size(); }
    [[nodiscard]] bool isEmpty() const { return m_sent.isEmpty(); }
    [[nodiscard]] Copy sent(qint64 id) const { return m_sent.value(id); }
    //! When the first copy was sent to \a queue, if any was.
    [[nodiscard]] std::optional<EpochMs> earliest(const QString &queue) const;

    //! What to compare with Copy::messageId: a dead-letter record has its own offset, and names the one that failed.
    [[nodiscard]] static QString sourceIdOf(const DeadLetter &letter);
    //! Among copies with the same ID, the last one that was sent before \a letter failed.
    [[nodiscard]] std::optional<Found> find(const DeadLetter &letter) const;
    [[nodiscard]] std::optional<qint64> findByRedriveId(const QString &id) const;
    //! A copy without IDs went to the source of \a letter, so findByContent() may find it.
    [[nodiscard]] bool needsContent(const DeadLetter &letter) const;
    //! Finds a copy only while it is the only one with \a content, and \a letter the only dead letter.
    [[nodiscard]] std::optional<Found> findByContent(const DeadLetter &letter, const QByteArray &content);

private:
    [[nodiscard]] const Copy *last(const QMultiHash<QString, qint64> &ids, const QString &id,
                                   const DeadLetter &letter) const;
    [[nodiscard]] static bool hasNoId(const Copy &sent);
    [[nodiscard]] static bool mayBe(const Copy &sent, const DeadLetter &letter);

    QHash<qint64, Copy> m_sent;
    QMultiHash<QString, qint64> m_byTransaction;
    QMultiHash<QString, qint64> m_byMessage;
    struct EqualCopies
    {
        QSet<qint64> sent = {};
        QSet<size_t> seen = {}; //!< hashes of the dead letters with this payload
    };
    QHash<std::pair<QString, QByteArray>, EqualCopies> m_byContent; //!< copies without IDs, by queue and payload
    QHash<QString, qsizetype> m_withoutId; //!< their number, by queue
    QHash<QString, EpochMs> m_earliest; //!< by queue; what was removed is still counted
};

} // namespace dlo
