// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "plan/savedplan.h"
#include "redrive/preflight/preflight.h"

#include <QPointer>
#include <QWidget>

class QCheckBox;
class QPushButton;

namespace dlo {

class EffectsView;
class PlainLabel;
class Session;
class TrashOffer;

/*! The preflight of what a dialog is about to do: what else happens, and the questions that follow from it. The dialog
    hands over its plan whenever a field changes, and may be confirmed only while whyNot() is empty. Object names:
    preflightSkip, preflightForce, preflightCreate, preflightAccept, preflightKeep, preflightExport, preflightRetry. GUI
   thread. */
class PreflightPanel : public QWidget
{
    Q_OBJECT

public:
    //! \a effectsName: the object name of its EffectsView.
    PreflightPanel(Session *session, const QString &effectsName, QWidget *parent);

    //! Its side effect policy and the check boxes among its CopyOptions are replaced by those chosen here.
    void check(RedrivePlan plan);
    //! The plan is being edited: what is shown is out of date until the next check().
    void invalidate();
    //! The next plan has other letters.
    void forgetReadings();
    void setOverrides(const Overrides &overrides);
    void setChoices(const CopyOptions &copy);
    [[nodiscard]] CopyOptions withChoices(CopyOptions copy) const;
    [[nodiscard]] bool keepsRetryState() const;

    //! Null while it is being worked out, and when that failed.
    [[nodiscard]] const PreflightReport *report() const;
    [[nodiscard]] QString whyNot() const;
    [[nodiscard]] Overrides overrides() const; //!< as chosen
    [[nodiscard]] EffectsView &effects() const { return *m_effects; }
    //! Payloads that were decrypted or fetched for the check.
    [[nodiscard]] const PayloadRecovery::Recovered &recovered() const { return *m_readings->payloads; }
    [[nodiscard]] const Preflight *preflight() const { return m_preflight; } //!< null while no plan is checked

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
    QPointer<Preflight> m_preflight;
    QStringList m_newQueues; //!< that m_create asks about
    qsizetype m_irreversible = 0; //!< that m_accept asks about
    QStringList m_toConfirm; //!< that m_confirm asks about
    EffectsView *m_effects;
    PlainLabel *m_outcome; //!< why a mapping or the answer to m_offer was not saved
    QCheckBox *m_skip;
    QCheckBox *m_force;
    QCheckBox *m_create;
    TrashOffer *m_offer;
    QCheckBox *m_accept;
    QCheckBox *m_confirm;
    QCheckBox *m_reset;
    QCheckBox *m_plainText;
    QPushButton *m_export;
    QPushButton *m_retry;
    QPushButton *m_read;
    Preflight::Mode m_mode = Preflight::Mode::Preview;
};

} // namespace dlo
