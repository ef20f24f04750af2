// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/connections/alerts/webhookfields.h"

#include "monitoring/alerts/alertwebhook.h"
#include "base/core/typedvalue.h"
#include "views/common/namedparts.h"
#include "views/common/text/visibletext.h"
#include "views/common/dialogparts.h"

#include <QComboBox>
#include <QFormLayout>
#include <QHBoxLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QCheckBox>

using namespace Qt::StringLiterals;

namespace dlo {

WebhookFields::WebhookFields(QFormLayout *form, QWidget *parent)
    : QObject(parent)
    , m_form(form)
    , m_enabled(checkBox("alertPosts", tr("Call a &webhook"), parent))
    , m_format(namedWidget<QComboBox>("alertFormat", tr("Webhook format"), parent))
    , m_test(plainButton("alertSendTest", tr("Send test"), parent))
    , m_url(namedWidget<QLineEdit>("alertUrl", parent))
    , m_keyLabel(new QLabel(parent))
    , m_key(namedWidget<QLineEdit>("alertKey", parent))
{
    m_format->addItem(u"JSON"_s, int(WebhookFormat::Json));
    m_format->addItem(u"Slack"_s, int(WebhookFormat::Slack));
    m_format->addItem(u"Microsoft Teams"_s, int(WebhookFormat::Teams));
    m_format->addItem(u"PagerDuty"_s, int(WebhookFormat::PagerDuty));
    m_test->setToolTip(tr("Send a test alert to this webhook and show the response"));
    auto *row = new QHBoxLayout;
    row->addWidget(m_enabled);
    row->addWidget(m_format);
    row->addWidget(m_test);
    row->addStretch(1);
    form->addRow(QString(), row);
    m_url->setMaxLength(int(alertrules::longestPlace));
    form->addRow(tr("&URL"), m_url);
    m_key->setEchoMode(QLineEdit::Password);
    m_keyLabel->setBuddy(m_key);
    form->addRow(m_keyLabel, m_key);
    connect(m_enabled, &QCheckBox::toggled, this, &WebhookFields::takeEdit);
    connect(m_format, &QComboBox::currentIndexChanged, this, &WebhookFields::changeFormat);
    connect(m_url, &QLineEdit::textEdited, this, &WebhookFields::takeEdit);
    connect(m_key, &QLineEdit::textEdited, this, &WebhookFields::takeEdit);
    connect(m_test, &QPushButton::clicked, this, &WebhookFields::testRequested);
}

void WebhookFields::setWebhook(const AlertWebhook &webhook)
{
    const QSignalBlocker enabled(m_enabled);
    const QSignalBlocker chosen(m_format);
    m_original = m_webhook = webhook;
    m_enabled->setChecked(webhook.enabled);
    m_format->setCurrentIndex(m_format->findData(int(webhook.format)));
    const WebhookTarget typed = webhook.unsaved ? *webhook.unsaved : WebhookTarget();
    m_url->setText(QString::fromUtf8(typed.url.reveal()));
    m_key->setText(QString::fromUtf8((typed.routingKey.isEmpty() ? typed.authorization : typed.routingKey).reveal()));
    reflect();
}

WebhookFormat WebhookFields::format() const
{
    return WebhookFormat(m_format->currentData().toInt());
}

//! A PagerDuty target has a routing key, so it suits no other format, and the reverse.
bool WebhookFields::keepsSavedTarget() const
{
    return alertwebhook::isSaved(m_original)
        && (format() == WebhookFormat::PagerDuty) == (m_original.format == WebhookFormat::PagerDuty);
}

void WebhookFields::changeFormat()
{
    m_key->clear();
    if (format() == WebhookFormat::PagerDuty && m_url->text().isEmpty() && !keepsSavedTarget())
        m_url->setText(alertwebhook::pagerDutyUrl);
    else if (format() != WebhookFormat::PagerDuty && m_url->text() == alertwebhook::pagerDutyUrl)
        m_url->clear();
    takeEdit();
}

void WebhookFields::takeEdit()
{
    m_webhook = keepsSavedTarget() ? m_original : AlertWebhook();
    m_webhook.enabled = m_enabled->isChecked();
    m_webhook.format = format();
    m_webhook.unsaved.reset();
    const Secret key(typedvalue::unwrapped(m_key->text()).toUtf8());
    WebhookTarget typed{.url = Secret(typedvalue::unwrapped(m_url->text()).toUtf8())};
    (format() == WebhookFormat::PagerDuty ? typed.routingKey : typed.authorization) = key;
    const bool isTyped = !typed.url.isEmpty() || !key.isEmpty();
    if (m_webhook.enabled ? isTyped : !alertwebhook::fault(typed, format()))
        m_webhook.unsaved = std::make_shared<const WebhookTarget>(typed);
    else if (!m_webhook.enabled && !keepsSavedTarget())
        (m_webhook = m_original).enabled = false; // an unfinished edit must not discard the saved target
    reflect();
    Q_EMIT edited();
}

void WebhookFields::reflect()
{
    const bool isOn = m_webhook.enabled;
    const bool pages = format() == WebhookFormat::PagerDuty;
    m_format->setVisible(isOn);
    m_test->setVisible(isOn);
    m_test->setEnabled(!alertwebhook::fault(m_webhook));
    m_form->setRowVisible(m_url, isOn);
    m_form->setRowVisible(m_key, isOn && (pages || format() == WebhookFormat::Json));
    m_keyLabel->setText(pages ? tr("Rout&ing key") : tr("Author&ization"));
    if (!keepsSavedTarget())
        m_url->setPlaceholderText(u"https://"_s);
    else if (m_original.secretId.isEmpty())
        m_url->setPlaceholderText(tr("%1 (saved in alerts.json)", "host").arg(visible(m_original.url.host())));
    else
        m_url->setPlaceholderText(tr("%1 (saved in the keychain)", "host").arg(visible(m_original.host)));
    if (keepsSavedTarget() && m_url->text().isEmpty())
        m_key->setPlaceholderText(tr("To change it, also enter the URL again"));
    else
        m_key->setPlaceholderText(pages ? tr("Integration key (32 characters)")
                                        : tr("Optional, for example Bearer abc123"));
}

} // namespace dlo
