// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

// What is wrong with rules, and what went wrong when they were carried out.

#include "views/alerts/alerttexts.h"

#include "alerts/alertcommand.h"
#include "alerts/alertwebhook.h"
#include "views/common/alertsentences.h"
#include "views/common/visibletext.h"
#include "views/alerts/alertcontext.h"

using namespace Qt::StringLiterals;

namespace dlo::alerttexts {

namespace {

// Where translators find the texts of this file.

QString ofCommand(std::optional<alertcommand::Fault> fault)
{
    using Fault = alertcommand::Fault;
    switch (fault.value_or(Fault::TooLarge)) {
    case Fault::NoProgram:
        return Tr::tr("Name a program.");
    case Fault::RelativePath:
        return Tr::tr("Give the whole path of the program, or its name alone.");
    case Fault::BatchFile:
        return Tr::tr("A batch file reads its arguments as commands. Name another program.");
    case Fault::PlaceholderFirst:
        return Tr::tr("A name from a broker must not stand first, where it could be an option. Write something before "
                      "it, as in queue={queue}.");
    case Fault::PlaceholderInShell:
        return Tr::tr("A name from a broker could become a command here. Use the variables DLO_QUEUE, DLO_GROUP, "
                      "DLO_CONNECTION and DLO_RULE in the script instead.");
    case Fault::TooLarge:
        break;
    }
    return Tr::tr("These arguments are too many or too long.");
}

QString ofWebhook(std::optional<alertwebhook::Fault> fault)
{
    using Fault = alertwebhook::Fault;
    switch (fault.value_or(Fault::NotAnAddress)) {
    case Fault::NotAnAddress:
        break;
    case Fault::NotSecure:
        return Tr::tr("Only https, or http on this computer.");
    case Fault::HoldsSecret:
        return Tr::tr("The address is kept in a file, so it must not hold a user, a password or a query.");
    }
    return Tr::tr("Write an address that begins with https://.");
}

QString why(const QString &code, const QString &detail)
{
    if (code == "command-refused"_L1 || code == "webhook-refused"_L1)
        return Tr::tr("The rule does not allow it; open it to see why.");
    if (code == "command-start"_L1)
        return Tr::tr("The program could not be started: %1").arg(visible(detail));
    if (code == "command-time"_L1)
        return Tr::tr("The program took longer than half a minute and was ended.");
    if (code == "command-crash"_L1)
        return Tr::tr("The program crashed.");
    if (code == "command-exit"_L1)
        return Tr::tr("The program ended with the number %1.").arg(visible(detail));
    if (code == "command-many"_L1 || code == "webhook-many"_L1)
        return Tr::tr("Too many others are under way.");
    if (code == "webhook-status"_L1)
        return Tr::tr("The other side answered with status %1.").arg(visible(detail));
    return Tr::tr("There was no answer: %1").arg(visible(detail.isEmpty() ? code : detail));
}

} // namespace

QString fault(const AlertRule &rule, alertrules::Fault fault)
{
    using alertrules::Fault;
    switch (fault) {
    case Fault::Name:
        return Tr::tr("Give the rule a name of at most %1 characters.").arg(alertrules::longestName);
    case Fault::Place:
        return Tr::tr("This name is too long.");
    case Fault::Limit:
        return Tr::tr("This limit is not possible.");
    case Fault::ClearBelow:
        return Tr::tr("An alert can only end at or below its limit.");
    case Fault::Times:
        return Tr::tr("This time is too long.");
    case Fault::QuietHours:
        return Tr::tr("Quiet hours begin and end at different times.");
    case Fault::Command:
        return ofCommand(alertcommand::fault(rule.command));
    case Fault::Webhook:
        break;
    }
    return ofWebhook(alertwebhook::fault(rule.webhook.url));
}

sentences::Message failure(const AlertRecord &alert, const QString &code, const QString &detail)
{
    const bool isCommand = code.startsWith("command"_L1);
    const auto rule = visible(alert.ruleName);
    return {isCommand ? Tr::tr("The command of the rule “%1” failed.").arg(rule)
                      : Tr::tr("The webhook of the rule “%1” was not told.").arg(rule),
            why(code, detail)};
}

sentences::Message ofError(const Error &error)
{
    if (const auto known = sentences::ofAlertRules(error))
        return *known;
    return {Tr::tr("Alerts cannot be kept: the journal cannot be used."),
            Tr::tr("They are shown until the program ends.")};
}

} // namespace dlo::alerttexts
