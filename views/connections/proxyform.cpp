// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/connections/proxyform.h"

#include "base/core/addressmap.h"
#include "base/core/typedvalue.h"
#include "views/common/fieldlimit.h"
#include "views/common/plainlabel.h"

#include <QComboBox>
#include <QFormLayout>
#include <QLineEdit>
#include <QSpinBox>
#include <QUrl>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

using ProxyMode = ProxySettings::Mode;

constexpr int usualHttpProxyPort = 3128;
constexpr int usualSocksPort = 1080;

} // namespace

ProxyForm::ProxyForm(QWidget *parent)
    : QGroupBox(tr("Proxy and forwarded ports"), parent)
    , m_form(new QFormLayout(this))
    , m_mode(new QComboBox(this))
    , m_host(new QLineEdit(this))
    , m_port(new QSpinBox(this))
    , m_user(new QLineEdit(this))
    , m_password(new QLineEdit(this))
    , m_note(new PlainLabel(PlainLabel::Fit::Wrap, this))
    , m_addressMap(new QLineEdit(this))
{
    const auto add = [this](const QString &label, QWidget *field, const QString &name, const QString &accessibleName) {
        field->setObjectName(name);
        field->setAccessibleName(accessibleName);
        m_form->addRow(label, field);
    };
    add(tr("T&ype:"), m_mode, u"connectionProxyMode"_s, tr("Proxy type"));
    add(tr("&Host:"), m_host, u"connectionProxyHost"_s, tr("Proxy host"));
    add(tr("P&ort:"), m_port, u"connectionProxyPort"_s, tr("Proxy port"));
    add(tr("Use&rname:"), m_user, u"connectionProxyUser"_s, tr("Proxy username"));
    add(tr("&Password:"), m_password, u"connectionProxyPassword"_s, tr("Proxy password"));
    m_form->addRow(m_note);
    add(tr("A&ddress map:"), m_addressMap, u"connectionAddressMap"_s, tr("Address map"));
    m_addressMap->setPlaceholderText(u"broker.example.com:9094=localhost:19094, …"_s);
    m_addressMap->setToolTip(
        tr("Where to connect in place of a real address. Certificates are checked against the real name."));
    m_mode->addItem(tr("System proxy"), int(ProxyMode::System));
    m_mode->addItem(tr("No proxy"), int(ProxyMode::None));
    m_mode->addItem(u"HTTP"_s, int(ProxyMode::Http));
    m_mode->addItem(u"SOCKS5"_s, int(ProxyMode::Socks5));
    m_host->setPlaceholderText(u"proxy.example.com"_s);
    m_port->setRange(1, 65535);
    m_port->setValue(usualHttpProxyPort);
    m_user->setPlaceholderText(tr("Optional"));
    m_password->setEchoMode(QLineEdit::Password);

    connect(m_host, &QLineEdit::textChanged, this, &ProxyForm::hostEdited);
    connect(m_host, &QLineEdit::editingFinished, this, &ProxyForm::splitUrl);
    for (QLineEdit *edit : {m_host, m_user, m_password, m_addressMap}) {
        fieldlimit::guard(edit);
        connect(edit, &QLineEdit::textChanged, this, &ProxyForm::reflect);
    }
    connect(m_port, &QSpinBox::valueChanged, this, &ProxyForm::reflect);
    connect(m_mode, &QComboBox::currentIndexChanged, this, [this] {
        if (m_port->value() == usualHttpProxyPort || m_port->value() == usualSocksPort)
            m_port->setValue(settings().mode == ProxyMode::Socks5 ? usualSocksPort : usualHttpProxyPort);
        reflect();
    });
    reflect();
}

void ProxyForm::setSetting(const QString &setting)
{
    const auto stored = ProxySettings::parse(setting).value_or(ProxySettings{.mode = ProxyMode::Http});
    m_mode->setCurrentIndex(m_mode->findData(int(stored.mode)));
    m_host->setText(stored.host);
    if (stored.port != 0)
        m_port->setValue(stored.port);
    m_user->setText(stored.user);
    m_password->setPlaceholderText(stored.user.isEmpty() ? QString() : tr("Leave empty to keep unchanged"));
}

ProxySettings ProxyForm::settings() const
{
    ProxySettings chosen{.mode = ProxyMode(m_mode->currentData().toInt())};
    if (!chosen.isManual())
        return chosen;
    return {chosen.mode, typedvalue::unwrapped(m_host->text()), quint16(m_port->value()), m_user->text().trimmed()};
}

Secret ProxyForm::password() const
{
    return hasLogin() ? typedvalue::password(m_password->text().toUtf8()) : Secret();
}

void ProxyForm::clearPassword()
{
    m_password->clear();
}

void ProxyForm::takeFrom(QMap<QString, QString> &options)
{
    m_addressMap->setText(options.take(addressMapOption).simplified());
}

QMap<QString, QString> ProxyForm::options() const
{
    QMap<QString, QString> result;
    if (const QString text = m_addressMap->text().simplified(); !text.isEmpty())
        result.insert(addressMapOption, text);
    return result;
}

void ProxyForm::addMapping(const QString &entries)
{
    const QString present = m_addressMap->text().trimmed();
    m_addressMap->setText(present.isEmpty() ? entries : QString(present + u',' + entries));
    m_addressMap->setFocus();
}

QString ProxyForm::problem() const
{
    if (fieldlimit::exceeds(m_addressMap))
        return fieldlimit::sentence();
    if (const auto map = AddressMap::parse(m_addressMap->text()); !map)
        return map.error();
    const ProxySettings typed = settings();
    if (!typed.isManual())
        return {};
    if (fieldlimit::exceeds(m_host) || fieldlimit::exceeds(m_user) || fieldlimit::exceeds(m_password))
        return fieldlimit::sentence();
    if (typed.user.contains(u':'))
        return tr("The proxy username must not contain a colon.");
    if (typed.host.contains(u'@') || !ProxySettings::parse(typed.toString()))
        return tr("Enter the proxy's host name or IP address under “Network”.");
    if (typed.user.isEmpty() && !m_password->text().isEmpty())
        return tr("Enter the username for the proxy password.");
    return {};
}

void ProxyForm::hostEdited(const QString &text)
{
    if (text.size() - std::exchange(m_hostLength, text.size()) > 1) // pasted
        splitUrl();
}

//! Proxies are usually handed out as URLs, often with the password in them.
void ProxyForm::splitUrl()
{
    const QString text = typedvalue::unwrapped(m_host->text());
    const QUrl url(text.contains("://"_L1) ? text : "//"_L1 + text);
    const bool socks = url.scheme().startsWith("socks5"_L1);
    const bool http = url.scheme() == "http"_L1;
    if (!url.isValid() || url.host().isEmpty() || url.host().compare(text, Qt::CaseInsensitive) == 0
        || (!socks && !http && !url.scheme().isEmpty())
        || (url.scheme().isEmpty() && url.port() < 0 && url.userInfo().isEmpty()))
        return;
    if (socks || http)
        m_mode->setCurrentIndex(m_mode->findData(int(socks ? ProxyMode::Socks5 : ProxyMode::Http)));
    if (url.port() > 0)
        m_port->setValue(url.port());
    if (!url.userInfo().isEmpty()) {
        m_user->setText(url.userName(QUrl::FullyDecoded));
        m_password->setText(url.password(QUrl::FullyDecoded));
    }
    m_host->setText(url.host()); // also clears the undo history, which held the password
}

void ProxyForm::reflect()
{
    const ProxySettings typed = settings();
    for (QWidget *field : QWidgetList{m_host, m_port, m_user, m_password})
        m_form->setRowVisible(field, typed.isManual());
    m_note->setText(typed.isManual()
                        ? tr("The password is saved in the system keychain.")
                        : tr("Uses the desktop's settings or, on Linux, https_proxy, except for local addresses."));
    m_form->setRowVisible(m_note, typed.mode != ProxyMode::None);
    Q_EMIT changed();
}

} // namespace dlo
