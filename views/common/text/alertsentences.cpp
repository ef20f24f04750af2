// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/common/text/sentences.h"

#include "monitoring/alerts/alertrule.h"
#include "views/common/text/visibletext.h"
#include "views/common/text/sentencescontext.h"
#include "base/core/errorcode.h"

using namespace Qt::StringLiterals;

namespace dlo::sentences {

std::optional<Message> ofAlertRules(const Error &error)
{
    const auto name = visible(error.serverText);
    if (error.code == ErrorCode::AlertRulesUnreadable && error.kind == ErrorKind::Malformed)
        return Message{Tr::tr("The alert rules are damaged and cannot be loaded or saved. %1").arg(name),
                       Tr::tr("Repair or remove the file, then restart Dead Letter Office.")};
    switch (error.code.value()) {
    case ErrorCode::AlertRulesNewer:
        return Message{Tr::tr("The alert rules were saved by a newer version of Dead Letter Office and are ignored."),
                       Tr::tr("Update the program, or remove the file %1.").arg(name)};
    case ErrorCode::AlertRulesLeftOut:
        return Message{Tr::tr("Some alert rules could not be read and were skipped.") + u' '
                           + visible(error.serverText.section(u'\n', 1)),
                       Tr::tr("The file was backed up as %1.").arg(visible(error.serverText.section(u'\n', 0, 0)))};
    case ErrorCode::AlertRulesUnreadable:
        return Message{Tr::tr("The alert rules file cannot be used and will not be overwritten: %1").arg(name),
                       Tr::tr("Check its permissions, then restart Dead Letter Office.")};
    case ErrorCode::AlertRulesNotSaved:
        return Message{Tr::tr("The rules could not be saved: %1").arg(name), Tr::tr("Nothing was changed. Try again.")};
    case ErrorCode::WebhookNotSaved:
        return Message{
            Tr::tr("The webhook could not be saved in the keychain."),
            Tr::tr("Unlock the keychain, or install one such as GNOME Keyring or KWallet, then save again.")};
    case ErrorCode::WebhookNotMigrated:
        return Message{Tr::tr("The webhook URL of rule “%1” could not be moved to the keychain.").arg(name),
                       Tr::tr("The rule still works. Its URL stays in alerts.json until the keychain is available.")};
    case ErrorCode::WebhookUnreadable:
        return Message{Tr::tr("The webhook of rule “%1” could not be read from the keychain.").arg(name),
                       Tr::tr("Unlock the keychain, or enter the URL again in the rule.")};
    case ErrorCode::TooManyRules:
        return Message{Tr::tr("The limit of %1 rules has been reached.").arg(alertrules::mostRules),
                       Tr::tr("Remove a rule first.")};
    case ErrorCode::AlertRule:
        return Message{Tr::tr("A rule is invalid."), Tr::tr("Correct the field that shows an error.")};
    default:
        return std::nullopt;
    }
}

} // namespace dlo::sentences
