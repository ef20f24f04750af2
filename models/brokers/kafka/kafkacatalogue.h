// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/kafka/kafkaconnection.h"
#include "brokers/kafka/topicroles.h"
#include "base/core/turns.h"

#include <QDeadlineTimer>

namespace dlo::kafka {

//! The topics of a cluster and their roles. Made by std::make_shared; its pending calls keep it alive. GUI thread.
class KafkaCatalogue : public std::enable_shared_from_this<KafkaCatalogue>
{
public:
    //! How many topics one listing may sample for failure headers.
    static constexpr qsizetype samplesPerListing = 32;
    //! With more topics than this, depth polls reuse the list for a minute.
    static constexpr size_t largeCluster = 200;

    KafkaCatalogue(std::shared_ptr<KafkaConnection> kafka, const QMap<QString, QString> &options);

    //! DLQs come with their depth and retention.
    QCoro::Task<Result<std::vector<Queue>>> queues(DeadLetterMarks marks);
    QCoro::Task<Result<std::vector<Queue>>> uncountedQueues(const DeadLetterMarks &marks);
    //! Samples those of \a names that are not known yet, however many other topics are waiting for that.
    QCoro::Task<Result<std::vector<Queue>>> queuesNamed(QStringList names, DeadLetterMarks marks);
    //! Without figures, and without the evidence of headers. Nothing, and no request, if the name suggests a live
    //! topic.
    QCoro::Task<std::optional<Queue>> roleByName(DeadLetterMarks marks, QString topic);
    QCoro::Task<Result<QueueRole>> role(QString topic, DeadLetterMarks marks);
    QCoro::Task<Result<QStringList>> deadLetterTopics(DeadLetterMarks marks);
    QCoro::Task<Result<std::vector<DepthReading>>> depth(DeadLetterMarks marks);
    [[nodiscard]] const QMap<QString, Error> &lookupErrors() const { return m_lookupErrors; }
    [[nodiscard]] const TopicRoles &roles() const { return m_roles; }

private:
    enum class Purpose : std::uint8_t
    {
        Description,
        Role, //!< only whether the named topics are DLQs
    };
    struct Sample
    {
        qint64 number = 0; //!< counts the samples of all topics; 0: there was none
        QDeadlineTimer next = QDeadlineTimer(0);
        bool toldNothing = true; //!< the topic was empty, or did not respond
        bool isRoleUncertain = true;
    };

    //! Lists the topics, samples some, and classifies them. With \a only, samples just those and the DLQs.
    QCoro::Task<Result<std::vector<Queue>>> discover(Freshness freshness, DeadLetterMarks marks,
                                                     std::optional<QStringList> only,
                                                     Purpose purpose = Purpose::Description);
    QCoro::Task<Result<std::vector<Queue>>> discoverInTurn(Freshness freshness, DeadLetterMarks marks,
                                                           std::optional<QStringList> only, Purpose purpose);
    QCoro::Task<> sample(QStringList topics);
    [[nodiscard]] QStringList dueForSampling(const std::vector<Queue> &queues, Freshness freshness,
                                             const std::optional<QStringList> &only, Purpose purpose) const;
    QCoro::Task<Result<std::vector<DepthReading>>> depthOf(QStringList topics);
    QCoro::Task<Result<std::vector<Queue>>> withFigures(std::vector<Queue> queues);

    const std::shared_ptr<KafkaConnection> m_kafka;
    const TopicRoles m_roles;
    const bool m_detectByHeaders;
    const std::shared_ptr<Turns> m_turns = std::make_shared<Turns>(); //!< one discovery at a time
    std::vector<TopicInfo> m_topics;
    std::vector<Queue> m_queues; //!< m_topics, classified
    QDeadlineTimer m_topicsValid;
    HeaderSources m_seen;
    QHash<QString, Sample> m_samples;
    qint64 m_sampleCount = 0;
    QMap<QString, Error> m_lookupErrors;
};

} // namespace dlo::kafka
