// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/dlqscan.h"
#include "triage/find/dlqlisting.h"
#include "triage/find/findresults.h"

namespace dlo {

class HitLimit;
class HitMatcher;
class Journal;
struct MergeInput;

//! Searches one DLQ, and keeps its hits. GUI thread.
class DlqReading final : public QObject
{
    Q_OBJECT
public:
    DlqReading(DlqTarget target, FindQuery query, std::shared_ptr<HitLimit> limit, Journal &journal);
    ~DlqReading() override;

    //! The hits of an earlier read stay until this one is complete.
    void start(const FindSource &source);
    void stop(FindGap::Reason reason);
    void setMasks(const MaskRules &masks);

    [[nodiscard]] const DlqTarget &target() const { return m_target; }
    [[nodiscard]] const FindSource &source() const { return m_source; } //!< of the latest read
    [[nodiscard]] bool isRunning() const { return m_isRunning; }
    [[nodiscard]] bool isSearched() const { return m_isSearched; } //!< to its end
    [[nodiscard]] qint64 messages() const { return m_outcome.read; }
    [[nodiscard]] const std::vector<FindGap> &gaps() const { return m_gaps; }
    [[nodiscard]] const std::vector<FindCoverage::SideEffect> &sideEffects() const { return m_sideEffects; }
    void addTo(MergeInput &input) const;

Q_SIGNALS:
    void found(const dlo::FindHits &hits);
    void progressed();
    void ended(); //!< not after stop()

private:
    struct Page
    {
        std::shared_ptr<const FindHits> hits = nullptr;
        MaskRules masks = {};
    };

    QCoro::Task<> read(std::stop_token stop);
    QCoro::Task<> findRedrivesOfOthers(std::stop_token stop);
    QCoro::Task<> applyMasks();
    void addPage(FindHits hits, const MaskRules &masks);
    void recordOutcome();

    DlqTarget m_target;
    FindQuery m_query;
    std::shared_ptr<HitLimit> m_limit;
    Journal &m_journal;
    FindSource m_source;
    std::shared_ptr<HitMatcher> m_matcher;
    std::stop_source m_stop;
    std::vector<Page> m_pages;
    DlqScan::Outcome m_outcome;
    std::vector<FindGap> m_gaps;
    std::vector<FindCoverage::SideEffect> m_sideEffects;
    EpochMs m_startedAt = 0;
    bool m_isRunning = false;
    bool m_isSearched = false;
    bool m_isMasking = false;
};

} // namespace dlo
