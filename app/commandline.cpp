// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "commandline.h"

#include "base/core/nearestname.h"
#include "command/help/programpage.h"
#include "command/runcommand.h"
#include "practice/profiles.h"
#include "triage/sharing/deeplink.h"

#include <QCommandLineParser>
#include <QCoreApplication>
#include <QFileInfo>
#include <QUrl>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

QString text(const char *source)
{
    return QCoreApplication::translate("CommandLine", source);
}

QString valueOr(const QCommandLineParser &parser, const QString &option, const QString &otherwise)
{
    return parser.isSet(option) ? parser.value(option) : otherwise;
}

//! Why \a parser did not understand the arguments.
QString mistakeOf(const QCommandLineParser &parser)
{
    const QStringList words = parser.positionalArguments();
    if (const auto command = std::ranges::find_if(words, isCommand); command != words.end())
        return text("The command comes first: dead-letter-office %1 [OPTION …]").arg(*command);
    const QStringList unknown = parser.unknownOptionNames();
    if (unknown.isEmpty())
        return words.isEmpty() ? parser.errorText() : unknownCommand(words.constFirst());
    QStringList names;
    std::ranges::transform(programPage().options, std::back_inserter(names), &CommandOption::name);
    const QString &name = unknown.constFirst();
    return text("Unknown option \"%1\".%2 See dead-letter-office --help.")
        .arg((name.size() > 1 ? u"--"_s : u"-"_s) + name, didYouMean(name, names, u"--"_s));
}

std::expected<practice::Options, QString> practiceOptions(const QCommandLineParser &parser)
{
    practice::Options result;
    const QString usualProfile = parser.isSet(u"serve-practice"_s) ? u"pg-1.6"_s : u"raft-3.0"_s;
    if (!practice::chooseProfile(valueOr(parser, u"profile"_s, usualProfile), result))
        return std::unexpected(text("Unknown profile \"%1\". Use cpp-0.15, pg-1.3, pg-1.4, pg-1.6, raft-2, raft-2.7, "
                                    "raft-2.10, raft-3.0, ezgh or ezgh-documented.")
                                   .arg(parser.value(u"profile"_s)));
    if (result.service != practice::Service::Queen && !parser.isSet(u"serve-practice"_s))
        return std::unexpected(text("Profile %1 requires --serve-practice.").arg(parser.value(u"profile"_s)));
    bool isNumber = false;
    result.letters = valueOr(parser, u"letters"_s, u"300"_s).toInt(&isNumber);
    if (!isNumber || result.letters < 0 || result.letters > 10'000'000)
        return std::unexpected(
            text("--letters must be a number from 0 to 10,000,000, not \"%1\".").arg(parser.value(u"letters"_s)));
    result.payloadBytes = valueOr(parser, u"payload-bytes"_s, u"0"_s).toInt(&isNumber);
    if (!isNumber || result.payloadBytes < 0 || result.payloadBytes > 1'000'000)
        return std::unexpected(text("--payload-bytes must be a number from 0 to 1,000,000, not \"%1\".")
                                   .arg(parser.value(u"payload-bytes"_s)));
    result.seed = valueOr(parser, u"seed"_s, u"1"_s).toULongLong(&isNumber);
    if (!isNumber)
        return std::unexpected(text("--seed must be a number, not \"%1\".").arg(parser.value(u"seed"_s)));
    result.proxy = parser.isSet(u"proxy"_s);
    result.auth = parser.isSet(u"auth"_s);
    result.consumers = !parser.isSet(u"no-consumers"_s);
    if (parser.isSet(u"serve-practice"_s)) {
        result.port = parser.value(u"serve-practice"_s).toUShort(&isNumber);
        if (!isNumber)
            return std::unexpected(text("--serve-practice must be a port from 0 to 65535, not \"%1\".")
                                       .arg(parser.value(u"serve-practice"_s)));
    }
    return result;
}

std::expected<QString, QString> linkOrFile(const QString &word)
{
    if (DeepLink::isIn(word))
        return word;
    const QFileInfo file(word.startsWith("file:"_L1) ? QUrl(word).toLocalFile() : word);
    if (file.isFile() && !isCommand(word))
        return file.absoluteFilePath();
    return std::unexpected(file.suffix().isEmpty() ? unknownCommand(word) : text("There is no file \"%1\".").arg(word));
}

} // namespace

std::expected<CommandLine, QString> parseCommandLine(const QStringList &arguments)
{
    if (arguments == QStringList{u"help"_s})
        return parseCommandLine({u"--help"_s});
    if (isCommand(arguments.value(0)))
        return CommandLine{.mode = CommandLine::Mode::Command, .command = arguments};
    QCommandLineParser parser;
    programPage().declareIn(parser);
    const bool isParsed = parser.parse(QStringList{u"dead-letter-office"_s} + arguments);
    const QStringList words = parser.positionalArguments();
    const auto target = words.isEmpty() ? QString() : linkOrFile(words.constFirst());
    if (!target && words.constFirst() == arguments.constFirst())
        return std::unexpected(target.error());
    if (!isParsed || !target || std::ranges::any_of(words, isCommand))
        return std::unexpected(mistakeOf(parser));
    if (words.size() > 1)
        return std::unexpected(text("Give only one link or file. Put a link in quotes."));

    CommandLine result{.target = *target};
    result.showsAllHelp = parser.isSet(u"help-all"_s);
    if (parser.isSet(u"help"_s) || result.showsAllHelp)
        result.mode = CommandLine::Mode::Help;
    else if (parser.isSet(u"version"_s))
        result.mode = CommandLine::Mode::Version;
    else if (parser.isSet(u"serve-practice"_s))
        result.mode = CommandLine::Mode::ServePractice;
    else if (parser.isSet(u"tour"_s))
        result.mode = CommandLine::Mode::Tour;
    else if (parser.isSet(u"practice"_s))
        result.mode = CommandLine::Mode::Practice;
    result.tourFolder = parser.value(u"tour"_s);
    if (result.mode == CommandLine::Mode::Tour && result.tourFolder.isEmpty())
        return std::unexpected(text("--tour requires a folder for the screenshots."));
    result.tray = parser.isSet(u"tray"_s);
    if (result.tray && result.mode != CommandLine::Mode::Window && result.mode != CommandLine::Mode::Help
        && result.mode != CommandLine::Mode::Version)
        return std::unexpected(text("--tray cannot be combined with --practice, --serve-practice or --tour."));
    if (parser.isSet(u"open"_s)) {
        if (parser.isSet(u"practice"_s) || parser.isSet(u"serve-practice"_s) || parser.isSet(u"tour"_s))
            return std::unexpected(text("--open cannot be combined with --practice, --serve-practice or --tour."));
        result.open = parser.value(u"open"_s);
    }
    if (!words.isEmpty() && (result.mode != CommandLine::Mode::Window || result.open || result.tray))
        return std::unexpected(text("A link or file cannot be combined with that option."));
    result.dark = parser.isSet(u"dark"_s);
    result.announce = parser.isSet(u"announce"_s);
    const auto practice = practiceOptions(parser);
    if (!practice)
        return std::unexpected(practice.error());
    result.practice = *practice;
    return result;
}

} // namespace dlo
