// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/platform/shell.h"

#include "base/platform/processes.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace dlo::platform {

namespace {

QString posixWord(const QString &value)
{
    static const QRegularExpression plain(uR"(^[\w@%+=:,./-]*\z)"_s);
    return value.contains(plain) ? value : u'\'' + QString(value).replace(u'\'', uR"('\'')"_s) + u'\'';
}

//! The first two forms also work in cmd.exe.
QString powerShellWord(const QString &value)
{
    static const QRegularExpression plain(uR"(^[\w+=:./\\-]*\z)"_s);
    static const QRegularExpression activeInQuotes(uR"(["“”„$`%!\r\n]|\\\z)"_s);
    static const QRegularExpression apostrophe(u"(['‘’‚‛])"_s);
    if (value.contains(plain))
        return value;
    if (!value.contains(activeInQuotes))
        return u'"' + value + u'"';
    return u'\'' + QString(value).replace(apostrophe, uR"(\1\1)"_s) + u'\'';
}

} // namespace

Shell currentShell()
{
    if (!qEnvironmentVariableIsEmpty("MSYSTEM"))
        return Shell::GitBash;
    return unsplitCommandLine() ? Shell::PowerShell : Shell::Posix;
}

QString shellWord(const QString &value, Shell shell)
{
    return shell == Shell::PowerShell ? powerShellWord(value) : posixWord(value);
}

} // namespace dlo::platform
