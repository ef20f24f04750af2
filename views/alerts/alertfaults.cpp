// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

// What is wrong with rules, and what went wrong when they were carried out.

#include "views/alerts/alerttexts.h"

#include "alerts/alertcommand.h"
#include "alerts/alertwebhook.h"
#include "views/text/alertsentences.h"
#include "views/text/visibletext.h"
#include "views/alerts/alertcontext.h"
#include "watch/rulequeue.h"
#include "core/errorcode.h"

using namespace Qt::StringLiterals;

namespace dlo::alerttexts {

namespace {

// Where translators find the texts of this file.

QString ofCommand(std::optional<alertcommand::Fault> fault)
{
    using Fault = alertcommand::Fault;
    switch (fault.value_or(Fault::TooLarge)) {
    case Fault::NoProgram:
        return Tr::tr("Enter a program.");
    case Fault::RelativePath:
        return Tr::tr("Enter the program's absolute path or only its name.");
    case Fault::BatchFile:
        return Tr::tr("Batch files interpret their arguments as commands. Choose another program.");
    case Fault::PlaceholderFirst:
        return Tr::tr("An argument must not start with a name from the broker, which could be read as an option. Add a "
                      "prefix, as in queue={queue}.");
    case Fault::PlaceholderInShell:
        return Tr::tr("A name from the broker could be run as a command here. Use the environment variables DLO_QUEUE, "
                      "DLO_GROUP, DLO_CONNECTION and DLO_RULE in the script instead.");
    case Fault::TooLarge:
        break;
    }
    return Tr::tr("There are too many arguments, or they are too long.");
}

QString ofWebhook(std::optional<alertwebhook::Fault> fault)
{
    using Fault = alertwebhook::Fault;
    switch (fault.value_or(Fault::NotAnAddress)) {
    case Fault::NotAnAddress:
        break;
    case Fault::NotSecure:
        return Tr::tr("Use HTTPS. HTTP is allowed only for this computer.");
    case Fault::UserOrFragment:
        return Tr::tr("The URL must not contain a user name, password or #. Use the Authorization field for a login.");
    case Fault::RoutingKey:
        return Tr::tr("Enter the 32-character integration key of an Events API v2 integration.");
    case Fault::Authorization:
        return Tr::tr("The Authorization header can contain only printable ASCII characters.");
    }
    return Tr::tr("Enter a URL that starts with https://.");
}

QString why(const QString &code, const QString &detail)
{
    switch (errorCodeOf(code)) {
    case ErrorCode::CommandRefused:
    case ErrorCode::WebhookRefused:
        return Tr::tr("The rule's settings are not allowed. Open the rule for details.");
    case ErrorCode::CommandStart:
        return Tr::tr("Could not start the program: %1").arg(visible(detail));
    case ErrorCode::CommandTime:
        return Tr::tr("The program timed out after 30 seconds and was terminated.");
    case ErrorCode::CommandCrash:
        return Tr::tr("The program crashed.");
    case ErrorCode::CommandExit:
        return Tr::tr("The program exited with code %1.").arg(visible(detail));
    case ErrorCode::CommandMany:
    case ErrorCode::WebhookMany:
        return Tr::tr("Too many alert actions are already running.");
    case ErrorCode::WebhookKeychain:
        return Tr::tr("Its URL could not be read from the keychain. Alerts are sent once the keychain is unlocked.");
    case ErrorCode::WebhookStatus:
        return Tr::tr("The server responded with status %1.").arg(visible(detail));
    default:
        return Tr::tr("No response: %1").arg(visible(detail.isEmpty() ? code : detail));
    }
}

} // namespace

QString fault(const AlertRule &rule, alertrules::Fault fault)
{
    using alertrules::Fault;
    switch (fault) {
    case Fault::Name:
        return Tr::tr("Enter a name of up to %1 characters.").arg(alertrules::longestName);
    case Fault::Place:
        return Tr::tr("The name is too long.");
    case Fault::Limit:
        return Tr::tr("The threshold is out of range.");
    case Fault::ClearBelow:
        return Tr::tr("The recovery threshold must not exceed the threshold.");
    case Fault::Times:
        return Tr::tr("The duration is too long.");
    case Fault::QuietHours:
        return Tr::tr("Quiet hours must start and end at different times.");
    case Fault::Command:
        return ofCommand(alertcommand::fault(rule.command));
    case Fault::Webhook:
        break;
    }
    return ofWebhook(alertwebhook::fault(rule.webhook));
}

QString cannotFire(const AlertRule &rule, Workspace &workspace)
{
    const auto queue = visible(rule.queue);
    switch (ruleQueueState(rule, workspace)) {
    case RuleQueue::Missing:
        return Tr::tr("This rule cannot fire: there is no queue “%1”. Check the name.").arg(queue);
    case RuleQueue::NotDeadLetter:
        return Tr::tr("This rule cannot fire: “%1” is not a DLQ. Name its DLQ, or select the queue and choose Redrive "
                      "→ Mark as DLQ.")
            .arg(queue);
    case RuleQueue::Usable:
        break;
    }
    return {};
}

sentences::Message failure(const AlertRecord &alert, const QString &code, const QString &detail)
{
    const bool isCommand = code.startsWith("command"_L1);
    const auto rule = visible(alert.ruleName);
    return {isCommand ? Tr::tr("The command for rule “%1” failed.").arg(rule)
                      : Tr::tr("The webhook for rule “%1” failed.").arg(rule),
            why(code, detail)};
}

sentences::Message ofError(const Error &error)
{
    if (const auto known = sentences::ofAlertRules(error))
        return *known;
    return {Tr::tr("Alerts cannot be saved: the journal is unavailable."), Tr::tr("They are shown until you quit.")};
}

} // namespace dlo::alerttexts
