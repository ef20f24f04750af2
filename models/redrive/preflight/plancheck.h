// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/queueanswers.h"
#include "redrive/preflight/preflight.h"

namespace dlo {

//! The one rule for what is sent: whether the messages of \a finding stay where they are.
[[nodiscard]] bool leavesOut(const Finding &finding, const Overrides &overrides, const QueueAnswers &answers);

/*! Finds the messages of a plan that can be sent without harm. Every run and single action starts from its result.
    It runs a Preflight, leaves out messages by leavesOut(), and checks the rest again until nothing more is left out:
    a message that stays in the DLQ can be overtaken in turn. Nothing may be sent unless it has Finished. GUI thread. */
class PlanCheck : public QObject
{
    Q_OBJECT
public:
    using State = Preflight::State;
    //! Makes the preflight of one pass, with its broker and list, not started.
    using MakePreflight = std::function<Preflight *(RedrivePlan plan, QObject *parent)>;

    PlanCheck(RedrivePlan plan, QueueAnswers answers, MakePreflight make, QObject *parent = nullptr);

    // Before start():
    void setMode(Preflight::Mode mode) { m_mode = mode; }
    void setReadings(std::shared_ptr<PreflightReadings> readings) { m_readings = std::move(readings); }

    void start();
    void cancel();
    QCoro::Task<> runToEnd() { return startAndAwaitEnd(this); }

    [[nodiscard]] State state() const { return m_state; }
    [[nodiscard]] const RedrivePlan &plan() const { return m_whole->plan(); } //!< with all messages
    //! The first pass, which shows what would happen if nothing were left out.
    [[nodiscard]] const Preflight &whole() const { return *m_whole; }
    //! The latest pass, of letters(). If the check has stopped by itself, it says why.
    [[nodiscard]] const Preflight &preflight() const { return *m_latest; }

    // Once it has ended:
    [[nodiscard]] const PlannedLetters &letters() const { return m_letters; } //!< those that go
    //! Of letters(), but with the findings of leftOut() too. Answered harms are notes. All rows are those of plan().
    [[nodiscard]] const PreflightReport &report() const { return m_report; }
    //! Each has its rows, also a harm that covers all messages. A message can be in several.
    [[nodiscard]] const std::vector<Finding> &leftOut() const { return m_leftOut; }
    [[nodiscard]] bool isLeftOut(const Finding &finding) const; //!< of report(); otherwise a harm is allowed
    [[nodiscard]] qsizetype leftOutCount() const { return std::ssize(plan().letters) - std::ssize(m_letters); }

Q_SIGNALS:
    void stateChanged();

private:
    void beginPass(Preflight *pass);
    void onPassState();
    //! False if the latest pass leaves out no message.
    bool leaveOut();
    [[nodiscard]] Finding::Rows inWholePlan(const Finding::Rows &rows) const;
    void end(State state);

    QueueAnswers m_answers;
    MakePreflight m_make;
    Preflight::Mode m_mode = Preflight::Mode::DryRun;
    std::shared_ptr<PreflightReadings> m_readings = std::make_shared<PreflightReadings>();
    Preflight *m_whole;
    Preflight *m_latest;
    State m_state = State::Ready;
    PlannedLetters m_letters;
    Finding::Rows m_rows; //!< of m_letters in plan(), once some are left out
    QSet<LetterKey> m_repeats; //!< left out because another message carries their event
    std::vector<Finding> m_leftOut;
    PreflightReport m_report;
};

} // namespace dlo
