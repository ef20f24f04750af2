// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/endpointoptions.h"
#include "brokers/sqs/sqslink.h"
#include "brokers/sqs/sqsqueues.h"
#include "base/core/turns.h"

#include <QHash>
#include <QSet>

#include <memory>
#include <vector>

namespace dlo::sqs {

/*! What is known of the queues of one endpoint: their URLs, their attributes when last read, and which is the DLQ of
    which. Every request is billed, so only readAll() reads the whole account. GUI thread; made by std::make_shared. */
class SqsCatalogue : public std::enable_shared_from_this<SqsCatalogue>
{
public:
    explicit SqsCatalogue(std::shared_ptr<SqsLink> link);

    void setPrefix(QString prefix) { m_prefix = std::move(prefix); } //!< queuePrefixOption
    //! Queues that belong to the list even if ListQueues does not return them.
    void setUserQueues(const QStringList &added, const DeadLetterMarks &marks);

    /*! Lists the queues and reads the attributes of each, a few at a time. Concurrent calls share one pass. A queue
       that is deleted meanwhile is left out; one whose attributes cannot be read has a name and an entry in errors().
     */
    [[nodiscard]] QCoro::Task<Result<void>> readAll();
    //! Like readAll(), but reads only new queues and a twelfth of those that are not DLQs, which may gain a policy.
    [[nodiscard]] QCoro::Task<Result<void>> discover();
    [[nodiscard]] QCoro::Task<Result<QStringList>> names(); //!< as ListQueues has them now
    [[nodiscard]] qint64 requestsPerDiscovery() const;
    [[nodiscard]] bool isComplete() const { return m_complete; }
    //! The last pass was denied ListQueues and has only the user's queues.
    [[nodiscard]] bool hasOnlyEnteredQueues() const { return m_onlyEntered; }
    //! By a mark, by ListDeadLetterSourceQueues or, where that is not available, by the policies of the listed queues.
    [[nodiscard]] QCoro::Task<Result<QueueRole>> role(QString name);

    //! See canonicalQueueName(). An invalid name is returned unchanged.
    [[nodiscard]] QString canonical(const QString &name) const;
    //! Sorted by name.
    [[nodiscard]] std::vector<Queue> queues() const;
    //! Reads the attributes and sources of \a names. Those that do not exist are left out.
    [[nodiscard]] QCoro::Task<Result<std::vector<Queue>>> queuesNamed(QStringList names);
    //! Names of the listed queues that have a source or a mark.
    [[nodiscard]] QStringList deadLetterQueues() const;
    //! What was read last; null: nothing.
    [[nodiscard]] const QueueFacts *known(const QString &name) const;
    [[nodiscard]] EpochMs readAt(const QString &name) const { return m_readAt.value(name); }
    [[nodiscard]] std::vector<Queue> describe(QStringList names) const;
    //! By queue, why its attributes could not be read the last time.
    [[nodiscard]] const QMap<QString, Error> &errors() const { return m_errors; }

    /*! The attributes of \a name now. Errors: those of canonicalQueueName(), which gives QueueFacts::name;
       NotFound when there is no such queue (any more), which is forgotten then. */
    [[nodiscard]] QCoro::Task<Result<QueueFacts>> facts(QString name);
    //! The same, but as last read where that is known.
    [[nodiscard]] QCoro::Task<Result<QueueFacts>> knownFacts(QString name);
    //! Like knownFacts(), for a queue on which only SendMessage may be allowed. Then only name, url and fifo are set.
    [[nodiscard]] QCoro::Task<Result<QueueFacts>> destination(QString name);
    //! Reads the attributes of several queues, a few at a time. An error that concerns one queue goes to errors().
    [[nodiscard]] QCoro::Task<Result<void>> readFacts(QStringList names);

private:
    enum class Pass : std::uint8_t
    {
        Everything,
        Discovery
    };
    using Step = QCoro::Task<Result<void>> (SqsCatalogue::*)(QString name);
    struct Batch;
    [[nodiscard]] static QCoro::Task<> work(std::shared_ptr<SqsCatalogue> self, std::shared_ptr<Batch> batch);
    [[nodiscard]] QCoro::Task<Result<void>> forEach(QStringList names, Step step);
    [[nodiscard]] QCoro::Task<Result<void>> readAttributesOf(QString name);
    [[nodiscard]] QCoro::Task<Result<void>> readSourcesOf(QString name);
    [[nodiscard]] QCoro::Task<Result<void>> readInTurn(Pass pass);
    [[nodiscard]] QCoro::Task<Result<void>> read(Pass pass);
    [[nodiscard]] QCoro::Task<Result<void>> list();
    [[nodiscard]] QCoro::Task<Result<QStringList>> pages(QByteArray operation, QString queueUrl);
    [[nodiscard]] QCoro::Task<Result<QString>> urlOf(QString name);
    [[nodiscard]] QString derivedUrl(const QString &name) const;
    [[nodiscard]] QStringList otherQueues() const;
    [[nodiscard]] QStringList nextToReread();
    [[nodiscard]] QStringList withHiddenSources(QStringList names) const;
    void remember(QueueFacts facts);
    void forget(const QString &name);

    std::shared_ptr<SqsLink> m_link;
    QString m_prefix;
    QStringList m_added;
    DeadLetterMarks m_marks; //!< by canonical name
    QSet<QString> m_listed;
    QHash<QString, QString> m_urls; //!< by name
    QHash<QString, QueueFacts> m_facts; //!< by name
    QHash<QString, EpochMs> m_readAt; //!< of m_facts
    QHash<QString, QString> m_targets; //!< the DLQ of each source queue, from its policy or the DLQ's list of sources
    QSet<QString> m_seenAsDlq; //!< a DLQ keeps its messages when its sources are deleted
    QMap<QString, Error> m_errors;
    QString m_lastReread;
    std::shared_ptr<Turns> m_passes = std::make_shared<Turns>();
    quint64 m_fullPasses = 0;
    Result<void> m_lastFullPass;
    bool m_complete = false;
    bool m_onlyEntered = false;
};

} // namespace dlo::sqs
