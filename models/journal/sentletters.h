// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"
#include "journal/kinship.h"

#include <QByteArray>
#include <QHash>
#include <QSet>
#include <QString>

#include <cstddef>
#include <optional>
#include <utility>

namespace dlo {

/*! What was sent to one broker, to be found again among its dead letters: by hashes, so that a hundred thousand of each
   cost little. A letter is a sending that died when it lies in the queue the sending went to, failed after that
   (kinship::failedAfter()) and has its transaction id, or else the message id that the broker told for it.

   Where no id can tell, because the broker told none of what it put back (Queen before 1.6 gives a replay a new id each
   time, which is lost with the answer that was to tell it), the same bytes tell: but only of one sending and one
   message, and of a letter that failed later than the sending by both clocks as they are. What was encrypted is not the
   same bytes twice.

   Pure; one thread at a time. */
class SentLetters
{
public:
    struct Sent
    {
        qint64 id = 0; //!< of whoever asks: JournalEntry::id
        EpochMs at = 0;
        QString queue = {}; //!< that it went to
        QString transactionId = {}; //!< empty: not told
        QString messageId = {};
        LetterKey from = {}; //!< the letter that was sent: it is not what died again
        QByteArray content = {}; //!< as the one given to find(); empty: not known

        [[nodiscard]] static Sent of(const JournalEntry &entry);
    };
    struct Found
    {
        qint64 id = 0;
        MatchedBy by = MatchedBy::TransactionId;
        bool operator==(const Found &) const = default;
    };

    void add(const Sent &sent); //!< nothing happens when its id is here
    void remove(qint64 id);
    void removeBefore(EpochMs at); //!< those sent earlier
    [[nodiscard]] qsizetype size() const { return m_sent.size(); }
    [[nodiscard]] bool isEmpty() const { return m_sent.isEmpty(); }
    [[nodiscard]] Sent sent(qint64 id) const { return m_sent.value(id); }
    //! Of what went to \a queue the earliest time; nothing: nothing went there.
    [[nodiscard]] std::optional<EpochMs> earliest(const QString &queue) const;

    //! What to compare with Sent::messageId: a dead-letter record has its own offset, and names the one that failed.
    [[nodiscard]] static QString sourceIdOf(const DeadLetter &letter);
    //! Which sending \a letter was. Of several under the same id the last one before it failed.
    [[nodiscard]] std::optional<Found> find(const DeadLetter &letter) const;
    //! Was something sent of which only the content can tell, so that findByContent() may find \a letter?
    [[nodiscard]] bool needsContent(const DeadLetter &letter) const;
    //! Tells that \a letter has this content; a sending when that is the only one of it and no other message of the
    //! same content was told since.
    [[nodiscard]] std::optional<Found> findByContent(const DeadLetter &letter, const QByteArray &content);

private:
    [[nodiscard]] const Sent *last(const QMultiHash<QString, qint64> &ids, const QString &id,
                                   const DeadLetter &letter) const;
    [[nodiscard]] static bool isUntold(const Sent &sent);
    void noteEarliest(const Sent &sent);
    [[nodiscard]] static bool mayBe(const Sent &sent, const DeadLetter &letter);

    QHash<qint64, Sent> m_sent;
    QMultiHash<QString, qint64> m_byTransaction;
    QMultiHash<QString, qint64> m_byMessage;
    struct Alike
    {
        QSet<qint64> sent = {};
        QSet<size_t> seen = {}; //!< hashes of the messages that were told
    };
    QHash<std::pair<QString, QByteArray>, Alike> m_byContent; //!< by queue and content, of those that no id tells
    QHash<QString, qsizetype> m_untold; //!< how many those are, by queue
    QHash<QString, EpochMs> m_earliest; //!< by queue; what was removed is still counted
};

} // namespace dlo
