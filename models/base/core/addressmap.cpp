// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/core/addressmap.h"

#include "base/core/accessmanager.h"

#include <QCoreApplication>
#include <QHostAddress>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

struct AddressMapText
{
    Q_DECLARE_TR_FUNCTIONS(AddressMapText)
};

constexpr auto suggestionStart = "\naddressMap="_L1;

std::optional<HostPort> parseHostPort(const QString &text)
{
    const QUrl url("//"_L1 + text, QUrl::StrictMode);
    if (!url.isValid() || url.host().isEmpty() || url.port() <= 0 || text.contains(u'@') || !url.path().isEmpty()
        || url.hasQuery() || url.hasFragment())
        return std::nullopt;
    return HostPort::of(url);
}

} // namespace

HostPort HostPort::of(const QString &host, quint16 port)
{
    const QString bare = QString(host).remove(u'[').remove(u']');
    if (const QHostAddress address(bare); !address.isNull())
        return {address.toString(), port};
    const QByteArray ace = QUrl::toAce(bare);
    return {ace.isEmpty() ? bare.toLower() : QString::fromLatin1(ace), port};
}

HostPort HostPort::of(const QUrl &url)
{
    return of(url.host(), quint16(url.port(url.scheme() == "https"_L1 ? 443 : 80)));
}

QString HostPort::toString() const
{
    return (host.contains(u':') ? u"[%1]:%2"_s : u"%1:%2"_s).arg(host, QString::number(port));
}

std::expected<AddressMap, QString> AddressMap::parse(const QString &text)
{
    const QString entries
        = QString(text).replace(u',', u' ').simplified().replace(" ="_L1, "="_L1).replace("= "_L1, "="_L1);
    AddressMap map;
    for (const QString &entry : entries.split(u' ', Qt::SkipEmptyParts)) {
        const auto server = parseHostPort(entry.section(u'=', 0, 0));
        const auto target = parseHostPort(entry.section(u'=', 1));
        // By its number, because a pasted URL may contain a password.
        if (!server || !target)
            return std::unexpected(AddressMapText::tr("Entry %1 of the address map must have the form "
                                                      "HOST:PORT=HOST:PORT, with the real address first.")
                                       .arg(map.m_targets.size() + 1));
        if (!map.m_targets.emplace(server->toString(), *target).second)
            return std::unexpected(
                AddressMapText::tr("The address map has two entries for %1.").arg(server->toString()));
    }
    return map;
}

QString AddressMap::problem(const QString &text)
{
    const auto map = parse(text);
    return map ? QString() : map.error();
}

bool AddressMap::hasTarget(const HostPort &target) const
{
    return std::ranges::any_of(m_targets, [&target](const auto &entry) {
        const HostPort &each = entry.second;
        return each == target || (each.port == target.port && isLoopback(each.host) && isLoopback(target.host));
    });
}

HostPort AddressMap::target(const HostPort &server) const
{
    const auto found = m_targets.find(server.toString());
    return found == m_targets.end() ? server : found->second;
}

QUrl AddressMap::target(QUrl url) const
{
    if (const HostPort server = HostPort::of(url); contains(server)) {
        url.setHost(target(server).host);
        url.setPort(target(server).port);
    }
    return url;
}

bool AddressMap::bypassesProxy(const HostPort &server) const
{
    return contains(server) && (target(server) == server || isLoopback(target(server).host));
}

QString AddressMap::describe(const HostPort &server) const
{
    const HostPort mapped = target(server);
    return mapped == server ? server.toString() : u"%1 → %2"_s.arg(server.toString(), mapped.toString());
}

void suggestMapping(Error &error, const QStringList &entries)
{
    QLatin1StringView separator = suggestionStart;
    for (const QString &entry : entries) {
        if (error.serverText.size() + separator.size() + entry.size() <= Error::maxServerText)
            error.serverText += std::exchange(separator, ","_L1) + entry;
    }
}

QString takeSuggestedMapping(Error &error)
{
    const qsizetype start = error.serverText.lastIndexOf(suggestionStart);
    if (start < 0 || error.httpStatus != 0) // the text of a response is the server's
        return {};
    QString entries = error.serverText.sliced(start + suggestionStart.size());
    if (!AddressMap::parse(entries))
        return {};
    error.serverText.truncate(start);
    return entries;
}

} // namespace dlo
