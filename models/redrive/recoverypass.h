// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/broker.h"
#include "base/core/turns.h"
#include "journal/entries/brokertransactions.h"
#include "journal/entries/twinremovals.h"

#include <QHash>
#include <QPointer>
#include <QSet>
#include <QDateTime>

#include <chrono>

namespace dlo {

class PresenceCheck;

/*! What the entries of one resolve share: the listing of their DLQ. On a broker that identifies messages by content
    (Broker::twinsOf()), every pass through a queue counts as a delivery, so they use one lease, and at most one read.
    Destroying it releases the lease. GUI thread. */
class RecoveryPass
{
public:
    //! What a complete read of a queue found.
    struct Census
    {
        EpochMs begun = 0;
        QHash<QString, qint64> counts = {}; //!< by Broker::Twins::content
        QSet<QString> transactionIds = {};
    };

    //! One or more identical messages, as a read found them.
    struct Listed
    {
        LetterKey content = {}; //!< its row ID is Broker::Twins::content
        qint64 count = 0;
        qint64 place = 0; //!< of the last of them
        std::optional<EpochMs> failedAt = std::nullopt;
        bool hasId = false;
        bool isPersistent = true; //!< see FailureFinder
        bool keepsItsPlace = true;
    };
    //! What a read found, also if it did not see everything.
    struct Listing
    {
        EpochMs begun = 0;
        std::vector<Listed> contents = {};
        std::optional<Error> error = std::nullopt; //!< why a later read may find more
    };

    //! Reads \a queue unless it was read before. Releases the lease first, because held messages cannot be read.
    QCoro::Task<> count(QPointer<Broker> broker, QString queue, std::chrono::milliseconds limit);
    //! Unavailable "not-seen" if the queue was not read, or only in part.
    [[nodiscard]] Result<Census> census(const QString &queue) const;
    //! Of the read of count(). Only the first call has it.
    [[nodiscard]] Listing takeListing(const QString &queue) { return m_listings.take(queue); }
    [[nodiscard]] std::shared_ptr<Lease> lease(Broker &broker);

    //! Changes to \a entry are this pass's own, so they do not outdate its census.
    void noteHandled(qint64 entry) { m_handled.insert(entry); }
    [[nodiscard]] const QSet<qint64> &handled() const { return m_handled; }
    void noteRemoved(const QString &queue, const QString &content);

    std::shared_ptr<PresenceCheck> presence; //!< null: each entry lists the DLQ for itself
    QHash<qint64, Result<BrokerTransaction::State>> proofs; //!< by transaction; see proveTransaction()
    const std::shared_ptr<Turns> proofTurns = std::make_shared<Turns>();
    //! See lookUpCopy(): when the broker first responded, and the end of the last wait that was announced.
    std::optional<std::chrono::steady_clock::time_point> firstLookup;
    std::chrono::steady_clock::time_point announcedWait;

    //! When the pass began. Entries that have not changed since then had no request under way afterwards.
    const std::chrono::steady_clock::time_point begun = std::chrono::steady_clock::now();
    const EpochMs begunAt = QDateTime::currentMSecsSinceEpoch();

private:
    QHash<QString, Result<Census>> m_queues;
    QHash<QString, Listing> m_listings;
    QSet<qint64> m_handled;
    QPointer<Broker> m_leasedFrom;
    std::shared_ptr<Lease> m_lease;
};

enum class Surplus : std::uint8_t
{
    Proven, //!< the queue has more of the identical messages than should remain
    None,
    Doubtful,
};

/*! Whether the dead letter that \a entry is due to remove is still among the \a present identical messages. There
    were \a listed of them when its key was read. */
[[nodiscard]] Surplus surplusOf(const JournalEntry &entry, qint64 listed, qint64 present,
                                const std::vector<TwinRemoval> &others);

} // namespace dlo
