// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/capabilities.h"
#include "journal/journal.h"

#include <QHash>
#include <QTimer>

namespace dlo {

class Session;

//! May what a person types over the payload of a letter be kept on disk, where it would lie in plain text?
enum class DraftRule : std::uint8_t
{
    Keep,
    Encrypted, //!< the payload is, or was when it came
    EncryptedQueue, //!< by the queue's options
    NotKnown, //!< the broker may decrypt without a word, and it did not tell whether the queue is an encrypted one
    Temporary //!< the connection ends with the program, and its letters with it
};

//! What the user enters beside a destination queue.
enum class PartitionKind : std::uint8_t
{
    None,
    Name,
    Number,
    FifoGroup, //!< only for a FIFO queue, which also takes a deduplication ID
};

/*! Decides whether an action is allowed on a connection now, and if not, why. Follows the journal's unresolved entries,
    because they block further actions. Session::permissionsChanged() reports every change. GUI thread. */
class ActionPolicy final : public QObject
{
    Q_OBJECT
public:
    explicit ActionPolicy(Session &session);

    //! False if no version of this broker has it: its commands are hidden.
    [[nodiscard]] bool exists(Ability ability) const;
    //! For unedited messages: the broker's own replay where it is available, because that keeps more of them.
    [[nodiscard]] RedriveAction preferredRedrive() const;
    //! A message stays on the broker and is marked instead of deleted; without \a letter, as a rule.
    [[nodiscard]] bool marksHandled(const LetterKey &letter = {}) const;
    //! The user may have a preview read the queue.
    [[nodiscard]] bool previewReadsOnRequest() const;
    //! The broker reports no failure time, and a receive count that includes our reads in place of retries.
    [[nodiscard]] bool countsOnlyReceives() const;
    [[nodiscard]] PartitionKind partitionKind() const;
    //! Dead letters are in queues of their own, and a redrive needs their source as its destination.
    [[nodiscard]] bool hasDlqs() const { return capabilities().deadLetterQueues; }
    [[nodiscard]] bool hasRouting() const { return capabilities().hasExchanges; }
    [[nodiscard]] bool hasHeaders() const { return capabilities().headers.carried; }
    [[nodiscard]] bool lettersHaveGroups() const { return capabilities().lettersHaveGroups(); }
    //! Handled messages can be listed and reopened.
    [[nodiscard]] bool listsHandled() const { return capabilities().readsRanges; }
    //! Reading has no side effects, so it needs no request from the user.
    [[nodiscard]] bool mayReadUnasked() const { return capabilities().reading == ReadEffect::None; }

    //! \a letter null: nothing (or more than one) is selected.
    [[nodiscard]] Permission may(RedriveAction action, const DeadLetter *letter) const;
    [[nodiscard]] Permission mayReplayElsewhere(const DeadLetter *letter) const;
    //! Busy also while a run has letters left; UnknownOutcome while any action on a letter of \a queue has one.
    [[nodiscard]] Permission mayPurge(const QString &queue, const QString &group = {}) const;
    //! As mayPurge(), for a server-side redrive; Busy also while one of this queue is running.
    [[nodiscard]] Permission mayMoveAll(const QString &queue) const;
    [[nodiscard]] Permission maySetPolicy() const;
    [[nodiscard]] Permission mayReopen() const;
    //! \a letter as it was listed; \a shown: how what is on the screen is protected.
    [[nodiscard]] DraftRule draftRule(const DeadLetter &letter, Protection shown) const;

    //! The journal entry because of which may() says UnknownOutcome.
    [[nodiscard]] std::optional<JournalEntry> unresolved(const LetterKey &key) const;
    //! All such entries of this broker, whichever connection began them, newest first.
    [[nodiscard]] QList<JournalEntry> unfinished() const;
    QCoro::Task<void> readUnresolved();

Q_SIGNALS:
    void changed();

private:
    [[nodiscard]] const Capabilities &capabilities() const;
    [[nodiscard]] Permission mayAtAll(RedriveAction action, bool elsewhere) const;
    [[nodiscard]] Permission mayWith(RedriveAction action, bool elsewhere, const DeadLetter *letter) const;
    [[nodiscard]] Permission mayWithAll(RedriveAction action, const QString &queue, const QString &group) const;

    Session &m_session;
    QHash<LetterKey, JournalEntry> m_unresolved;
    quint64 m_readings = 0; //!< only the newest counts
    QTimer m_readSoon;
};

} // namespace dlo
