// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/broker.h"
#include "redrive/copymatcher.h"
#include "repeats/checktracker.h"
#include "redrive/failurequeues.h"

#include <QPointer>

namespace dlo {

class Journal;

/*! Makes a command's read of a DLQ a check for repeat failures. If the journal cannot be used, the runs stay unchecked.
 * Main thread; the broker and the journal outlive it. */
class ReadCheck
{
public:
    //! \a brokerKey: JournalEntry::broker.
    ReadCheck(Broker &broker, Journal &journal, QString brokerKey);

    QCoro::Task<> begin(); //!< before the first page
    QCoro::Task<> take(const std::vector<DeadLetter> *page);
    //! Only if the pages had every open dead letter of \a dlq, except for \a hidden ones. Returns why redrives
    //! from there stay unchecked.
    QCoro::Task<QStringList> finish(QString dlq, qint64 hidden);

    struct Copies
    {
        EpochMs firstSentAt = std::numeric_limits<EpochMs>::max();
        EpochMs oldestOriginalAt = std::numeric_limits<EpochMs>::max();
        QSet<QString> ids = {}; //!< redrive IDs and message IDs
        QSet<QByteArray> payloads = {}; //!< journalrow::hashOf()
        qint64 lastEntry = 0;
    };
    using Routes = QHash<failurequeues::Route, Copies>;
    static void add(Routes &routes, const SentLetters::Sent &sent);

    struct Survey
    {
        std::vector<Queue> queues = {};
        CheckObstacles obstacles = {};
    };
    static QCoro::Task<Result<Survey>> survey(QPointer<Broker> broker, Routes routes, QPointer<Journal> journal);
    //! What failed into \a dlq after the redrives and is marked as handled, perhaps by a colleague. Lists leave it out.
    static QCoro::Task<Result<std::vector<DeadLetter>>> handledSince(QPointer<Broker> broker, QString dlq,
                                                                     Routes routes);

private:
    Broker &m_broker;
    Journal &m_journal;
    QString m_brokerKey;
    CopyMatcher m_matcher;
    CheckTracker m_checks;
    Routes m_routes;
    EpochMs m_beganAt = 0;
    std::optional<EpochMs> m_unattributedAt;
    bool m_isRecorded = true;
};

} // namespace dlo
