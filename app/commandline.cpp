// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "commandline.h"

#include "core/nearestname.h"
#include "command/runcommand.h"
#include "practice/profiles.h"
#include "sharing/deeplink.h"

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

struct Options
{
    QCommandLineOption help{{u"h"_s, u"help"_s}, text("Show this help.")};
    QCommandLineOption version{{u"v"_s, u"version"_s}, text("Show the version.")};
    QCommandLineOption open{u"open"_s, text("Open the saved connection with this name or ID."), u"NAME"_s};
    QCommandLineOption practice{u"practice"_s,
                                text("Start in practice mode, with a simulated broker and sample dead letters.")};
    QCommandLineOption serve{u"serve-practice"_s,
                             text("Run only the practice broker, on this loopback port (0 picks a free port)."),
                             u"PORT"_s};
    QCommandLineOption profile{u"profile"_s,
                               text("The broker to simulate: a Queen version (cpp-0.15, pg-1.3, pg-1.4, pg-1.6, "
                                    "raft-2 or raft-2.7) or, with --serve-practice, EZGH Cloud Queues (ezgh, "
                                    "ezgh-flat for the alternative error format, or ezgh-documented for the "
                                    "documented routes only)."),
                               u"NAME"_s, u"pg-1.6"_s};
    QCommandLineOption letters{u"letters"_s, text("The practice broker's initial number of dead letters."), u"N"_s,
                               u"300"_s};
    QCommandLineOption payloadBytes{u"payload-bytes"_s, text("Pad the practice broker's payloads to N bytes."), u"N"_s,
                                    u"0"_s};
    QCommandLineOption seed{u"seed"_s, text("Random seed. The same seed produces the same dead letters."), u"N"_s,
                            u"1"_s};
    QCommandLineOption proxy{u"proxy"_s, text("Simulate the Queen proxy, with its keys and roles.")};
    QCommandLineOption auth{u"auth"_s, text("Make the practice broker require a token.")};
    QCommandLineOption noConsumers{u"no-consumers"_s, text("Disable the practice broker's consumers.")};
    QCommandLineOption tour{
        u"tour"_s,
        text("Run an automated tour on the practice broker and save a screenshot of each step in this folder."),
        u"DIR"_s};
    QCommandLineOption dark{u"dark"_s, text("Use the dark palette for the tour.")};
    QCommandLineOption tray{u"tray"_s,
                            text("Start in the system tray and monitor the connections that have alert rules.")};
    QCommandLineOption announce{
        u"announce"_s, text("Print \"painted\" and \"letters N\" when the window reaches those states, for scripts.")};

    [[nodiscard]] QList<QCommandLineOption> all() const
    {
        return {help,         version, open,  tray, practice,    serve, profile, letters,
                payloadBytes, seed,    proxy, auth, noConsumers, tour,  dark,    announce};
    }
    void addTo(QCommandLineParser &parser) const
    {
        parser.setApplicationDescription(text("Inspect, repair and redrive messages in dead-letter queues."));
        parser.addOptions(all());
        parser.addPositionalArgument(
            u"LINK|FILE"_s, text("Show a dlo:// link, an incident file or an export, in the running window if any."),
            u"[LINK|FILE]"_s);
    }
};

//! Why \a parser did not understand the arguments.
QString mistakeOf(const QCommandLineParser &parser, const Options &options)
{
    const QStringList words = parser.positionalArguments();
    if (const auto command = std::ranges::find_if(words, isCommand); command != words.end())
        return text("The command comes first: dead-letter-office %1 [OPTION …]").arg(*command);
    const QStringList unknown = parser.unknownOptionNames();
    if (unknown.isEmpty())
        return words.isEmpty() ? parser.errorText() : unknownCommand(words.constFirst());
    QStringList names;
    const auto known = options.all();
    for (const QCommandLineOption &option : known)
        names << option.names();
    const QString &name = unknown.constFirst();
    return text("Unknown option \"%1\".%2 See dead-letter-office --help.")
        .arg((name.size() > 1 ? u"--"_s : u"-"_s) + name, didYouMean(name, names, u"--"_s));
}

std::expected<practice::Options, QString> practiceOptions(const QCommandLineParser &parser, const Options &options)
{
    practice::Options result;
    if (!practice::chooseProfile(parser.value(options.profile), result))
        return std::unexpected(text("Unknown profile \"%1\". Use cpp-0.15, pg-1.3, pg-1.4, pg-1.6, raft-2, raft-2.7, "
                                    "ezgh, ezgh-flat or ezgh-documented.")
                                   .arg(parser.value(options.profile)));
    if (result.service != practice::Service::Queen && !parser.isSet(options.serve))
        return std::unexpected(text("Profile %1 requires --serve-practice.").arg(parser.value(options.profile)));
    bool isNumber = false;
    result.letters = parser.value(options.letters).toInt(&isNumber);
    if (!isNumber || result.letters < 0 || result.letters > 10'000'000)
        return std::unexpected(
            text("--letters must be a number from 0 to 10,000,000, not \"%1\".").arg(parser.value(options.letters)));
    result.payloadBytes = parser.value(options.payloadBytes).toInt(&isNumber);
    if (!isNumber || result.payloadBytes < 0 || result.payloadBytes > 1'000'000)
        return std::unexpected(text("--payload-bytes must be a number from 0 to 1,000,000, not \"%1\".")
                                   .arg(parser.value(options.payloadBytes)));
    result.seed = parser.value(options.seed).toULongLong(&isNumber);
    if (!isNumber)
        return std::unexpected(text("--seed must be a number, not \"%1\".").arg(parser.value(options.seed)));
    result.proxy = parser.isSet(options.proxy);
    result.auth = parser.isSet(options.auth);
    result.consumers = !parser.isSet(options.noConsumers);
    if (parser.isSet(options.serve)) {
        result.port = parser.value(options.serve).toUShort(&isNumber);
        if (!isNumber)
            return std::unexpected(
                text("--serve-practice must be a port from 0 to 65535, not \"%1\".").arg(parser.value(options.serve)));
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
    if (isCommand(arguments.value(0))) {
        CommandLine command;
        command.mode = CommandLine::Mode::Command;
        command.command = arguments;
        return command;
    }
    QCommandLineParser parser;
    const Options options;
    options.addTo(parser);
    const bool isParsed = parser.parse(QStringList{u"dead-letter-office"_s} + arguments);
    const QStringList words = parser.positionalArguments();
    const auto target = words.isEmpty() ? QString() : linkOrFile(words.constFirst());
    if (!target && words.constFirst() == arguments.constFirst())
        return std::unexpected(target.error());
    if (!isParsed || !target || std::ranges::any_of(words, isCommand))
        return std::unexpected(mistakeOf(parser, options));
    if (words.size() > 1)
        return std::unexpected(text("Give only one link or file. Put a link in quotes."));

    CommandLine result{.target = *target};
    if (parser.isSet(options.help))
        result.mode = CommandLine::Mode::Help;
    else if (parser.isSet(options.version))
        result.mode = CommandLine::Mode::Version;
    else if (parser.isSet(options.serve))
        result.mode = CommandLine::Mode::ServePractice;
    else if (parser.isSet(options.tour))
        result.mode = CommandLine::Mode::Tour;
    else if (parser.isSet(options.practice))
        result.mode = CommandLine::Mode::Practice;
    result.tourFolder = parser.value(options.tour);
    if (result.mode == CommandLine::Mode::Tour && result.tourFolder.isEmpty())
        return std::unexpected(text("--tour requires a folder for the screenshots."));
    result.tray = parser.isSet(options.tray);
    if (result.tray && result.mode != CommandLine::Mode::Window && result.mode != CommandLine::Mode::Help
        && result.mode != CommandLine::Mode::Version)
        return std::unexpected(text("--tray cannot be combined with --practice, --serve-practice or --tour."));
    if (parser.isSet(options.open)) {
        if (parser.isSet(options.practice) || parser.isSet(options.serve) || parser.isSet(options.tour))
            return std::unexpected(text("--open cannot be combined with --practice, --serve-practice or --tour."));
        result.open = parser.value(options.open);
    }
    if (!words.isEmpty() && (result.mode != CommandLine::Mode::Window || result.open || result.tray))
        return std::unexpected(text("A link or file cannot be combined with that option."));
    result.dark = parser.isSet(options.dark);
    result.announce = parser.isSet(options.announce);
    const auto practice = practiceOptions(parser, options);
    if (!practice)
        return std::unexpected(practice.error());
    result.practice = *practice;
    return result;
}

QString commandLineHelp()
{
    QCommandLineParser parser;
    Options().addTo(parser);
    // There is no application object yet that would know its name.
    return parser.helpText().replace("<executable_name>"_L1, "dead-letter-office"_L1) + u'\n' + commandsHelp();
}

} // namespace dlo
