// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/brokerclock.h"
#include "brokers/queen/queenlink.h"
#include "brokers/storedpayloads.h"
#include "base/core/wakeup.h"

#include <QDeadlineTimer>
#include <QSet>
#include <QTimer>

#include <deque>

namespace dlo::queen {

//! A message in its partition.
struct LoggedMessage
{
    QString id = {};
    QString transactionId = {};
    EpochMs createdAt = 0;
    std::optional<QByteArray> payload = std::nullopt; //!< of a pop, if a list could have rounded it
};

/*! Gets stored payloads from the only route that has them before 2.7: a pop, here as a consumer group of its own that
    is deleted at once (queen-http.md, "Reading the stored bytes"). See StoredPayloads.

    Made by std::make_shared, so that a pending call keeps it alive. GUI thread. */
class QueenPopper : public std::enable_shared_from_this<QueenPopper>
{
public:
    QueenPopper(QueenLink *link, BrokerClock clock);

    [[nodiscard]] bool mayRead() const;
    void forgetRefusal() { m_isRefused = false; }
    //! Empty: the broker no longer has the message of \a letter.
    QCoro::Task<Result<std::optional<LoggedMessage>>> locate(DeadLetter letter);
    QCoro::Task<std::vector<StoredPayloads::Payload>> read(std::vector<DeadLetter> letters);
    //! Ends the reads in progress, and returns when their groups are deleted.
    QCoro::Task<> finish();

private:
    struct Reading;

    QCoro::Task<> readPartitions(Reading *reading);
    QCoro::Task<StoredPayloads::Payload> readOne(Reading *reading, const DeadLetter *letter);
    QCoro::Task<StoredPayloads::Payload> popUpTo(LoggedMessage wanted, const DeadLetter *letter, QString group,
                                                 bool readsAhead);
    QCoro::Task<Result<void>> deleteGroup(QString group);
    QCoro::Task<> deleteLeftovers();
    void keepAhead(const QString &partitionId, const LoggedMessage &message);
    [[nodiscard]] std::optional<QByteArray> takeAhead(const DeadLetter &letter);

    QPointer<QueenLink> m_link;
    BrokerClock m_clock;
    bool m_isRefused = false;
    QSet<QString> m_undeleted; //!< our own groups that are no longer in use
    QDeadlineTimer m_listingDue;
    //! What was popped behind a wanted message, by partition ID and transaction ID. A run often wants it next.
    QHash<std::pair<QString, QString>, LoggedMessage> m_ahead;
    qsizetype m_aheadBytes = 0;
    QTimer m_aheadExpiry;
    int m_reads = 0;
    std::vector<std::shared_ptr<Wakeup>> m_finishing;
};

} // namespace dlo::queen
