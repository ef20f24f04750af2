// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/kafka/commithistory.h"
#include "brokers/kafka/destinationlog.h"
#include "brokers/progress/progressreader.h"

#include <QCoreApplication>

namespace dlo::kafka {

//! Reads the groups and the destination, and applies CommitProgress to each required group and partition.
class KafkaProgress final : public ProgressReader
{
    Q_DECLARE_TR_FUNCTIONS(KafkaProgress)
public:
    KafkaProgress(Broker &client, std::shared_ptr<KafkaConnection> kafka);

    [[nodiscard]] bool needsBaseline() const override { return true; }
    //! Makes no request: listing the groups takes several, and a preview has usually just done it.
    QCoro::Task<QJsonObject> baseline(DestinationCopies planned, EpochMs now) override;
    QCoro::Task<Result<void>> read(QSet<failurequeues::Route> routes) override;
    QCoro::Task<Result<ConsumerProgress>> progressOf(const DestinationCopies *copies, ProgressHistory *history,
                                                     EpochMs now) override;
    QCoro::Task<Result<ProgressForecast>> forecast(const DestinationCopies *planned) override;
    QCoro::Task<Result<ConsumerBacklog>> backlog(const DestinationCopies *copies) override;

private:
    using Groups = std::vector<const GroupInfo *>;
    struct Check
    {
        const DestinationCopies *copies = nullptr;
        EpochMs now = 0;
        CommitHistory history = {};
        Groups groups = {};
        DestinationLog *log = nullptr;
        QMap<int, PartitionCopies> partitions = {};
    };

    [[nodiscard]] CommitHistory restore(const ProgressHistory &stored, const DestinationCopies &copies,
                                        EpochMs now) const;
    [[nodiscard]] std::expected<Groups, ConsumerProgress> groupsFor(const DestinationCopies &copies,
                                                                    const CommitHistory &history) const;
    QCoro::Task<Result<void>> refreshReadersOf(QString topic);
    QCoro::Task<Result<void>> addOtherFailedGroups(Check *check);
    QCoro::Task<Result<void>> locateCopies(Check *check);
    static QCoro::Task<Result<void>> locateByOffsets(Check *check);
    static QCoro::Task<Result<void>> locateByLastRecords(Check *check);
    static QCoro::Task<Result<ConsumerProgress>> progressOfGroup(Check *check, const GroupInfo *group);

    QPointer<Broker> m_client;
    std::shared_ptr<KafkaConnection> m_kafka;
    std::vector<GroupInfo> m_groups;
    std::map<QString, DestinationLog> m_logs;
};

} // namespace dlo::kafka
