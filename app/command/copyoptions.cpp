// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/copyoptions.h"

using namespace Qt::StringLiterals;

namespace dlo::copyoptions {

std::vector<CommandOption> options()
{
    return {
        {u"to-exchange"_s, u"NAME"_s,
         u"Publish through this exchange, with the original routing key. With amq.default, the destination queue gets the copy whatever the key."_s},
        {.name = u"routing-key"_s,
         .value = u"KEY"_s,
         .meaning = u"Publish with this routing key, through --to-exchange or else amq.default."_s,
         .mayStartWithSlash = true},
        {u"keep-retry-state"_s, {}, u"Do not reset a framework's retry count in the payload."_s},
        {u"plain-text"_s, {}, u"Send what your keys or codec decrypt without encrypting it again."_s}};
}

ExitCode apply(CommandContext &context, const Capabilities &can, PlanHead &head)
{
    const CommandArguments &arguments = context.arguments();
    CopyOptions &copy = head.copy;
    if (arguments.has(u"to-exchange"_s))
        copy.route.exchange = arguments.value(u"to-exchange"_s);
    if (arguments.has(u"routing-key"_s))
        copy.route.routingKey = arguments.value(u"routing-key"_s);
    copy.keepsRetryState = copy.keepsRetryState || arguments.has(u"keep-retry-state"_s);
    copy.sendsPlainText = copy.sendsPlainText || arguments.has(u"plain-text"_s);
    if (copy != CopyOptions() && head.action != RedriveAction::Republish && head.action != RedriveAction::Push)
        return context.out().failUsage(
            u"--to-exchange, --routing-key, --plain-text and --keep-retry-state require the action republish or push."_s);
    if (copy.route != RouteChoice() && !can.hasExchanges)
        return context.out().failUsage(u"This broker has no exchanges or routing keys."_s);
    return ExitCode::Done;
}

} // namespace dlo::copyoptions
