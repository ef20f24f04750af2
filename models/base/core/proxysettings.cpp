// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/core/proxysettings.h"

#include "base/core/typedvalue.h"

#include <QUrl>

using namespace Qt::StringLiterals;

namespace dlo {

std::optional<ProxySettings> ProxySettings::parse(const QString &text)
{
    const QString plain = typedvalue::unwrapped(text);
    if (text.isEmpty() || plain.compare("system"_L1, Qt::CaseInsensitive) == 0)
        return ProxySettings();
    if (plain.compare("none"_L1, Qt::CaseInsensitive) == 0)
        return ProxySettings{.mode = Mode::None};
    const QUrl url(plain.contains("://"_L1) ? plain : "http://"_L1 + plain, QUrl::StrictMode);
    const bool socks = url.scheme() == "socks5"_L1 || url.scheme() == "socks5h"_L1;
    if (!url.isValid() || (!socks && url.scheme() != "http"_L1) || url.host().isEmpty() || url.port() <= 0)
        return std::nullopt;
    const QString user = url.userName(QUrl::FullyDecoded);
    // Basic authentication ends the user name at the first colon.
    if (!url.password().isEmpty() || user.contains(u':') || url.path().size() > 1 || url.hasQuery()
        || url.hasFragment())
        return std::nullopt;
    return ProxySettings{socks ? Mode::Socks5 : Mode::Http, url.host(), quint16(url.port()), user};
}

QString ProxySettings::toString() const
{
    if (!isManual())
        return mode == Mode::None ? u"none"_s : QString();
    const QString login = user.isEmpty() ? QString() : QString::fromLatin1(QUrl::toPercentEncoding(user)) + u'@';
    const QString name = host.contains(u':') && !host.startsWith(u'[') ? u'[' + host + u']' : host;
    return (mode == Mode::Http ? "http://"_L1 : "socks5://"_L1) + login + name + u':' + QString::number(port);
}

QString withoutProxyPassword(const QString &setting)
{
    const qsizetype scheme = setting.indexOf("://"_L1);
    const qsizetype colon = setting.indexOf(u':', scheme + 1 + (scheme < 0 ? 0 : 2));
    const qsizetype at = setting.lastIndexOf(u'@');
    return colon >= 0 && colon < at ? setting.first(colon) + setting.sliced(at) : setting;
}

ProxyPassword fixedProxyPassword(Secret password)
{
    return [password = std::move(password)](const auto &receiver) { receiver(password); };
}

} // namespace dlo
