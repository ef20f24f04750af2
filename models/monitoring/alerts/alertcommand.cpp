// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "monitoring/alerts/alertcommand.h"

#include <QDir>
#include <QFileInfo>

#include <algorithm>
#include <array>

using namespace Qt::StringLiterals;

namespace dlo::alertcommand {

namespace {

constexpr std::array kindNames
    = {"depth"_L1, "arrivals"_L1, "new-error"_L1, "oldest"_L1, "died-again"_L1, "unreachable"_L1, "blocked"_L1};
//! Text from outside; {value} and {limit} are numbers of ours.
constexpr std::array texts = {"{queue}"_L1, "{group}"_L1, "{connection}"_L1, "{rule}"_L1};

//! Whose arguments are a program, or are handed to a shell somewhere.
constexpr std::array shells
    = {"sh"_L1,      "bash"_L1,      "dash"_L1, "zsh"_L1,    "fish"_L1,  "ksh"_L1,        "mksh"_L1,
       "csh"_L1,     "tcsh"_L1,      "ash"_L1,  "rbash"_L1,  "cmd"_L1,   "powershell"_L1, "pwsh"_L1,
       "busybox"_L1, "ssh"_L1,       "su"_L1,   "awk"_L1,    "gawk"_L1,  "mawk"_L1,       "nawk"_L1,
       "sed"_L1,     "osascript"_L1, "eval"_L1, "script"_L1, "watch"_L1, "parallel"_L1,   "wsl"_L1};
//! These are given their program after an option only.
constexpr std::array interpreters
    = {"python"_L1, "perl"_L1, "ruby"_L1, "node"_L1, "php"_L1, "lua"_L1, "tclsh"_L1, "py"_L1, "pythonw"_L1};

QString baseName(const QString &program)
{
    auto name = QFileInfo(QString(program).replace(u'\\', u'/')).fileName().toLower();
    if (name.endsWith(".exe"_L1))
        name.chop(4);
    return name;
}

bool isShell(const QString &word)
{
    return std::ranges::find(shells, baseName(word)) != shells.end();
}

bool isInterpreter(const QString &word)
{
    auto name = baseName(word); // "python3.13" and "lua5.4" too
    while (!name.isEmpty() && (name.back().isDigit() || name.back() == u'.'))
        name.chop(1);
    return std::ranges::find(interpreters, name) != interpreters.end();
}

bool takesProgram(const QString &option)
{
    return option.startsWith("-c"_L1) || option.startsWith("-e"_L1) || option.startsWith("-E"_L1)
        || option.startsWith("-r"_L1) || option.startsWith("-p"_L1) || option.startsWith("--eval"_L1)
        || option.startsWith("--print"_L1);
}

bool hasText(const QString &argument)
{
    return std::ranges::any_of(texts, [&](QLatin1StringView each) { return argument.contains(each); });
}

//! Does any of the words start something that would read the arguments after it as a program? "env sh -c …" does too.
bool readsProgram(const AlertCommand &command)
{
    const auto words = QStringList{command.program} + command.arguments;
    if (std::ranges::any_of(words, isShell))
        return true;
    return std::ranges::any_of(words, isInterpreter) && std::ranges::any_of(command.arguments, takesProgram);
}

QString harmless(QString text)
{
    return text.replace(QChar(u'\0'), QChar::ReplacementCharacter);
}

std::vector<std::pair<QString, QString>> values(const AlertRecord &alert)
{
    return {{u"queue"_s, harmless(alert.queue)},
            {u"group"_s, harmless(alert.group)},
            {u"connection"_s, harmless(alert.connectionName)},
            {u"rule"_s, harmless(alert.ruleName)},
            {u"value"_s, QString::number(alert.value)},
            {u"limit"_s, QString::number(alert.limit)}};
}

QString filled(QStringView argument, const std::vector<std::pair<QString, QString>> &values)
{
    QString result;
    while (!argument.isEmpty()) {
        const auto found = std::ranges::find_if(values, [&](const auto &each) {
            return argument.startsWith(u'{') && argument.sliced(1).startsWith(each.first)
                && argument.sliced(1 + each.first.size()).startsWith(u'}');
        });
        if (found == values.end()) {
            result += argument.front();
            argument = argument.sliced(1);
        } else {
            result += found->second;
            argument = argument.sliced(found->first.size() + 2);
        }
    }
    return result;
}

} // namespace

bool isTooLarge(const AlertCommand &command)
{
    return command.program.size() > alertrules::longestPlace || command.arguments.size() > alertrules::mostArguments
        || std::ranges::any_of(command.arguments,
                               [](const QString &each) { return each.size() > alertrules::longestArgument; });
}

std::optional<Fault> fault(const AlertCommand &command)
{
    if (command.program.trimmed().isEmpty() || command.program.contains(QChar(u'\0')))
        return Fault::NoProgram;
    if (isTooLarge(command))
        return Fault::TooLarge;
    const bool isPath = command.program.contains(u'/') || command.program.contains(QDir::separator());
    if (isPath && !QFileInfo(command.program).isAbsolute())
        return Fault::RelativePath;
    const auto lower = command.program.toLower();
    if (lower.endsWith(".bat"_L1) || lower.endsWith(".cmd"_L1))
        return Fault::BatchFile;
    const auto startsWithText = [](const QString &argument) {
        return std::ranges::any_of(texts, [&](QLatin1StringView each) { return argument.startsWith(each); });
    };
    if (hasText(command.program) || std::ranges::any_of(command.arguments, startsWithText))
        return Fault::PlaceholderFirst;
    if (std::ranges::any_of(command.arguments, hasText) && readsProgram(command))
        return Fault::PlaceholderInShell;
    return std::nullopt;
}

QStringList arguments(const AlertCommand &command, const AlertRecord &alert)
{
    const auto put = values(alert);
    QStringList result;
    result.reserve(command.arguments.size());
    for (const auto &argument : command.arguments)
        result.append(filled(argument, put));
    return result;
}

std::vector<std::pair<QString, QString>> environment(const AlertRecord &alert)
{
    auto result = values(alert);
    for (auto &[name, value] : result)
        name = "DLO_"_L1 + name.toUpper();
    result.emplace_back(u"DLO_KIND"_s, kindName(alert.kind));
    if (alert.kind == AlertKind::Blocked)
        result.emplace_back(u"DLO_PARTITION"_s, harmless(alert.detail));
    return result;
}

QString kindName(AlertKind kind)
{
    return kindNames[std::size_t(kind)];
}

std::optional<AlertKind> kindOf(const QString &name)
{
    const auto found = std::ranges::find(kindNames, name);
    return found == kindNames.end() ? std::nullopt : std::optional(AlertKind(found - kindNames.begin()));
}

} // namespace dlo::alertcommand
