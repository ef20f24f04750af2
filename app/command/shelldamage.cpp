// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/shelldamage.h"

#include "base/platform/shell.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace dlo::shelldamage {

bool hasRewrittenSlash(const QString &value)
{
    if (qEnvironmentVariableIsSet("MSYS_NO_PATHCONV") || qgetenv("MSYS2_ARG_CONV_EXCL") == "*")
        return false;
    // Only the first word is rewritten: "/v" to "V:/", "a=/b" to "a=ROOT/b", and "a:/b" to the list "a;ROOT\b".
    static const QRegularExpression anyDrive(uR"(\A\S*?(?:(?<!\w)[A-Z]:/|;[A-Z]:\\))"_s);
    // A script that Git's sh runs may lack MSYSTEM.
    static const QRegularExpression usualRoot(uR"(\A[(!-]*[A-Z]:/(?:[^/]+/)*?(?:Git|PortableGit|msys64)/)"_s);
    return value.contains(platform::currentShell() == platform::Shell::GitBash ? anyDrive : usualRoot);
}

bool losesFilterQuotes(const QString &commandLine)
{
    static const QRegularExpression argument(uR"re((?:\\[\\"]|"(?:\\[\\"]|[^"])*+"?|[^ \t])++)re"_s);
    // No quotes, or one pair around the value. Others must be escaped.
    static const QRegularExpression intact(
        uR"re(\A(?:--filter=)?(?:(?:\\[\\"]|[^"])*+|"(?:\\[\\"]|""|[^"])*+")\z)re"_s);
    bool followsOption = false;
    for (const auto &match : argument.globalMatch(commandLine)) {
        const QString unquoted = match.captured().remove(u'"');
        if (followsOption || unquoted.startsWith("--filter="_L1))
            return !match.captured().contains(intact);
        followsOption = unquoted == "--filter"_L1;
    }
    return false;
}

QString rewrittenSlashText(const QString &option, const QString &value)
{
    return u"--%1 arrived as \"%2\": Git Bash turns a leading slash into a Windows path. Put MSYS_NO_PATHCONV=1 before "
           "the command (in MSYS2, MSYS2_ARG_CONV_EXCL='*'), also if you meant this path."_s.arg(option, value);
}

QString lostQuotesText()
{
    return u"The double quotes inside --filter were lost, as happens in PowerShell before 7.3 and in cmd.exe. Use "
           "single quotes inside and double quotes outside: --filter \"error:'not found'\"."_s;
}

} // namespace dlo::shelldamage
