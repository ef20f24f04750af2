// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "monitoring/alerts/alertrule.h"

#include <QHash>
#include <QWidget>

class QCheckBox;
class QComboBox;
class QFormLayout;
class QLineEdit;
class QPlainTextEdit;
class QSpinBox;
class QTimeEdit;

namespace dlo {

class AlertWatch;
class DurationField;
class PlainLabel;
class WebhookFields;
class Workspace;

/*! One rule for alerts as a form: a sentence that says what it does, its fields, and at each what is wrong with it.
   Decides nothing: alertrules::faults() does. */
class AlertRuleForm final : public QWidget
{
    Q_OBJECT
public:
    explicit AlertRuleForm(AlertWatch &watch, QWidget *parent = nullptr);

    void setRule(const AlertRule &rule);
    [[nodiscard]] AlertRule rule() const;
    void focusFirst();

Q_SIGNALS:
    void edited(); //!< rule() is another one
    void webhookTestRequested();

private:
    void buildWhat();
    void buildWhere();
    void buildTimes();
    void buildTold();
    void addProblem(alertrules::Fault fault);
    void note();
    void reflect();
    void offerNames();
    [[nodiscard]] QString connectionName() const;

    AlertWatch &m_watch;
    Workspace &m_workspace;
    AlertRule m_rule; //!< with what has no field
    PlainLabel *m_sentence;
    QLineEdit *m_name;
    QComboBox *m_connection;
    QComboBox *m_queue;
    QComboBox *m_group;
    QComboBox *m_kind;
    QSpinBox *m_limit;
    DurationField *m_age; //!< the limit of AlertKind::Oldest
    QCheckBox *m_ignoresDecided;
    QCheckBox *m_ownClear;
    QSpinBox *m_clear;
    DurationField *m_clearAge;
    DurationField *m_hold;
    DurationField *m_quiet;
    QCheckBox *m_hasHours;
    QTimeEdit *m_from;
    QTimeEdit *m_to;
    QCheckBox *m_notify;
    QCheckBox *m_runs;
    QLineEdit *m_program;
    QPlainTextEdit *m_arguments; //!< one a line
    WebhookFields *m_webhook = nullptr;
    QComboBox *m_onOutage = nullptr;
    PlainLabel *m_cannotFire = nullptr;
    QFormLayout *m_form;
    QHash<int, PlainLabel *> m_problems; //!< by alertrules::Fault
    bool m_filling = false;
};

} // namespace dlo
