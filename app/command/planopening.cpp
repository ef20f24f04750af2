// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/planopening.h"

#include "base/core/job.h"
#include "command/commandfiles.h"
#include "command/connectionchoice.h"
#include "command/queuecheck.h"
#include "session/brokerkey.h"
#include "redrive/preconditions.h"
#include "views/common/text/planfiletexts.h"
#include "command/stoponinterrupt.h"
#include "base/platform/shell.h"
#include "triage/sharing/deeplink.h"

#include <QDir>
#include <QFileInfo>

using namespace Qt::StringLiterals;

namespace dlo {

QString planSentence(const QString &what, const PlanFault &fault)
{
    if (fault.file)
        return fault.file->sentence();
    return u"%1: %2"_s.arg(what, planfiletexts::ofFault(fault).what);
}

QString queueSpellingHint(const QString &word)
{
    const bool isFileName = word == userfile::standardInput || QFileInfo::exists(word) || word.endsWith(".jsonl"_L1)
        || QDir::fromNativeSeparators(word).contains(u'/');
    return isFileName && !DeepLink::isIn(word)
        ? QString()
        : u" To redrive the queue, use: dead-letter-office redrive --queue "_s + platform::shellWord(word);
}

QCoro::Task<std::expected<SavedPlan, ExitCode>> openPlanFile(CommandContext *context, QString file)
{
    if (const auto claimed = commandfiles::claim(*context, file); !claimed)
        co_return std::unexpected(claimed.error());
    auto plan = co_await onWorker(
        [file, token = stopOnInterrupt(context)] { return openPlan({.file = file, .acceptsPipe = true}, token); });
    if (!plan) {
        const QString what = file == userfile::standardInput ? u"Standard input"_s : u"\"%1\""_s.arg(file);
        co_return std::unexpected(context->out().fail(
            ExitCode::File, planSentence(what, plan.error()) + queueSpellingHint(file), plan.error().error));
    }
    co_return *std::move(plan);
}

QCoro::Task<CommandContext::Opened> openBrokerOf(CommandContext *context, PlanHead plan, PlanUse use)
{
    const auto &arguments = context->arguments();
    std::optional<ConnectionProfile> profile;
    if (connectionchoice::isNamed(arguments) || plan.broker.isEmpty()) {
        const auto chosen = context->chosen();
        if (!chosen)
            co_return std::unexpected(chosen.error());
        profile = *chosen;
    } else {
        const auto saved = context->profiles();
        if (!saved)
            co_return std::unexpected(saved.error());
        if (const auto *found = connectionchoice::forBroker(*saved, plan.broker, {}, plan.account))
            profile = *found;
    }
    if (!profile)
        co_return std::unexpected(context->out().fail(
            ExitCode::Usage,
            u"The plan is for broker \"%1\", which has no saved connection. Save one, or use --url."_s.arg(plan.broker),
            {.code = u"connection"_s}));
    const auto otherBroker = [&] {
        return std::unexpected(context->out().fail(
            ExitCode::Refused,
            u"The plan is for broker \"%1\", not \"%2\". Nothing was sent."_s.arg(plan.broker, brokerKey(*profile)),
            {.code = u"other-broker"_s}));
    };
    if (!plan.broker.isEmpty() && !context->matcher(*profile).mayMatch(plan.broker, plan.account))
        co_return otherBroker();
    if (use == PlanUse::Run && profile->readOnly)
        co_return std::unexpected(context->out().fail(
            ExitCode::Refused, connectionchoice::lockOf(*profile, {}, {}).value(), {.code = u"read-only"_s}));
    const auto opened = co_await context->open(*profile);
    if (!opened)
        co_return opened;
    const BrokerInfo &info = (*opened)->broker->info();
    const BrokerMatcher matcher = context->matcher(*profile, info.identity);
    if (!plan.broker.isEmpty() && plan.broker != *(*opened)->key && !matcher.isAtAddress(plan.broker)
        && !matcher.matches(plan.broker, plan.account))
        co_return otherBroker();
    if (info.identity.contradicts(plan.account)) {
        const QString labels = otherClusterError(BrokerIdentity::fromString(plan.account), info.identity).serverText;
        co_return std::unexpected(context->out().fail(
            ExitCode::Refused,
            u"The plan is for %1 \"%2\", not \"%3\". Nothing was sent."_s.arg(
                info.isAccount ? "account"_L1 : "cluster"_L1, labels.section(u'\n', 0, 0), labels.section(u'\n', 1)),
            {.code = codeName(VerdictCode::OtherAccount)}));
    }
    co_return opened;
}

QCoro::Task<CommandContext::Opened> openBrokerOfRun(CommandContext *context, RunRecord run)
{
    const auto identity = co_await identityOfRun(&context->journal(), run.id);
    if (!identity)
        co_return std::unexpected(context->out().fail(identity.error(), context->journalFile()));
    const PlanHead head{.broker = run.broker, .account = *identity};
    co_return co_await openBrokerOf(context, head);
}

CommandOption readAnywayOption()
{
    return {
        u"read-anyway"_s,
        {},
        u"Receive from the DLQ even if it has other consumers, or if that uses up deliveries or rewrites its messages."_s};
}

ExitCode mayCarryOut(CommandContext &context, const CommandConnection &connection, const PlanHead &plan)
{
    const BrokerInfo &info = connection.broker->info();
    const Permission able
        = preconditions::ability(info.capabilities, plan.action, plan.to.has_value(), plan.removeOriginal);
    if (able.reason == Reason::NotInThisVersion && plan.action == RedriveAction::Replay && plan.to)
        return context.out().fail(ExitCode::Refused,
                                  u"This broker version cannot replay to another queue. Use --action republish."_s,
                                  {.code = u"not-able"_s});
    if (able.reason == Reason::NotOfThisBroker && plan.action == RedriveAction::Replay)
        return context.out().fail(ExitCode::Refused, u"This broker type cannot replay. Use --action republish."_s,
                                  {.code = u"not-able"_s});
    return able ? ExitCode::Done : refuse(context, able);
}

} // namespace dlo
