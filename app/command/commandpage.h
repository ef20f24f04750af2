// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "command/commandarguments.h"

#include <QString>
#include <QStringList>

#include <expected>
#include <vector>

class QCommandLineParser;

namespace dlo {

struct CommandOption
{
    QString name = {}; //!< without dashes
    QString value
        = {}; //!< what stands for it in the help; empty: it has none. The shells complete FILE, DIR and CONNECTION
    QString meaning = {};
    bool repeats = false; //!< may be given more than once
    QString (*validate)(const QString &value) = nullptr; //!< what the value must be; empty: it is valid
    bool mayStartWithSlash = false; //!< without being a file, as a JSON Pointer does
    QStringList choices = {}; //!< values for the shells to offer
    bool isGeneral = false; //!< many commands have it, so their short help only names it
    QString letter = {}; //!< its short form, without the dash

    [[nodiscard]] QString help() const { return repeats ? meaning + QLatin1StringView(" Repeatable.") : meaning; }
};

/*! What a command takes, and its page of help. English, as everything the command line says: scripts and logs read
   it. */
struct CommandPage
{
    QString name = {};
    QString arguments = {}; //!< "QUEUE FILE", for the help
    qsizetype least = 0; //!< arguments
    qsizetype most = 0;
    QString summary = {}; //!< one sentence
    QStringList examples = {}; //!< what follows the name, as typed in a shell
    QString description = {}; //!< paragraphs with an empty line between them. The short help has the first
    std::vector<CommandOption> options = {}; //!< the short help describes the first ones
    QStringList subcommands = {}; //!< for the shells to offer as the first argument
    bool isMonitoringPlugin = false; //!< exits with 0 to 3 only, see pluginoutput.h

    //! Reads what follows the command's name. The error is a sentence. Options and arguments may stand in any order;
    //! "--" ends the options. Words that look like a secret are refused without being repeated.
    [[nodiscard]] std::expected<CommandArguments, QString> read(const QStringList &words) const;
    void declareIn(QCommandLineParser &parser) const; //!< adds the options
};

//! Options that every command has.
[[nodiscard]] std::vector<CommandOption> commonOptions();
//! The same with those that say which broker.
[[nodiscard]] std::vector<CommandOption> connectionOptions();
[[nodiscard]] std::vector<CommandOption> operator+(std::vector<CommandOption> some,
                                                   const std::vector<CommandOption> &others);
[[nodiscard]] CommandOption unlockOption();
//! For CommandOption::validate: 1 or greater.
[[nodiscard]] QString checkCount(const QString &value);

} // namespace dlo
