// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/redrivecommand.h"

#include "command/paceoptions.h"
#include "command/planopening.h"
#include "command/samemessage.h"
#include "plan/runkeeper.h"
#include "redrive/journal.h"

#include <QCoroFuture>
#include <QtConcurrentRun>

#include <utility>

using namespace Qt::StringLiterals;

namespace dlo {

CommandPage RedriveCommand::page()
{
    return {
        .name = u"redrive"_s,
        .arguments = u"PLAN (--dry-run | --run)"_s,
        .least = 1,
        .most = 1,
        .summary = u"Carry out a plan file: each letter once, and a word on every one."_s,
        .description
        = u"PLAN is written by the window or by `plan`. It is carried out whole or not at all: a file that was cut or "
          "changed is refused. What the journal knows to have been sent, or what is under way elsewhere, is not sent "
          "again. Without --connection and --url it goes through the saved connection to the broker that it is for.\n\n"
          "--dry-run sends nothing: it looks whether each letter is still there, makes its payload, checks it by the "
          "broker's rules, asks the journal, and tells of each what would become of it; \"done\" means would be done. "
          "The "
          "exit code is that of the run as far as it can be known before. It names the destinations, shows the "
          "diff of a few payloads, and counts the dead letters outside the plan that would be removed too.\n\n"
          "Both forms warn on standard error of side effects, new queues, and whatever cannot be undone or checked. "
          "Payloads that are encrypted, or were left out of the plan, are fetched and decrypted in memory.\n\n"
          "--run sends. Each letter is told as it ends, and at the end a sum that adds up. SIGINT and SIGTERM stop it: "
          "nothing new is sent, what was pushed is still removed, and all is written down; a second one ends the "
          "program at once, after which `journal --unfinished` and `resolve` tell what became of those under way. "
          "What was not started can be gone on with by `resume`.\n\n"
          "Of dead letters of one message, which several consumer groups gave up on, only the first is carried out "
          "where "
          "each would make a copy of its own; --all-copies carries them all out. A warning tells of them.\n\n"
          "Read-only connections never send. Production wants --unlock and the exact name of the connection.\n\n"
          "JSON, on standard output: one object a letter with row (its place among those that are carried out, from "
          "0), outcome (done, "
          "refused, failed, gone, duplicate, sent-not-removed, unknown, skipped, repeated), code, attempts, letter, "
          "and, where something was tried, action, to, newTransactionId, newMessageId, letterGone, alsoRemoved "
          "(consumer groups), earlier (of one "
          "that this program took before: entry, action, atMs, run), error. Last "
          "{\"sum\":{run, matched, done, refused, failed, gone, duplicate, sent-not-removed, unknown, skipped, "
          "not-started, halt}}: matched is the sum of all the others, run is null of a dry run. Beside "
          "sum, that object has sideEffects {alsoRemoved, groups, possibleDuplicates} and, of a dry run, preflight "
          "{destinations, changed, samples, removed, irreversible, unknownFields, effects}.\n\n"
          "Exit codes: 0 all done; 6 some not; 7 of some it is not known; 3, 4, 9 when the broker, the credential or "
          "the journal stopped it."_s,
        .options = std::vector<CommandOption>{{u"dry-run"_s, {}, u"Say what would happen."_s},
                                              {u"run"_s, {}, u"Do it."_s},
                                              {u"yes-sent-before"_s,
                                               {},
                                               u"Send also what the journal knows to have been sent before: a second "
                                               "copy of it."_s},
                                              samemessage::option(),
                                              {u"unlock"_s, u"NAME"_s,
                                               u"Allow a production connection, by its exact name."_s, true}}
            + paceoptions::options() + connectionOptions()};
}

QCoro::Task<ExitCode> RedriveCommand::run()
{
    const bool isTrial = arguments().has(u"dry-run"_s);
    if (isTrial == arguments().has(u"run"_s))
        co_return out().fail(ExitCode::Usage, u"Give --dry-run to try it out, or --run to do it."_s,
                             {.code = u"usage"_s});
    auto plan = co_await openPlanFile(&context(), arguments().words.constFirst());
    if (!plan)
        co_return plan.error();
    if (const auto applied = paceoptions::apply(arguments(), plan->head); !applied)
        co_return out().fail(ExitCode::Usage, applied.error(), {.code = u"usage"_s});
    plan->head.knowsSentBefore = plan->head.knowsSentBefore || arguments().has(u"yes-sent-before"_s);

    const auto opened = co_await openBrokerOf(&context(), plan->head);
    if (!opened)
        co_return opened.error();
    CommandConnection &connection = **opened;
    if (connection.lock && !isTrial)
        co_return out().fail(ExitCode::Refused, *connection.lock, {.code = u"read-only"_s});
    if (const auto may = mayCarryOut(context(), connection, plan->head); may != ExitCode::Done)
        co_return may;
    if (const auto ready = co_await context().journal().ready(); !ready)
        co_return out().fail(ready.error(), context().journalFile());
    samemessage::choose(context(), connection, *plan);
    if (isTrial) {
        m_trial = std::make_unique<PlanTrial>(context(), connection, *plan);
        co_return co_await m_trial->run();
    }
    co_await RunKeeper::sweep(&context().journal());
    m_run = std::make_unique<PlanRun>(context(), connection, *plan);
    co_return co_await m_run->run();
}

} // namespace dlo
