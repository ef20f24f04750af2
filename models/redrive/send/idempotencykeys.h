// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/broker.h"

#include <limits>

namespace dlo {

/*! Which copies keep the transaction ID of their original.

    A Queen consumer may pass a transaction ID that the producer chose to another service, as its idempotency key. If
    the error leaves open whether that service did the work, a copy with a fresh ID could make it do the work twice.
    The broker drops the original ID as a duplicate until its deduplication window has passed.

    A value, for any thread. of() judges a dead letter by itself, and surveyKeys() knows more. */
class IdempotencyKeys
{
public:
    IdempotencyKeys() = default; //!< no ID is a key
    [[nodiscard]] static IdempotencyKeys of(const Broker *broker);

    //! \a originals: the transaction IDs of earlier dead letters, by those of their copies.
    void addCopies(const QMultiHash<QString, QString> &originals);
    void addFailures(const std::vector<DeadLetter> &letters); //!< which may be of the same messages
    void setWindow(const QString &queue, std::chrono::seconds window) { m_windows.insert(queue, window); }

    [[nodiscard]] bool applies() const { return m_deduplication != Deduplication::None; }
    //! The producer chose it, or the ID of the message that this is a copy of. Quick.
    [[nodiscard]] bool hasChosenId(const QString &transactionId) const;
    //! The consumer groups that may have done the work under that ID. Searches the error, and may search the payload.
    [[nodiscard]] QStringList groupsInDoubt(const DeadLetter &letter) const;
    [[nodiscard]] bool isKey(const DeadLetter &letter) const { return !groupsInDoubt(letter).isEmpty(); }
    /*! Until when, by this computer's clock, \a to would drop the ID of \a letter. Empty: it accepts the ID. A window
        that is not known is taken for the broker's default. */
    [[nodiscard]] std::optional<EpochMs> droppedUntil(const DeadLetter &letter, const Destination &to) const;
    //! Within the window, a message is sent only after the user's answer or override, and then needs a fresh ID.
    [[nodiscard]] bool keepsId(const DeadLetter &letter, const Destination &to) const;

    static constexpr EpochMs forever = std::numeric_limits<EpochMs>::max();

private:
    [[nodiscard]] bool isInDoubt(const DeadLetter &letter) const; //!< for its own group

    Deduplication m_deduplication = Deduplication::None;
    bool m_tellsWindows = false;
    BrokerClock m_clock;
    QHash<QString, std::chrono::seconds> m_windows;
    QSet<QString> m_inherited; //!< the IDs of copies whose first original had a chosen one
    QSet<QString> m_kept; //!< the IDs that an earlier copy has kept
    QHash<size_t, QStringList> m_groupsInDoubt; //!< by message
};

//! A redrive has given it to a copy.
[[nodiscard]] bool isCopyId(const QString &transactionId);
//! The call may have been carried out although the consumer saw \a error, as after a timeout or a lost connection.
[[nodiscard]] bool leavesOutcomeOpen(const QString &error);

} // namespace dlo
