// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/job.h"
#include "redrive/preflight/preflightcheck.h"
#include "redrive/preflight/subjectorder.h"

#include <QCoreApplication>

namespace dlo {

//! Whether consumers get the messages in their original order.
class OrderCheck final : public PreflightCheck
{
    Q_DECLARE_TR_FUNCTIONS(OrderCheck)
public:
    explicit OrderCheck(PreflightContext &shared);

    void add(const CheckedMessage &message) override;
    void addLeft(RedriveLanes::Row row) override;
    QCoro::Task<> finish() override;

private:
    void checkPositions(const CheckedMessage &message);
    void checkRedrives(const CheckedMessage &message, std::optional<size_t> key);
    [[nodiscard]] Job<Overtaking> compareWithLoadedList() const;
    QCoro::Task<> findOvertaken();
    QCoro::Task<> findSingleConsumers(Overtaking *found);
    QCoro::Task<std::shared_ptr<const EntryList>> relatedInDlqs(std::shared_ptr<const SubjectOrder> subjects);
    //! \a inDlq: some of \a found overtake a message that is not in the plan. \a hasGaps: one that was not read.
    QCoro::Task<> narrow(Overtaking found, bool inDlq, bool hasGaps);
    void describe(const QString &source, const Overtaking &found, const QString &field);
    QCoro::Task<> findUnordered();

    std::vector<bool> m_isSent; //!< by row
    std::vector<SubjectOrder::Row> m_rows;
    QHash<quint32, DeadLetter> m_decrypted; //!< by row
    OvertakeCheck m_withinPlan; //!< of its messages that are refused
    OffsetReuseCheck m_offsetReuse;
    QHash<RedriveLanes::Partition, QString> m_lists; //!< the consumer group or DLQ partition of the first message
    QHash<size_t, int> m_redrivesOfKey; //!< of its latest message
    QHash<RedriveLanes::Partition, int> m_redrivesInLane;
    Overtaking m_afterRedrive;
    QSet<QString> m_unordered; //!< destinations of several messages from one partition
    qsizetype m_sharingKey = 0; //!< messages with the order key of an earlier one
    bool m_lacksPositions = false;
    bool m_reusesOffsets = false;
};

} // namespace dlo
