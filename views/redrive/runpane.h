// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/redriverunner.h"
#include "views/common/text/sentences.h"
#include "views/redrive/progresspane.h"

#include <QCoroTask>
#include <QPointer>
#include <QTimer>

class QProgressBar;
class QPushButton;

namespace dlo {

class Banner;
class Journal;
class PlainLabel;
class PlanCheck;

//! The progress, controls and result of a run in this window. objectName "runPane".
class RunPane final : public ProgressPane
{
    Q_OBJECT
public:
    RunPane(RedriveRunner *run, QWidget *parent);

    [[nodiscard]] RedriveRunner *run() const { return m_run; }
    [[nodiscard]] bool isOpen() const override;
    [[nodiscard]] RunStatus status() const override;
    [[nodiscard]] Controls controls() const override;
    void toggle() override;
    void stop() override;
    void say(const sentences::Message &message); //!< why it did not begin
    void showCheck(const PlanCheck &check); //!< of a StartCheck
    void addLeftOut(qsizetype messages, const QString &why = {}); //!< they are none of the run's rows
    //! Of a run that is gone on with: what had ended before, and is none of its rows.
    void setEarlier(const RedriveCounts &counts);
    [[nodiscard]] bool isResumed() const { return m_earlier.matched() > 0; }
    //! Where it is written down which of what was sent died again. Must outlive this.
    void setJournal(Journal &journal);

Q_SIGNALS:
    void againRequested(); //!< those that failed, as a plan of their own
    void retryRequested(std::chrono::milliseconds duration); //!< RedriveRunner::retryFor()

private:
    [[nodiscard]] bool isReadyToResume() const; //!< after a lost link
    void buildLayout();
    void showRestCheck(const PlanCheck &check);
    void reflect();
    [[nodiscard]] QString earlierText() const;
    void showEnding();
    QCoro::Task<void> readVerdict();
    [[nodiscard]] RunStatus finalStatus() const;

    QPointer<RedriveRunner> m_run;
    Banner *m_banner;
    Banner *m_warnings;
    PlainLabel *m_state;
    PlainLabel *m_counts;
    QProgressBar *m_bar;
    QPushButton *m_pause;
    QPushButton *m_stop;
    QPushButton *m_again;
    QPushButton *m_retry;
    QPushButton *m_rest;
    sentences::Message m_notBegun;
    QPointer<Journal> m_journal;
    QTimer m_later; //!< the journal changes often while a run goes on
    RedriveCounts m_earlier;
    qsizetype m_leftOut = 0;
    qsizetype m_died = 0;
    std::optional<Verification> m_verdict;
    QTimer m_clock; //!< the time that is left changes also while nothing ends
    std::tuple<RedriveRunner::State, RedriveRunner::Link, HaltReason, qsizetype, qsizetype, std::optional<EpochMs>>
        m_shown; //!< what the banner depends on
};

} // namespace dlo
