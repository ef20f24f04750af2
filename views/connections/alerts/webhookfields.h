// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "monitoring/alerts/alertrule.h"

#include <QObject>

class QCheckBox;
class QComboBox;
class QFormLayout;
class QLabel;
class QLineEdit;
class QPushButton;

namespace dlo {

//! The webhook rows of the rule form. A saved target is shown by its host only, and is replaced as a whole.
class WebhookFields final : public QObject
{
    Q_OBJECT
public:
    //! Appends its rows to \a form.
    WebhookFields(QFormLayout *form, QWidget *parent);

    void setWebhook(const AlertWebhook &webhook);
    [[nodiscard]] const AlertWebhook &webhook() const { return m_webhook; }

Q_SIGNALS:
    void edited();
    void testRequested();

private:
    [[nodiscard]] WebhookFormat format() const;
    [[nodiscard]] bool keepsSavedTarget() const;
    void changeFormat();
    void takeEdit();
    void reflect();

    QFormLayout *m_form;
    AlertWebhook m_original;
    AlertWebhook m_webhook;
    QCheckBox *m_enabled;
    QComboBox *m_format;
    QPushButton *m_test;
    QLineEdit *m_url;
    QLabel *m_keyLabel;
    QLineEdit *m_key; //!< the routing key or the Authorization header, by format
};

} // namespace dlo
