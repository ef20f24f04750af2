// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/sqs/sqslink.h"
#include "brokers/sqs/sqsqueues.h"

#include <QHash>

#include <memory>
#include <vector>

namespace dlo::sqs {

/*! What is known of the queues of one endpoint: their addresses, their attributes when last read, and whose dead
   letters lie in which. GUI thread; made by std::make_shared. */
class SqsCatalogue : public std::enable_shared_from_this<SqsCatalogue>
{
public:
    explicit SqsCatalogue(std::shared_ptr<SqsLink> link);

    /*! Reads all anew: ListQueues page by page, the attributes of each, a few at a time, and the sources of those that
       are dead-letter queues or look like ones. A queue that is deleted meanwhile is left out; one whose attributes
       this credential may not read has a name only. */
    [[nodiscard]] QCoro::Task<Result<void>> readAll();
    [[nodiscard]] bool isComplete() const { return m_complete; }
    //! The last readAll() was denied ListQueues and read the queues that the user entered (queuesOption) instead.
    [[nodiscard]] bool hasOnlyEnteredQueues() const { return m_onlyEntered; }
    //! By ListDeadLetterSourceQueues or, where that is not available, by the policies of the listed queues.
    [[nodiscard]] QCoro::Task<Result<QueueRole>> role(QString name);

    //! In order of their names, as values of the interface.
    [[nodiscard]] std::vector<Queue> queues() const;
    //! Names of the queues in which dead letters of others lie.
    [[nodiscard]] QStringList deadLetterQueues() const;
    //! What was read last; null: nothing.
    [[nodiscard]] const QueueFacts *known(const QString &name) const;

    /*! The attributes of \a name now. Errors: those of canonicalQueueName(), which gives QueueFacts::name;
       NotFound when there is no such queue (any more), which is forgotten then. */
    [[nodiscard]] QCoro::Task<Result<QueueFacts>> facts(QString name);
    //! The same, but as last read where that is known.
    [[nodiscard]] QCoro::Task<Result<QueueFacts>> knownFacts(QString name);
    //! The attributes of several queues now, a few at a time. An error that concerns one queue alone leaves it out.
    [[nodiscard]] QCoro::Task<Result<std::vector<QueueFacts>>> factsOf(QStringList names);

private:
    struct Batch;
    [[nodiscard]] static QCoro::Task<> work(std::shared_ptr<SqsCatalogue> self, std::shared_ptr<Batch> batch);
    [[nodiscard]] QCoro::Task<Result<QStringList>> pages(QByteArray operation, QString queueUrl);
    [[nodiscard]] QCoro::Task<Result<void>> readSources();
    [[nodiscard]] QCoro::Task<Result<QHash<QString, QString>>> listUrls();
    [[nodiscard]] QCoro::Task<Result<QString>> urlOf(QString name);
    void remember(QueueFacts facts);
    void forget(const QString &name);
    void mapSources();

    std::shared_ptr<SqsLink> m_link;
    QHash<QString, QString> m_urls; //!< by name
    QHash<QString, QueueFacts> m_facts; //!< by name
    QHash<QString, QStringList> m_sources; //!< by name of the dead-letter queue
    bool m_complete = false;
    bool m_onlyEntered = false;
};

} // namespace dlo::sqs
