// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/core/job.h"
#include "command/command.h"

#include "command/acceptedmapping.h"
#include "command/jsonrecord.h"
#include "command/letterstream.h"
#include "redrive/republishrules.h"

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

ExitCode saveMapping(CommandContext &context, const ConnectionProfile &profile, const QString &mapping)
{
    if (const QString problem = FailureRules::mappingProblem(mapping); !problem.isEmpty())
        return context.out().fail(ExitCode::Refused, u"The proposal does not fit the present mapping. "_s + problem,
                                  {.code = u"mapping-conflict"_s});
    const auto edit = [&mapping](auto &options) {
        if (mapping.isEmpty())
            options.remove(failureMappingOption);
        else
            options.insert(failureMappingOption, mapping);
    };
    const auto saved = profile.temporary ? acceptedmapping::write(context.journalFile(), profile, mapping)
                                         : context.changeOptions(profile.id, edit);
    return saved ? ExitCode::Done : context.out().fail(saved.error());
}

void printMapping(CommandOutput &out, const QString &mapping, const MappingProposal &proposal, bool isAccepted)
{
    if (out.isJson()) {
        out.record(JsonRecord()
                       .text("mapping", mapping)
                       .texts("proposed", proposal.lines)
                       .textOrNull("before", proposal.before)
                       .textOrNull("after", proposal.after)
                       .flag("accepted", isAccepted)
                       .take());
        return;
    }
    const auto printLines = [&out](const QString &title, const QStringList &lines) {
        out.line(title + (lines.isEmpty() ? u": none"_s : u":"_s));
        for (const QString &line : lines)
            out.line(u"  "_s + line);
    };
    printLines(u"Failure mapping"_s, mapping.split(u'\n', Qt::SkipEmptyParts));
    if (!isAccepted)
        printLines(u"Proposed"_s, proposal.lines);
    if (!proposal.sample().isEmpty())
        out.line(proposal.sample());
}

} // namespace

CommandPage mappingPage()
{
    const std::vector<CommandOption> options{{u"accept"_s, {}, u"Add the proposed lines to the mapping."_s},
                                             {u"remove"_s, {}, u"Remove the whole mapping."_s}};
    return {.name = u"mapping"_s,
            .arguments = u"QUEUE"_s,
            .least = 1,
            .most = 1,
            .summary = u"Propose a failure mapping for a DLQ, or accept it."_s,
            .examples = {u"orders.dlq"_s, u"orders.dlq --accept"_s},
            .description
            = u"Reads the DLQ, and looks for failure data that no known framework wrote: a wrapper around the original "
              "message, or headers with its origin or a retry count. See \"Failure reasons\" in the manual.\n\n"
              "An accepted mapping is saved with the connection. With --url, it is saved for that broker on this "
              "computer, and applies to commands that give no failureMapping option.\n\n"
              "JSON: one object with mapping, proposed, before, after and accepted."_s,
            .options = options + connectionOptions()};
}

QCoro::Task<ExitCode> runMapping(CommandContext *context)
{
    const bool accepts = context->arguments().has(u"accept"_s);
    const bool removes = context->arguments().has(u"remove"_s);
    if (accepts && removes)
        co_return context->out().failUsage(u"--accept and --remove cannot be combined."_s);
    const auto opened = co_await context->open();
    if (!opened)
        co_return opened.error();
    Broker &broker = *(*opened)->broker;
    if (removes) {
        const ExitCode saved = saveMapping(*context, (*opened)->profile, {});
        if (saved == ExitCode::Done)
            printMapping(context->out(), {}, {}, false);
        co_return saved;
    }
    if (const auto may = mayList(*context, **opened); may != ExitCode::Done)
        co_return may;
    const auto sample = co_await readSample(context, &broker, MappingProposal::sampleSize);
    if (!sample)
        co_return context->out().fail(sample.error());
    const MappingProposal proposal
        = co_await onWorker([&sample, rules = RepublishRules::of(&broker)] { return rules.proposeMapping(*sample); });
    const QString present = broker.failureRules().mappingText();
    const bool isAccepted = accepts && !proposal.lines.isEmpty();
    if (const ExitCode saved
        = isAccepted ? saveMapping(*context, (*opened)->profile, proposal.addedTo(present)) : ExitCode::Done;
        saved != ExitCode::Done)
        co_return saved;
    printMapping(context->out(), isAccepted ? proposal.addedTo(present) : present, proposal, isAccepted);
    if (isAccepted)
        context->out().note(u"Plans that were made without it must be made again."_s);
    co_return ExitCode::Done;
}

} // namespace dlo
