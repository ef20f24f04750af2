// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "triage/find/findcoverage.h"
#include "triage/find/findresults.h"
#include "triage/find/historysearch.h"

#include <QTimer>

namespace dlo {

class HitLimit;
struct MergeInput;

//! Runs the HistorySearch of a search, and keeps its hits up to date with the journal. GUI thread.
class HistoryFollower final : public QObject
{
    Q_OBJECT
public:
    HistoryFollower(Journal &journal, FindQuery query, HistorySearch::Options options, std::shared_ptr<HitLimit> limit);

    void follow(const FindHits &listed); //!< see HistorySearch::follow()
    void restart(); //!< with the present masks; each hit stays until it is replaced
    void retry();
    void cancel();

    [[nodiscard]] bool hasLockedEntries() const { return m_coverage.locked > 0; } //!< only restart() reads them again
    [[nodiscard]] bool isRunning() const { return m_isRunning; } //!< not while it only follows changes
    void addTo(FindCoverage &coverage) const;
    void addTo(MergeInput &input) const;

Q_SIGNALS:
    void hitsChanged();
    void progressed();

private:
    QCoro::Task<> read();
    void readSoon();
    void take(HistoryMatches page);

    Journal &m_journal;
    FindQuery m_query;
    HistorySearch::Options m_options;
    std::shared_ptr<HitLimit> m_limit;
    QHash<qint64, std::shared_ptr<const FindHit>> m_hits; //!< by entry
    QSet<std::pair<QString, LetterKey>> m_followed;
    QSet<QString> m_headerFields;
    HistoryCoverage m_coverage;
    std::optional<Error> m_error;
    std::stop_source m_stop;
    QTimer m_timer;
    bool m_isRunning = true;
    bool m_isSearched = false;
    bool m_isReading = false;
    bool m_isReadDue = false;
    std::shared_ptr<HistorySearch> m_search;
};

} // namespace dlo
