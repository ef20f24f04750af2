// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/brokerclock.h"
#include "brokers/capabilities.h"
#include "depth/failurehistory.h"
#include "session/failures/failurerecords.h"
#include "session/failures/knowncauses.h"

namespace dlo {

//! Combines the reads of one DLQ with the journal, so that each message counts once. For a worker.
class DlqTimeline
{
public:
    static constexpr size_t maxDeparted = 200'000;

    struct Built
    {
        FailureHistory history = {};
        CauseTraits traits = {};
    };

    void setIdentity(Identity identity) { m_identity = identity; }
    void apply(DlqRead read);
    void addRemovals(const JournalRemovals &removals);
    void clearRemovals() { m_journal = {}; }

    //! By consumer group; the empty name stands for the queue. Has only what was read. Times are by this computer's
    //! clock.
    [[nodiscard]] std::map<QString, Built> build(const BrokerClock &clock = {}) const;
    [[nodiscard]] const std::shared_ptr<const FailureRecords> &records() const { return m_records; } //!< sorted

private:
    void store(FailureRecords records);
    void noteCoverage(const DlqRead &read);
    void dropSurplus(FailureRecords &earlier, const DlqRead &read);
    [[nodiscard]] FailureRecords withRemovals() const;

    Identity m_identity = Identity::Weak;
    std::shared_ptr<const FailureRecords> m_records = std::make_shared<FailureRecords>();
    JournalRemovals m_journal;
    QHash<QString, bool> m_isComplete; //!< by DlqRead::group
    QSet<QString> m_groups{QString()};
    EpochMs m_wholeAt = 0; //!< DlqRead::startedAt of the last read of everything
    EpochMs m_startedAt = 0;
    EpochMs m_readAt = 0;
};

} // namespace dlo
