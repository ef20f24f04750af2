// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/team/teamaddress.h"

#include "base/core/accessmanager.h"
#include "base/storage/lockedfile.h"
#include "base/storage/settingsobject.h"

#include <QDir>
#include <QJsonDocument>
#include <QUrlQuery>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

constexpr int teamFileVersion = 1;
constexpr std::array tlsFileKeywords{"sslrootcert"_L1, "sslcert"_L1, "sslkey"_L1};

QString teamFileIn(const QString &dataFolder)
{
    return QDir(dataFolder).filePath(u"team.json"_s);
}

} // namespace

std::expected<TeamAddress, QString> TeamAddress::parse(const QString &text)
{
    TeamAddress address;
    QUrl &url = address.m_url = QUrl(text.trimmed());
    if (!url.password().isEmpty())
        return std::unexpected(tr("Leave the password out of the address. It is kept in the keychain."));
    if (!url.isValid() || (url.scheme() != "postgresql"_L1 && url.scheme() != "postgres"_L1) || url.host().isEmpty()
        || address.role().isEmpty() || address.database().isEmpty() || url.hasFragment())
        return std::unexpected(tr("The address must have the form postgresql://USER@HOST/DATABASE."));

    QUrlQuery kept;
    for (const auto &[name, value] : QUrlQuery(url).queryItems(QUrl::FullyDecoded)) {
        if (name == "sslmode"_L1) {
            // Hosting providers hand out addresses with "require". We verify all the same.
            if (!isLoopback(url.host()) && value != "require"_L1 && !value.startsWith("verify-"_L1))
                return std::unexpected(
                    tr("TLS is always verified, except on loopback. Remove sslmode from the address."));
        } else if (!std::ranges::contains(tlsFileKeywords, name)) {
            return std::unexpected(tr("The address may have only the parameters sslrootcert, sslcert and sslkey."));
        } else if (value.contains(u';')) {
            return std::unexpected(tr("The path of a certificate or key cannot contain a semicolon."));
        } else {
            const QString path = value.startsWith("~/"_L1) ? QString(QDir::homePath() + value.mid(1)) : value;
            const QString absolute = value == "system"_L1 ? value : QFileInfo(path).absoluteFilePath();
            kept.addQueryItem(name, QString::fromLatin1(QUrl::toPercentEncoding(absolute, "/")));
        }
    }
    url.setQuery(kept);
    return address;
}

bool TeamAddress::isSaved(const QString &dataFolder)
{
    return mayExist(teamFileIn(dataFolder));
}

Result<std::optional<TeamAddress>> TeamAddress::load(const QString &dataFolder)
{
    const LockedFile file(teamFileIn(dataFolder), "team"_L1);
    const auto settings = file.readObject();
    if (!settings || !*settings)
        return settings.transform([](const auto &) { return std::optional<TeamAddress>(); });
    const QJsonObject &object = (*settings)->object();
    if (object["version"_L1].toInt() != teamFileVersion)
        return file.unreadable(tr("team.json was written by a newer version of this program."));
    const auto address = parse(object["url"_L1].toString());
    if (!address)
        return file.unreadable(u"team.json: "_s + address.error());
    return *address;
}

Result<void> TeamAddress::save(const QString &dataFolder) const
{
    const QJsonObject object{{"version"_L1, teamFileVersion}, {"url"_L1, text()}};
    return LockedFile(teamFileIn(dataFolder), "team"_L1).write(QJsonDocument(object).toJson());
}

Result<void> TeamAddress::remove(const QString &dataFolder)
{
    QFile file(teamFileIn(dataFolder));
    if (file.remove() || !isSaved(dataFolder))
        return {};
    return fail({.kind = ErrorKind::Unavailable,
                 .code = u"team-not-saved"_s,
                 .serverText = file.errorString(),
                 .component = Component::Settings});
}

QString TeamAddress::keychainEntry() const
{
    return "team "_L1 + m_url.toString(QUrl::RemoveQuery | QUrl::RemoveScheme | QUrl::FullyEncoded);
}

QString TeamAddress::tlsOptions() const
{
    QUrlQuery files(m_url);
    const bool verifies = !isLoopback(m_url.host()) || files.hasQueryItem(u"sslrootcert"_s);
    if (verifies && !files.hasQueryItem(u"sslrootcert"_s))
        files.addQueryItem(u"sslrootcert"_s, u"system"_s);
    QStringList options{verifies ? u"sslmode=verify-full"_s : u"sslmode=prefer"_s, u"gssencmode=disable"_s};
    for (auto [name, path] : files.queryItems(QUrl::FullyDecoded))
        options += u"%1='%2'"_s.arg(name, path.replace(u'\\', "\\\\"_L1).replace(u'\'', "\\'"_L1));
    return options.join(u';');
}

} // namespace dlo
