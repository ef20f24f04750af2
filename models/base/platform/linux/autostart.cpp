// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/platform/autostart.h"

#include <QDir>
#include <QRegularExpression>
#include <QSaveFile>
#include <QStandardPaths>

#include <algorithm>
#include <cerrno>

using namespace Qt::StringLiterals;

namespace dlo::platform {

namespace {

constexpr qint64 largestEntry = qint64(64) * 1024;

//! The Exec key has two layers: quotes, within which ", `, $ and \ are escaped; and above them the escapes of every
//! string in the file, where \ is one again. % begins a field code and is doubled.
QString execWord(const QString &word)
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

bool fitsExecKey(const QString &program)
{
    return !program.isEmpty()
        && std::ranges::none_of(program, [](QChar c) { return c < u' ' || c == u'\x7f' || c == u'='; });
}

} // namespace

Autostart Autostart::ofUser()
{
    return Autostart(QStandardPaths::writableLocation(QStandardPaths::GenericConfigLocation),
                     qEnvironmentVariableIsSet("DLO_BUILD_TREE") ? Location::BuildTree : Location::Host);
}

QString Autostart::path() const
{
    return m_root + "/autostart/io.github.deadletteroffice.DeadLetterOffice.desktop"_L1;
}

bool Autostart::isOn() const
{
    QFile entry(path());
    if (!QFileInfo(entry).isFile() || !entry.open(QIODevice::ReadOnly))
        return false;
    const auto lines = QString::fromUtf8(entry.read(largestEntry)).split(u'\n');
    return std::ranges::none_of(lines, [](const QString &line) {
        const auto plain = line.simplified().remove(u' ').toLower();
        return plain == "hidden=true"_L1 || plain == "x-gnome-autostart-enabled=false"_L1;
    });
}

QString Autostart::storedProgram() const
{
    static const QRegularExpression command(uR"re(\nExec=("(.+)") "--tray"\n)re"_s);
    static const QRegularExpression escaped(uR"(\\(.))"_s);
    QFile entry(path());
    if (!entry.open(QIODevice::ReadOnly))
        return {};
    const auto found = command.match(QString::fromUtf8(entry.read(largestEntry)));
    QString program = found.captured(2);
    program.replace(escaped, u"\\1"_s).replace("%%"_L1, "%"_L1).replace(escaped, u"\\1"_s);
    return execWord(program) == found.captured(1) ? program : QString();
}

std::expected<void, QString> Autostart::switchOn(const QString &program) const
{
    if (!canSwitchOn() || !fitsExecKey(program))
        return std::unexpected(program + u": "_s + qt_error_string(EINVAL));
    const auto entry = u"[Desktop Entry]\n"
                       u"Type=Application\n"
                       u"Name=Dead Letter Office\n"
                       u"Comment=Watches for dead letters\n"
                       u"Icon=io.github.deadletteroffice.DeadLetterOffice\n"
                       u"Terminal=false\n"
                       u"X-GNOME-Autostart-enabled=true\n"
                       u"Exec="_s
        + execWord(program) + u" \"--tray\"\n"_s;
    QDir().mkpath(QFileInfo(path()).path());
    QSaveFile file(path());
    if (!file.open(QIODevice::WriteOnly) || file.write(entry.toUtf8()) < 0 || !file.commit())
        return std::unexpected(file.errorString());
    return {};
}

std::expected<void, QString> Autostart::switchOff() const
{
    QFile entry(path());
    if (entry.exists() && !entry.remove())
        return std::unexpected(entry.errorString());
    return {};
}

} // namespace dlo::platform
