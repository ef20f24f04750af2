// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/progress/progressreader.h"
#include "brokers/queen/queengroupprogress.h"
#include "brokers/queen/queenlink.h"

#include <QCoreApplication>

#include <map>

namespace dlo::queen {

//! Reads the samples for GroupProgress. Both parts of a ProgressHistory have one member for each consumer group.
class QueenProgressReader final : public ProgressReader
{
    Q_DECLARE_TR_FUNCTIONS(QueenProgressReader)
public:
    explicit QueenProgressReader(QueenLink *link);

    [[nodiscard]] bool needsBaseline() const override { return true; }
    QCoro::Task<QJsonObject> baseline(DestinationCopies planned, EpochMs now) override;
    QCoro::Task<Result<void>> read(QSet<failurequeues::Route> routes) override;
    QCoro::Task<Result<ConsumerProgress>> progressOf(const DestinationCopies *copies, ProgressHistory *history,
                                                     EpochMs now) override;
    QCoro::Task<Result<ProgressForecast>> forecast(const DestinationCopies *planned) override;
    QCoro::Task<Result<ConsumerBacklog>> backlog(const DestinationCopies *copies) override;

private:
    struct QueueReading
    {
        QMap<QString, ConsumerGroup> groups = {};
        std::optional<QueueStorage> storage = std::nullopt;
        QHash<QString, Cursors> cursors = {}; //!< by group; none if the broker has no route for its name
    };

    QCoro::Task<Result<Cursors>> fetchCursors(QString queue, QString group, std::chrono::seconds timeout);
    //! Completes its QueueReading.
    QCoro::Task<Result<void>> readQueue(QString name, QStringList groups);
    QCoro::Task<Result<ConsumerProgress>> progressOfGroup(const DestinationCopies *copies, ConsumerGroup group,
                                                          QHash<QString, qsizetype> counts, ProgressHistory *history,
                                                          EpochMs now);
    QCoro::Task<Result<CopyExpiry>> expiryOf(const DestinationCopies *copies);

    QPointer<QueenLink> m_link;
    Paths m_paths;
    Generation m_generation;
    std::map<QString, QueueReading> m_queues;
};

} // namespace dlo::queen
