// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/probedinfo.h"
#include "brokers/sqs/sqsbatcher.h"
#include "brokers/sqs/sqssearch.h"

#include <QPointer>

#include <deque>

namespace dlo::sqs {

//! The state that an SqsClient shares with its readers, leases, sender and mover. Their pending calls keep it alive
//! after the client is gone; the link is closed by then. GUI thread.
class SqsConnection
{
public:
    SqsConnection(Broker *client, std::shared_ptr<SqsLink> opened);

    const std::shared_ptr<SqsLink> link;
    const std::shared_ptr<SqsCatalogue> catalogue;
    const std::shared_ptr<SqsBatcher> batcher = std::make_shared<SqsBatcher>(link);
    ProbedInfo info;
    //! Queues for which the user has confirmed receives despite a redrive policy (LetterQuery::whateverItDoes).
    QSet<QString> readAnyway;
    bool acceptsReadRisks = false; //!< the same for all queues

    [[nodiscard]] std::shared_ptr<SqsSearch> searchOf(const QString &queue);
    [[nodiscard]] std::shared_ptr<SqsHold> holdOf(const QString &queue) { return searchOf(queue)->hold(); }
    [[nodiscard]] QList<std::shared_ptr<SqsSearch>> searches() const { return m_searches.values(); }

    /*! Remembers that \a queue has had this message. False: that was known. A FIFO queue that meets a deduplication id
       again answers with the old message's id and stores nothing (brokers-http.md section 2.5). */
    bool noteId(const QString &queue, const QString &messageId);
    void noteIds(const DeadLetter &letter);

private:
    QPointer<Broker> m_client;
    QHash<QString, std::shared_ptr<SqsSearch>> m_searches; //!< by queue
    QSet<QString> m_ids;
    std::deque<QString> m_idOrder; //!< the oldest goes first
};

} // namespace dlo::sqs
