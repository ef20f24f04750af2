// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "monitoring/alerts/alertrule.h"
#include "base/core/result.h"

#include <QCoroTask>
#include <QDialog>

#include <vector>

class QListWidget;
class QPushButton;
class QScrollArea;

namespace dlo {

class AlertRuleForm;
class AlertWatch;
class Banner;
class PlainLabel;

/*! The rules for alerts: a list, the chosen one as a form, and a button that tests it. Nothing is kept before "Save".
 * Deletes itself when closed. objectName "alertRulesDialog". */
class AlertRulesDialog final : public QDialog
{
    Q_OBJECT
public:
    AlertRulesDialog(AlertWatch &watch, QWidget *parent);

    //! Begins a new rule for this place; empty: all.
    void addRuleFor(const QString &connection, const QString &queue, const QString &group);

private:
    void buildLayout();
    QWidget *buildList();
    void fillList(int select);
    void chooseRow(int row);
    void takeForm();
    void addRule(AlertRule rule);
    void addSuggested();
    void removeRule();
    void tryOut(const AlertRule &rule);
    void testWebhook();
    void noteTried(const AlertRecord &alert, const QString &code, const QString &detail);
    QCoro::Task<void> save();
    QCoro::Task<Result<void>> saveChanges();
    void setSaving(bool saving);
    void reflect();
    [[nodiscard]] QString nameOf(const AlertRule &rule) const;

    AlertWatch &m_watch;
    std::vector<AlertRule> m_saved; //!< as they were when the dialog opened, or saved them
    std::vector<AlertRule> m_rules; //!< as they would be saved
    Banner *m_banner;
    QListWidget *m_list;
    QPushButton *m_add;
    QPushButton *m_remove;
    QPushButton *m_suggest;
    QScrollArea *m_area;
    AlertRuleForm *m_form;
    PlainLabel *m_empty;
    QPushButton *m_try;
    QPushButton *m_save = nullptr;
    QString m_tried; //!< id of the rule that is tried out
    bool m_testFailed = false; //!< a later success of another action must not hide that
    bool m_isSaving = false;
    bool m_filling = false;
};

} // namespace dlo
