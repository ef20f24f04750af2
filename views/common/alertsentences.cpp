// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/common/alertsentences.h"

#include "views/common/visibletext.h"
#include "views/common/sentencescontext.h"

using namespace Qt::StringLiterals;

namespace dlo::sentences {

std::optional<Message> ofAlertRules(const Error &error)
{
    const auto name = visible(error.serverText);
    if (error.code == "alert-rules-newer"_L1)
        return Message{
            Tr::tr("The rules for alerts were written by a newer version of this program, and are not used."),
            Tr::tr("The file was kept as %1.").arg(name)};
    if (error.code == "alert-rules-left-out"_L1)
        return Message{Tr::tr("Some rules for alerts could not be read, and were left out."),
                       Tr::tr("A copy of the file was kept as %1.").arg(name)};
    if (error.code == "alert-rules-unreadable"_L1 && error.kind == ErrorKind::Malformed)
        return Message{Tr::tr("The rules for alerts could not be read. There are none now."),
                       Tr::tr("The file was kept as %1.").arg(name)};
    if (error.code == "alert-rules-unreadable"_L1)
        return Message{
            Tr::tr("The file with the rules for alerts cannot be used, and is not written over: %1").arg(name),
            Tr::tr("Look after its permissions, and start the program again.")};
    if (error.code == "alert-rules-not-saved"_L1)
        return Message{Tr::tr("The rules were not saved: %1").arg(name), Tr::tr("Nothing was changed. Try again.")};
    if (error.code == "too-many-rules"_L1)
        return Message{Tr::tr("There are too many rules."), Tr::tr("Remove one first.")};
    if (error.code == "alert-rule"_L1)
        return Message{Tr::tr("A rule cannot be used as it is."), Tr::tr("Look for the message at one of its fields.")};
    return std::nullopt;
}

} // namespace dlo::sentences
