// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "watch/autostart.h"

#include "core/userfile.h"
#include "storage/lockedfile.h"

#include <QCoreApplication>
#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QStandardPaths>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

constexpr auto entryName = "io.github.deadletteroffice.DeadLetterOffice.desktop"_L1;

Error notSaved(const QString &why)
{
    return {.kind = ErrorKind::Unavailable,
            .code = u"autostart-not-saved"_s,
            .serverText = why,
            .component = Component::Settings};
}

//! The Exec key has two layers: quotes, within which ", `, $ and \ are escaped; and above them the escapes of every
//! string in the file, where \ is one again. % begins a field code and is doubled.
QString quoted(const QString &word)
{
    QString inner;
    for (const auto c : word) {
        if (c == u'"' || c == u'`' || c == u'$' || c == u'\\')
            inner += u'\\';
        inner += c;
    }
    inner.replace(u'%', "%%"_L1);
    inner.replace(u'\\', "\\\\"_L1);
    return u'"' + inner + u'"';
}

} // namespace

Autostart::Autostart(QString configHome, Location location)
    : m_configHome(std::move(configHome))
    , m_location(location)
{ }

Autostart Autostart::ofUser()
{
    return Autostart(QStandardPaths::writableLocation(QStandardPaths::GenericConfigLocation),
                     qEnvironmentVariableIsSet("DLO_BUILD_TREE") ? Location::BuildTree : Location::Host);
}

bool Autostart::isSupported()
{
#if defined(Q_OS_UNIX) && !defined(Q_OS_DARWIN)
    return true;
#else
    return false;
#endif
}

QString Autostart::thisProgram()
{
    const QFileInfo called(QCoreApplication::arguments().value(0));
    return called.isAbsolute() && called.isFile() ? called.canonicalFilePath()
                                                  : QCoreApplication::applicationFilePath();
}

QString Autostart::file() const
{
    return m_configHome + "/autostart/"_L1 + entryName;
}

bool Autostart::isOn() const
{
    const auto entry = userfile::open(file());
    constexpr qint64 enough = qint64(64) * 1024;
    if (!isSupported() || !entry)
        return false;
    const auto lines = QString::fromUtf8((*entry)->read(enough)).split(u'\n');
    return std::ranges::none_of(lines, [](const QString &line) {
        const auto plain = line.simplified().remove(u' ').toLower();
        return plain == "hidden=true"_L1 || plain == "x-gnome-autostart-enabled=false"_L1;
    });
}

QString Autostart::execLine(const QStringList &words)
{
    QStringList result;
    for (const auto &word : words) {
        if (std::ranges::any_of(word, [](QChar c) { return c < u' ' || c == u'\x7f'; }))
            return {};
        result.append(quoted(word));
    }
    return words.isEmpty() || words.front().isEmpty() || words.front().contains(u'=') ? QString() : result.join(u' ');
}

Result<void> Autostart::switchOn(const QString &program) const
{
    const auto exec = execLine({program, u"--tray"_s});
    if (!canSwitchOn() || exec.isEmpty())
        return fail({.kind = ErrorKind::Rejected,
                     .code = u"autostart-program"_s,
                     .serverText = program,
                     .component = Component::Settings});
    const auto entry = u"[Desktop Entry]\n"
                       u"Type=Application\n"
                       u"Name=Dead Letter Office\n"
                       u"Comment=Watches for dead letters\n"
                       u"Icon=io.github.deadletteroffice.DeadLetterOffice\n"
                       u"Terminal=false\n"
                       u"X-GNOME-Autostart-enabled=true\n"
                       u"Exec="_s
        + exec + u'\n';
    if (!QDir().mkpath(QFileInfo(file()).path()))
        return fail(notSaved(QFileInfo(file()).path()));
    return LockedFile(file(), "autostart"_L1).write(entry.toUtf8());
}

Result<void> Autostart::switchOff() const
{
    QFile entry(file());
    if (entry.exists() && !entry.remove())
        return fail(notSaved(entry.errorString()));
    return {};
}

} // namespace dlo
