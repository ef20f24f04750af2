// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/command.h"

#include "command/preflightoutput.h"
#include "command/jsonrecord.h"
#include "command/movefollowing.h"
#include "command/overrideoptions.h"
#include "command/progressline.h"
#include "command/queuecheck.h"
#include "command/redriverecord.h"
#include "base/core/typedvalue.h"
#include "redrive/preflight/plancheck.h"
#include "redrive/moverules.h"
#include "views/common/text/sentences.h"
#include "views/common/text/preflightsentences.h"
#include "base/core/errorcode.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

//! Empty: the options fit together.
QString moveUsageFault(const CommandArguments &arguments)
{
    const auto given = [&arguments](const QStringList &names) {
        return std::ranges::count_if(names, [&arguments](const QString &name) { return arguments.has(name); });
    };
    const auto modes = given({u"dry-run"_s, u"yes"_s, u"status"_s, u"cancel"_s});
    if (modes > 1)
        return u"Use only one of --dry-run, --yes, --status and --cancel."_s;
    if (given({u"dry-run"_s, u"yes"_s}) == 0 && given({u"to-queue"_s, u"rate"_s, u"allow"_s, u"accept-loss"_s}) > 0)
        return u"--to-queue, --rate, --allow and --accept-loss require --dry-run or --yes."_s;
    if (modes == 0 && !arguments.has(u"wait"_s))
        return u"A server-side redrive cannot be undone. Preview it with --dry-run or start it with --yes. For one "
               "that has started, use --status, --wait or --cancel."_s;
    const bool lacksDestination = arguments.has(u"to-queue"_s) && arguments.value(u"to-queue"_s).isEmpty();
    return lacksDestination ? u"--to-queue must not be empty."_s : QString();
}

ExitCode refuseMove(CommandContext &context, MoveObstacle obstacle, const MoveRequest &request)
{
    const auto refused = [&](const QString &code, const QString &text, ExitCode exit = ExitCode::Refused) {
        return context.out().fail(exit, text, {.code = code});
    };
    const QString noQueue = u"The broker has no queue \"%1\"."_s;
    switch (obstacle) {
    case MoveObstacle::None:
        break;
    case MoveObstacle::NoSuchQueue:
        return refused(codeName(ErrorCode::NoQueue), noQueue.arg(request.queue), ExitCode::NotFound);
    case MoveObstacle::NoSuchDestination:
        return refused(codeName(ErrorCode::NoQueue), noQueue.arg(request.destination.value_or(QString())),
                       ExitCode::NotFound);
    case MoveObstacle::LiveQueue:
        return refused(codeName(ErrorCode::LiveQueue),
                       u"\"%1\" is not known to be a DLQ, so its messages may be live."_s.arg(request.queue));
    case MoveObstacle::OnlyMarked:
        return refused(u"only-marked"_s,
                       u"Server-side redrive needs a source queue, and no redrive policy points to \"%1\". Use "
                       "`plan --action republish` instead."_s.arg(request.queue));
    case MoveObstacle::NoSource:
        return refused(u"no-source"_s, u"No queue uses \"%1\" as its DLQ. Name a --to-queue."_s.arg(request.queue));
    case MoveObstacle::OwnDestination:
        return refused(u"own-destination"_s, u"The destination is the DLQ itself."_s);
    case MoveObstacle::TypeMismatch:
        return refused(codeName(ErrorCode::QueueTypeMismatch),
                       u"The DLQ and the destination must both be FIFO or both standard."_s);
    case MoveObstacle::AlreadyRunning:
        return refused(u"already-running"_s,
                       u"A server-side redrive of \"%1\" is already running, and the broker allows only one at a "
                       "time. See --status."_s.arg(request.queue));
    }
    return ExitCode::Done;
}

//! The options as a request that this broker can carry out.
std::expected<MoveRequest, ExitCode> moveRequestOf(CommandContext &context, Broker &broker, const QString &queue)
{
    const CommandArguments &arguments = context.arguments();
    MoveRequest request{.queue = queue};
    if (arguments.has(u"to-queue"_s)) {
        if (const Permission able = broker.info().capabilities.can(Ability::MoveAllElsewhere); !able)
            return std::unexpected(refuse(context, able));
        const auto destination = broker.canonicalName(arguments.value(u"to-queue"_s));
        if (!destination)
            return std::unexpected(context.out().fail(destination.error()));
        request.destination = *destination;
    }
    const qint64 rate = typedvalue::count(arguments.value(u"rate"_s)).value_or(0);
    if (const int highest = broker.mover() ? broker.mover()->highestRate() : 0; rate > highest) {
        const QString text = highest == 0 ? u"This broker cannot limit the rate of a server-side redrive."_s
                                          : u"This broker allows a --rate of at most %1."_s.arg(highest);
        return std::unexpected(context.out().fail(ExitCode::Refused, text, {.code = u"not-able"_s}));
    }
    request.mostPerSecond = int(rate);
    return request;
}

Findings moveFindings(const CommandConnection &connection, const std::optional<MoveLoss> &loss, qint64 repeats)
{
    const bool canCancel = bool(connection.broker->info().capabilities.can(Ability::CancelMove));
    Findings found;
    found.add(Finding(finding::irreversible)
                  .because(canCancel ? u"--cancel only stops the redrive."_s
                                     : u"Once started, the redrive cannot be stopped."_s)
                  .harmsIf(false));
    if (connection.lock)
        found.add(Finding(finding::readOnly).because(*connection.lock));
    found.addCount(moverules::repeatsSent, repeats);
    if (!loss)
        return found;
    found.addCount(finding::expiresOnArrival, loss->count.expiring);
    found.addCount(finding::expiryUnknown, loss->count.unknown);
    found.addIf(!loss->isWhole, finding::expiryNotCounted);
    return found;
}

//! The options without which the redrive does not start. The broker cannot leave out single messages.
QString missingOverrides(const Findings &findings, const Overrides &overrides)
{
    QString options;
    for (const Finding &finding : findings) {
        if (leavesOut(finding, overrides, {}))
            options += u" --allow "_s + finding.code();
    }
    return options;
}

void writeMovePreview(CommandOutput &out, const MoveRequest &request, const Queue &source,
                      const std::optional<MoveLoss> &loss, const Findings &findings)
{
    const int rate = request.mostPerSecond;
    if (!out.isJson()) {
        out.line(u"From:     "_s + request.queue);
        out.line(
            u"To:       "_s
            + request.destination.value_or(u"each message's source queue (%1)"_s.arg(source.sources.join(u", "_s))));
        out.line(u"Messages: "_s + (source.deadLetters ? u"about %1"_s.arg(*source.deadLetters) : u"not reported"_s));
        out.line(u"Rate:     "_s + (rate > 0 ? u"at most %1 per second"_s.arg(rate) : u"the broker's maximum"_s));
        for (const Finding &finding : findings)
            out.line(!finding.hasRemedy() ? finding.text() : finding.text() + u' ' + finding.remedy());
        return;
    }
    QByteArrayList list;
    for (const Finding &finding : findings)
        list += preflightoutput::noteJson(finding);
    std::optional<qint64> expiring = 0;
    if (loss)
        expiring = loss->isWhole && loss->count.unknown == 0 ? std::optional(loss->count.expiring) : std::nullopt;
    JsonRecord json;
    json.text("queue", request.queue)
        .text("destination", request.destination)
        .texts("sources", source.sources)
        .number("deadLetters", source.deadLetters)
        .number("rate", rate > 0 ? std::optional<qint64>(rate) : std::nullopt)
        .number("expiring", expiring)
        .array("notes", list);
    out.record(json.takeAs("preview"));
}

//! Done: the redrive may start.
QCoro::Task<ExitCode> previewMove(CommandContext *context, CommandConnection *connection, MoveRequest request)
{
    CommandOutput &out = context->out();
    Broker *broker = connection->broker.get();
    const auto preview = co_await moverules::preview(broker, request);
    if (!preview)
        co_return out.fail(preview.error());
    if (const Permission able = broker->info().capabilities.can(Ability::MoveAll); !able) // the lookup may show that
        co_return refuse(*context, able);
    if (preview->obstacle != MoveObstacle::None)
        co_return refuseMove(*context, preview->obstacle, request);
    const LetterKey all{.queue = request.queue};
    const ExitCode unfinished = co_await checkUnfinished(context, connection, all);
    if (unfinished != ExitCode::Done)
        co_return unfinished;
    const bool isTrial = context->arguments().has(u"dry-run"_s);
    const Overrides overrides = overrideoptions::read(context->arguments());
    const bool acceptsLoss = context->arguments().has(u"accept-loss"_s);
    const auto repeats = co_await moverules::countRepeats(&context->journalForReading(), originOf(*connection).broker,
                                                          preview->source);
    if (!repeats)
        co_return out.fail(repeats.error(), context->journalFile());
    std::optional<MoveLoss> loss;
    if (moverules::mayExpire(broker->info().capabilities))
        loss.emplace();
    if (loss && (isTrial || !acceptsLoss)) {
        ProgressLine progress(out);
        progress.show(u"Counting the messages that would expire…"_s);
        loss = co_await moverules::countLoss(broker, request);
    }
    if (context->isInterrupted())
        co_return out.fail(ExitCode::Refused, u"Interrupted. Nothing was started."_s, {.code = u"stopped"_s});
    const Findings findings = moveFindings(*connection, loss, *repeats);
    writeMovePreview(out, request, preview->source, loss, findings);
    const QString missing = missingOverrides(findings, overrides);
    if (isTrial && !out.isJson())
        out.line(u"Dry run, nothing was started."_s
                 + (missing.isEmpty() ? QString() : u" Starting requires --yes%1."_s.arg(missing)));
    if (!missing.isEmpty() && !isTrial)
        co_return out.fail(ExitCode::Refused, u"Nothing was started. To start anyway, add%1."_s.arg(missing),
                           {.code = u"needs-confirmation"_s});
    co_return ExitCode::Done;
}

QCoro::Task<ExitCode> startMove(CommandContext *context, CommandConnection *connection, QString queue)
{
    CommandOutput &out = context->out();
    Broker *broker = connection->broker.get();
    const auto request = moveRequestOf(*context, *broker, queue);
    if (!request)
        co_return request.error();
    const ExitCode previewed = co_await previewMove(context, connection, *request);
    if (previewed != ExitCode::Done || context->arguments().has(u"dry-run"_s))
        co_return previewed;
    Redriver redriver(originOf(*connection), context->journal());
    redriver.setBroker(broker);
    redriver.setLockCheck([context] { return context->isInterrupted(); });
    context->setSending(true);
    const Verdict verdict = co_await redriver.moveAll(*request);
    context->setSending(false);
    if (!verdict.move) {
        QString text = sentences::ofVerdict(verdict).what;
        if (verdict.outcome == Outcome::Unknown)
            text += u" Use `resolve --all` before you try again."_s;
        co_return out.fail(redriverecord::exitCodeOfQueueAction(verdict), text,
                           verdict.error.value_or(Error{.code = codeName(verdict)}));
    }
    if (verdict.move->joined)
        co_return refuseMove(*context, MoveObstacle::AlreadyRunning, *request);
    if (context->arguments().has(u"wait"_s) || verdict.move->hasEnded())
        co_return co_await movefollowing::wait(context, broker, *verdict.move);
    movefollowing::write(out, *verdict.move);
    out.note(u"Started. The redrive continues on the broker; follow it with --wait."_s);
    co_return ExitCode::Done;
}

//! --status, --wait and --cancel.
QCoro::Task<ExitCode> followMove(CommandContext *context, Broker *broker, QString queue)
{
    CommandOutput &out = context->out();
    const bool waits = context->arguments().has(u"wait"_s);
    const bool cancels = context->arguments().has(u"cancel"_s);
    if (cancels && !broker->info().capabilities.can(Ability::CancelMove))
        co_return out.fail(ExitCode::Refused, u"This broker cannot cancel a server-side redrive."_s,
                           {.code = u"not-able"_s});
    const auto tasks = co_await broker->mover()->moves(queue);
    if (!tasks)
        co_return out.fail(tasks.error());
    const QString none = u"The broker reports no %1 of \"%2\"."_s.arg(
        cancels ? u"running server-side redrive"_s : u"server-side redrive"_s, queue);
    if (!waits && !cancels) {
        for (const MoveTask &task : *tasks)
            movefollowing::write(out, task);
        if (tasks->empty())
            out.note(none);
        co_return ExitCode::Done;
    }
    const auto running = std::ranges::find(*tasks, false, &MoveTask::hasEnded);
    if (tasks->empty() || (cancels && running == tasks->end()))
        co_return out.fail(ExitCode::NotFound, none, {.code = u"no-move"_s});
    Result<MoveTask> task = running == tasks->end() ? tasks->front() : *running;
    if (cancels && task->state != MoveState::Cancelling) {
        context->setSending(true);
        task = co_await broker->mover()->cancelMove(*running);
        context->setSending(false);
    }
    if (!task && task.error().mayHaveHappened)
        co_return out.fail(ExitCode::Unknown, u"It is unknown whether the redrive was cancelled. See --status."_s,
                           task.error());
    if (!task)
        co_return out.fail(task.error());
    if (waits)
        co_return co_await movefollowing::wait(context, broker, *task, cancels);
    movefollowing::write(out, *task);
    co_return ExitCode::Done;
}

} // namespace

CommandPage serverRedrivePage()
{
    const auto rate = [](const QString &value) { return typedvalue::count(value) ? QString() : u"a whole number"_s; };
    return {
        .name = u"server-redrive"_s,
        .arguments = u"QUEUE"_s,
        .least = 1,
        .most = 1,
        .summary = u"Have the broker redrive a whole DLQ by itself."_s,
        .examples = {u"orders-dlq --dry-run"_s, u"orders-dlq --yes --wait"_s},
        .description
        = u"Preview with --dry-run, then start with --yes. All messages go unchanged to their source queues, or to "
          "--to-queue. A broker without server-side redrive refuses with exit code 5; use `plan` and `redrive`.\n\n"
          "The redrive is refused for a queue that no redrive policy points to, even a marked one, and while another "
          "action on the queue is unfinished. Read-only connections never start or cancel one. A production "
          "connection requires --unlock with its exact name.\n\n"
          "The broker cannot leave out messages. So the redrive needs --allow if it would send one a second time, or "
          "if one may expire on arrival.\n\n"
          "The redrive runs on the broker. Interrupting the command ends only the waiting.\n\n"
          "JSON, on standard output: {\"preview\":{queue, destination, sources, deadLetters, rate, expiring, notes}} "
          "and {\"task\":{id, queue, destination, state, moved, toMove, skipped, remaining, startedAtMs, finishedAtMs, "
          "failure}}. state is running, cancelling, done, cancelled, failed or unknown.\n\n"
          "With --wait, exit code 6 means that the redrive failed, was cancelled or skipped messages. Exit code 7 "
          "means that it is unknown whether it started (use `resolve`) or how it ended."_s,
        .options
        = std::vector<
              CommandOption>{{u"dry-run"_s, {}, u"Check the redrive and show its effects, without starting it."_s},
                             {u"yes"_s, {}, u"Start it, and confirm that this cannot be undone."_s},
                             {u"to-queue"_s, u"QUEUE"_s,
                              u"Send all messages to this queue instead of their source queues."_s},
                             {u"rate"_s, u"N"_s,
                              u"At most N messages per second, if the broker can limit the rate (SQS: up to 500)."_s,
                              false, rate},
                             {u"status"_s, {}, u"List the DLQ's recent server-side redrives, newest first."_s},
                             {u"wait"_s,
                              {},
                              u"Show progress until the redrive ends. Alone, it waits for the latest one."_s},
                             {u"cancel"_s,
                              {},
                              u"Stop the running redrive. Messages already redriven stay in their destination."_s},
                             unlockOption()}
            + overrideoptions::ofServerRedrive() + connectionOptions()};
}

QCoro::Task<ExitCode> runServerRedrive(CommandContext *context)
{
    const CommandArguments &arguments = context->arguments();
    CommandOutput &out = context->out();
    if (const QString fault = moveUsageFault(arguments); !fault.isEmpty())
        co_return out.failUsage(fault);
    const auto opened = co_await context->open();
    if (!opened)
        co_return opened.error();
    CommandConnection *connection = *opened;
    Broker *broker = connection->broker.get();
    if (!broker->mover())
        co_return out.fail(ExitCode::Refused, u"This broker has no server-side redrive. Use `plan` and `redrive`."_s,
                           {.code = u"not-able"_s});
    const bool starts = arguments.has(u"yes"_s);
    if (connection->lock && (starts || arguments.has(u"cancel"_s)))
        co_return out.fail(ExitCode::Refused, *connection->lock, {.code = u"read-only"_s});
    const auto queue = broker->canonicalName(arguments.words.constFirst());
    if (!queue)
        co_return out.fail(queue.error());
    if (starts || arguments.has(u"dry-run"_s))
        co_return co_await startMove(context, connection, *queue);
    co_return co_await followMove(context, broker, *queue);
}

} // namespace dlo
