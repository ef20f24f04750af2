// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/losslog.h"
#include "brokers/values.h"
#include "base/core/result.h"
#include "base/core/turns.h"

namespace dlo {

//! What earlier reads have observed of one queue.
struct DeliveryRecord
{
    int deliveries = 0; //!< the highest delivery count of any message
    EpochMs savedAt = 0; //!< by this computer's clock
    bool isInStatistics = false; //!< the broker's statistics already showed these messages
    bool hasRenewalFailed = false;
};

/*! Keeps a DeliveryRecord per queue of one broker, in small files that windows and commands share. GUI thread; the
    files are accessed on a worker, in the order of the calls. */
class DeliveryStore
{
public:
    static constexpr QLatin1StringView unreadableCode{"deliveries-unreadable"};

    //! The files are kept beside \a journalFile. \a brokerKey is the journal's key, which a probe may change.
    DeliveryStore(const QString &journalFile, std::shared_ptr<const QString> brokerKey);

    //! A missing file gives an empty record. Unavailable unreadableCode, with the path as serverText.
    QCoro::Task<Result<DeliveryRecord>> load(QString queue) const;
    //! Unavailable "deliveries-not-saved".
    QCoro::Task<Result<void>> save(QString queue, DeliveryRecord record) const;

    [[nodiscard]] LossLog &lossLog() { return m_lossLog; }

private:
    [[nodiscard]] QString pathOf(const QString &queue) const;

    QString m_folder;
    std::shared_ptr<const QString> m_brokerKey;
    LossLog m_lossLog;
    std::shared_ptr<Turns> m_turns = std::make_shared<Turns>();
};

} // namespace dlo
