// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "triage/find/findcoverage.h"
#include "triage/find/findresults.h"
#include "triage/find/historysearch.h"

#include <QObject>
#include <QTimer>

namespace dlo {

class DlqScheduler;
class HistoryFollower;
class HitLimit;
class Journal;
struct FindSource;

/*! One search through the DLQs of several connections and through the history. Set the sources before returning to the
    event loop. Its rows follow the journal for as long as it lives. Destroying it cancels it. GUI thread. */
class MessageFinder final : public QObject
{
    Q_OBJECT
public:
    struct Options
    {
        HistorySearch::Options history = {};
        bool publishesPartialResults = true;
        qsizetype maxPartialMatches = 10'000; //!< see HitLimit
    };

    MessageFinder(FindQuery query, Journal &journal, Options options, QObject *parent = nullptr);
    ~MessageFinder() override;

    //! Adds a connection, or updates the one with the same ID.
    void setSource(const FindSource &source);

    //! Also reads the DLQs where that counts as a delivery or is audited, but none where it could lose messages.
    void confirmReads();
    void retry(); //!< reads what has failed or was cancelled
    void cancel(); //!< keeps what was found
    void setField(const QString &path); //!< one of FindResults::fields; reads nothing

    [[nodiscard]] const FindQuery &query() const { return m_query; }
    [[nodiscard]] const std::shared_ptr<const FindResults> &results() const { return m_results; } //!< never null
    [[nodiscard]] const FindCoverage &coverage() const { return m_coverage; }
    [[nodiscard]] bool isRunning() const { return m_coverage.isRunning; }

Q_SIGNALS:
    void resultsChanged();
    void coverageChanged();
    void retrying(); //!< connections that have failed should be opened again
    void finished(); //!< after the other two, whenever isRunning() turns false

private:
    void invalidateRows();
    void scheduleUpdate();
    void update();
    void publish(std::shared_ptr<const FindResults> results, FindCoverage coverage);
    void restartHistory();
    void markRunning();
    [[nodiscard]] bool isReading() const;

    FindQuery m_query;
    bool m_publishesPartialResults;
    std::shared_ptr<HitLimit> m_limit;
    std::unique_ptr<HistoryFollower> m_history;
    std::unique_ptr<DlqScheduler> m_dlqs;
    QString m_field;
    QTimer m_updateTimer;
    bool m_areRowsStale = true;
    bool m_isMerging = false;
    bool m_isUpdateDue = false;
    std::shared_ptr<const FindResults> m_results;
    FindCoverage m_coverage;
};

} // namespace dlo
