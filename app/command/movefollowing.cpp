// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/movefollowing.h"

#include "command/jsonrecord.h"
#include "command/progressline.h"
#include "base/core/wakeup.h"
#include "session/movewatch.h"
#include "views/common/text/sentences.h"

#include <QDateTime>
#include <QDeadlineTimer>
#include <QTimeZone>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace dlo::movefollowing {

namespace {

QString moveStateName(MoveState state)
{
    switch (state) {
    case MoveState::Running:
        return u"running"_s;
    case MoveState::Cancelling:
        return u"cancelling"_s;
    case MoveState::Done:
        return u"done"_s;
    case MoveState::Cancelled:
        return u"cancelled"_s;
    case MoveState::Failed:
        return u"failed"_s;
    case MoveState::Lost:
    case MoveState::Unknown:
        break;
    }
    return u"unknown"_s;
}

QString progressOf(const MoveTask &task)
{
    QString text = moveStateName(task.state) + u": "_s;
    if (task.moved && task.toMove)
        text += u"%1 of about %2 redriven"_s.arg(*task.moved).arg(std::max(*task.moved, *task.toMove));
    else
        text += task.moved ? u"%1 redriven"_s.arg(*task.moved) : u"count not reported"_s;
    if (const qint64 skipped = task.skipped.value_or(0); skipped > 0)
        text += u", %1 skipped"_s.arg(skipped);
    return text;
}

QByteArray taskRecord(const MoveTask &task)
{
    return JsonRecord()
        .textOrNull("id", task.id)
        .text("queue", task.queue)
        .text("destination", task.destination)
        .text("state", moveStateName(task.state))
        .number("moved", task.moved)
        .number("toMove", task.toMove)
        .number("skipped", task.skipped)
        .number("remaining", task.remaining)
        .number("startedAtMs", task.startedAt)
        .number("finishedAtMs", task.finishedAt)
        .textOrNull("failure", task.failure)
        .take();
}

ExitCode reportEnding(CommandOutput &out, const MoveTask &task, bool isCancelled)
{
    if (task.state == MoveState::Lost || task.state == MoveState::Unknown)
        return out.fail(ExitCode::Unknown,
                        u"The broker did not report the outcome of the redrive. Check the DLQ for remaining "
                        "messages."_s,
                        {.code = u"outcome-not-reported"_s});
    const bool isComplete = task.state == MoveState::Done && task.skipped.value_or(0) == 0;
    if (isComplete && !task.remaining)
        out.warn(u"remaining-unchecked"_s, u"Not checked: whether messages remain in the DLQ."_s);
    if (isComplete && task.remaining > 0) {
        const QString text = u"The broker reports the redrive as done, but the DLQ's depth is about %1."_s.arg(
            task.remaining.value_or(0));
        if (task.moved.value_or(0) == 0 || task.moved < task.toMove)
            return out.fail(ExitCode::Incomplete, text, {.code = u"incomplete"_s});
        out.warn(u"messages-remain"_s,
                 text + u" The messages may have failed again, or the count may lag by a minute."_s);
    }
    if (isComplete || (isCancelled && task.state == MoveState::Cancelled))
        return ExitCode::Done;
    const QString why = task.state == MoveState::Done
        ? u"Skipped messages were in flight, or their source queue no longer exists."_s
        : u"Messages already redriven stay in their destination."_s;
    return out.fail(ExitCode::Incomplete, u"The redrive is incomplete. "_s + why, {.code = u"incomplete"_s});
}

//! Until \a watch has news, or a signal comes.
QCoro::Task<> nextMoveChange(CommandContext *context, MoveWatch *watch)
{
    const auto wakeup = std::make_shared<Wakeup>();
    const auto open = [wakeup] { wakeup->open(); };
    // Queued, because the caller may destroy the watch.
    const auto changed = QObject::connect(watch, &MoveWatch::changed, context, open, Qt::QueuedConnection);
    const auto stopped = QObject::connect(context, &CommandContext::interrupted, context, open, Qt::QueuedConnection);
    co_await *wakeup;
    QObject::disconnect(changed);
    QObject::disconnect(stopped);
}

} // namespace

void write(CommandOutput &out, const MoveTask &task)
{
    QString line
        = u"%1 to %2, %3"_s.arg(task.queue, task.destination.value_or(u"its source queues"_s), progressOf(task));
    if (task.startedAt)
        line += u", started "_s + QDateTime::fromMSecsSinceEpoch(*task.startedAt, QTimeZone::UTC).toString(Qt::ISODate);
    out.result(task.failure.isEmpty() ? line : u"%1 (%2)"_s.arg(line, task.failure),
               JsonRecord().raw("task", taskRecord(task)).take());
}

QCoro::Task<ExitCode> wait(CommandContext *context, Broker *broker, MoveTask task, bool isCancelled)
{
    constexpr int mostFailedPolls = 10; // about four minutes, with the watch's backoff
    CommandOutput &out = context->out();
    MoveWatch watch;
    watch.setBroker(broker);
    watch.watch(task);
    ProgressLine progress(out);
    QDeadlineTimer nextNote;
    std::optional<Error> error;
    for (int failures = 0; !task.hasEnded() && !context->isInterrupted() && failures < mostFailedPolls;) {
        progress.show(progressOf(task));
        if (!progress.isShown() && nextNote.hasExpired()) {
            out.note(progressOf(task), JsonRecord().raw("progress", taskRecord(task)).take());
            nextNote.setRemainingTime(10s);
        }
        co_await nextMoveChange(context, &watch);
        task = watch.task(task.queue).value_or(task);
        const bool wasFailing = std::exchange(error, watch.error()).has_value();
        if (error && !wasFailing && !context->isInterrupted())
            out.warn(u"status-not-read"_s, u"Status check failed, retrying. "_s + sentences::ofError(*error).what);
        // Without the permission to look, the end still shows as an empty DLQ.
        failures = error && error->kind != ErrorKind::Forbidden ? failures + 1 : 0;
    }
    progress.clear();
    if (task.state == MoveState::Done)
        task.remaining = co_await countRemaining(broker, task.queue);
    write(out, task);
    if (task.hasEnded())
        co_return reportEnding(out, task, isCancelled);
    QString next = u"Stopped waiting. The redrive continues on the broker; see --status"_s;
    next += broker->info().capabilities.can(Ability::CancelMove) ? u" and --cancel."_s : u"."_s;
    out.warn(u"still-running"_s, next);
    co_return error && !context->isInterrupted() ? out.fail(*error) : ExitCode::Incomplete;
}

} // namespace dlo::movefollowing
