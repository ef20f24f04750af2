// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/plan/reviewconsent.h"
#include "redrive/plan/savedplan.h"
#include "redrive/preflight/plancheck.h"

#include <QPointer>
#include <QWidget>

class QCheckBox;
class QPushButton;

namespace dlo {

class EffectsView;
class HarmCard;
class PlainLabel;
class Session;

/*! The PlanCheck of what a dialog is about to do: the harms with their overrides, and the notes. The dialog hands over
    its plan whenever a field changes, and may be confirmed only while whyNot() is empty. Object names: preflightReset,
    preflightPlainText, preflightExport, preflightRetry, preflightRead. GUI thread. */
class PreflightPanel : public QWidget
{
    Q_OBJECT

public:
    //! \a effectsName: the object name of its EffectsView.
    PreflightPanel(Session *session, RedriveAction action, const QString &effectsName, QWidget *parent);

    //! Its overrides and the check boxes among its CopyOptions are replaced by those chosen here.
    void check(RedrivePlan plan);
    //! The plan is being edited: what is shown is out of date until the next check().
    void invalidate();
    //! The next plan has other letters.
    void forgetReadings();
    void setOverrides(const Overrides &stored) { m_consent.setOverrides(stored); } //!< before check()
    void setChoices(const CopyOptions &copy);
    [[nodiscard]] CopyOptions withChoices(CopyOptions copy) const;
    [[nodiscard]] bool keepsRetryState() const;

    //! Null while it is being worked out, and when that failed.
    [[nodiscard]] const PreflightReport *report() const;
    [[nodiscard]] QString whyNot() const;
    [[nodiscard]] qsizetype leftOutCount() const { return report() ? m_check->leftOutCount() : 0; }
    [[nodiscard]] const ReviewConsent &consent() const { return m_consent; }
    [[nodiscard]] EffectsView &effects() const { return *m_effects; }
    //! Payloads that were decrypted or fetched for the check.
    [[nodiscard]] const PayloadRecovery::Recovered &recovered() const { return *m_readings->payloads; }
    [[nodiscard]] const PlanCheck *planCheck() const { return m_check; } //!< null while no plan is checked

Q_SIGNALS:
    void changed(); //!< report() or whyNot()
    void exportRequested();

private:
    void readQueue();
    void acceptMapping();
    void restart();
    void showReport();

    QPointer<Session> m_session;
    std::optional<RedrivePlan> m_plan;
    std::shared_ptr<PreflightReadings> m_readings;
    QPointer<PlanCheck> m_check;
    ReviewConsent m_consent;
    HarmCard *m_harms;
    EffectsView *m_effects;
    PlainLabel *m_outcome; //!< why a mapping was not saved
    QCheckBox *m_reset;
    QCheckBox *m_plainText;
    QPushButton *m_export;
    QPushButton *m_retry;
    QPushButton *m_read;
    Preflight::Mode m_mode = Preflight::Mode::Preview;
};

} // namespace dlo
