// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/progress/progressreader.h"
#include "brokers/queen/queengroupprogress.h"
#include "brokers/queen/queenlink.h"
#include "brokers/queen/queenoffsets.h"
#include "brokers/queen/queenrouting.h"
#include "brokers/queen/queenfilingcheck.h"

#include <QCoreApplication>

#include <map>

namespace dlo::queen {

/*! Reads the samples for GroupProgress. Both parts of a ProgressHistory have one member for each consumer group.

    Those samples have every partition of the queue. Where 2.x has many, the offsets in the copies' receipts are
   compared with the group's positions instead. That takes a seek past the copies for their consumption. */
class QueenProgressReader final : public ProgressReader
{
    Q_DECLARE_TR_FUNCTIONS(QueenProgressReader)
public:
    QueenProgressReader(QueenLink *link, const BrokerClock &clock);

    [[nodiscard]] bool needsBaseline() const override { return true; }
    QCoro::Task<QJsonObject> baseline(DestinationCopies planned, EpochMs now) override;
    QCoro::Task<Result<void>> read(QSet<failurequeues::Route> routes) override;
    QCoro::Task<Result<ConsumerProgress>> progressOf(const DestinationCopies *copies, ProgressHistory *history,
                                                     EpochMs now) override;
    QCoro::Task<Result<ProgressForecast>> forecast(const DestinationCopies *planned) override;
    QCoro::Task<Result<ConsumerBacklog>> backlog(const DestinationCopies *copies) override;
    QCoro::Task<Result<UnfiledFailures>> unfiledFailures(const DestinationCopies *copies) override
    {
        return m_filing.ofRun(copies);
    }
    [[nodiscard]] QMap<QString, Offsets> receiptsSince(EpochMs time) const override;

private:
    struct QueueReading
    {
        QMap<QString, ConsumerGroup> groups = {};
        std::optional<QueueStorage> storage = std::nullopt;
        bool hasPartitions = false; //!< \c storage is more than the options
        bool isFollowed = false; //!< see followsOffsets()
        QHash<QString, Cursors> cursors = {}; //!< by group; none if the broker has no route for its name
    };

    QCoro::Task<QJsonObject> baselineOfGroups(DestinationCopies planned);
    QCoro::Task<Result<Cursors>> fetchCursors(QString queue, QString group, std::chrono::seconds timeout);
    QCoro::Task<Result<Offsets>> fetchPositions(ConsumerGroup group, QStringList partitions);
    //! These two complete a QueueReading.
    QCoro::Task<Result<void>> readStorageOf(QString name, bool withPartitions);
    QCoro::Task<Result<void>> readSample(QString destination, ConsumerGroup group);
    //! By name: the groups that can receive \a copies.
    [[nodiscard]] QMap<QString, ConsumerGroup> readersOf(const DestinationCopies &copies);
    //! Whether \a queue is wide, and its offsets can be read. If so, the receipts of its copies are kept from now on.
    QCoro::Task<bool> followsOffsets(QString queue);
    //! Empty if the offsets cannot tell. \a ends: after the last copy in each partition.
    QCoro::Task<Result<std::optional<ConsumerBacklog>>> backlogByOffsets(const DestinationCopies *copies,
                                                                         ConsumerGroup group,
                                                                         QHash<QString, qsizetype> counts,
                                                                         Offsets ends);
    QCoro::Task<Result<ConsumerBacklog>> backlogOfGroup(const DestinationCopies *copies, ConsumerGroup group,
                                                        QHash<QString, qsizetype> counts);
    QCoro::Task<Result<ConsumerProgress>> progressByCounters(const DestinationCopies *copies, ConsumerGroup group,
                                                             QHash<QString, qsizetype> counts, ProgressHistory *history,
                                                             EpochMs now);
    QCoro::Task<Result<ConsumerProgress>> progressOfGroup(const DestinationCopies *copies, ConsumerGroup group,
                                                          QHash<QString, qsizetype> counts, ProgressHistory *history,
                                                          EpochMs now);
    QCoro::Task<Result<CopyExpiry>> expiryOf(const DestinationCopies *copies);

    QPointer<QueenLink> m_link;
    Paths m_paths;
    Generation m_generation;
    FilingCheck m_filing;
    std::map<QString, QueueReading> m_queues;
    ReadingQueues m_readingQueues; //!< only if copies went to another queue than they came from
};

} // namespace dlo::queen
