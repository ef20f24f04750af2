// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/progress/failurefinder.h"

namespace dlo {

//! Counts and reads what arrives in the DLQs that a run's copies can fail into. GUI thread; one call at a time.
class DlqArrivals
{
public:
    struct Growth
    {
        std::optional<qint64> messages = 0; //!< at most, since the last read(). Empty: only a read can tell.
        //! The counts of a large DLQ may be this old, and waiting for them is cheaper than reading it.
        EpochMs lagMs = 0;
    };

    //! Before anything is sent. After an error, growth() tries again.
    QCoro::Task<> begin(QPointer<Broker> broker, std::vector<DestinationCopies> planned);
    void noteRemoved(const QString &dlq) { ++m_dlqs[dlq].removed; }

    QCoro::Task<Result<Growth>> growth(QPointer<Broker> broker);
    //! After growth(): what has arrived. Where a broker cannot begin at the newest message, the others too.
    QCoro::Task<Result<std::vector<DeadLetter>>> read();
    //! Whether every destination is known to have a DLQ that keeps its failures now.
    QCoro::Task<Result<bool>> keepFailures(QPointer<Broker> broker);

private:
    struct Dlq
    {
        bool isWatched = false;
        std::optional<FailureFinder::Level> base = std::nullopt; //!< at the start or the last read
        FailureFinder::Level latest = {};
        qint64 removed = 0; //!< by the run, since \c base
        EpochMs readUpTo = 0; //!< by the broker's clock
        QSet<LetterKey> seen = {}; //!< without a count, a read returns whole pages, and so some messages again

        [[nodiscard]] std::optional<qint64> growth() const;
    };

    QCoro::Task<Result<void>> findDlqs(QPointer<Broker> broker);

    std::vector<DestinationCopies> m_planned;
    QPointer<Broker> m_broker; //!< of m_finder
    std::shared_ptr<FailureFinder> m_finder;
    std::map<QString, Dlq> m_dlqs;
    EpochMs m_beganAt = 0; //!< by the broker's clock
};

} // namespace dlo
