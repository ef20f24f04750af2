// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/verifycommand.h"

#include "command/command.h"
#include "command/jsonrecord.h"
#include "command/planopening.h"
#include "command/retrytimeoptions.h"
#include "command/progressline.h"
#include "command/redriverecord.h"
#include "base/core/typedtime.h"
#include "base/core/typedvalue.h"
#include "journal/journalworker.h"
#include "redrive/verification/verifier.h"
#include "views/common/text/sentences.h"
#include "command/resolvejob.h"

#include <QCoroSignal>
#include <QDateTime>
#include <QElapsedTimer>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace dlo {

namespace {

std::optional<std::chrono::milliseconds> verifyWaitOf(const QString &text)
{
    const auto wait = typedvalue::duration(text, 1s);
    return wait && *wait <= 24h ? wait : std::nullopt;
}

//! Without an ID, our own latest run that has sent messages.
QCoro::Task<std::expected<RedriveSummary, ExitCode>> summaryToVerify(CommandContext *context, std::optional<qint64> id)
{
    const auto runs = co_await redrivesummary::runs(&context->journalForReading());
    if (!runs)
        co_return std::unexpected(context->out().fail(runs.error(), context->journalFile()));
    const auto found = std::ranges::find_if(*runs, [id](const RedriveSummary &each) {
        const bool maySend = each.run.state == RunRecord::State::Open && each.run.action != RedriveAction::Remove;
        return (id ? *id == each.run.id : each.run.computer.isEmpty()) && (each.sentCount() > 0 || (id && maySend));
    });
    if (found != runs->end())
        co_return *found;
    const QString what = id ? u"There is no run %1 that has sent messages."_s.arg(*id) : u"No run has sent messages."_s;
    co_return std::unexpected(context->out().fail(ExitCode::NotFound, what, {.code = u"no-run"_s}));
}

//! When to search the DLQs during a wait. Reads with side effects are much rarer than the others.
class SearchSchedule
{
public:
    void setDue() { m_nextHarmless = 0ms; }
    Verifier::Reading take(std::chrono::milliseconds waited)
    {
        if (waited < std::min(m_nextHarmless, m_nextAll))
            return Verifier::Reading::None;
        m_nextHarmless = waited + std::max<std::chrono::milliseconds>(10s, waited / 3);
        if (waited < m_nextAll)
            return Verifier::Reading::Harmless;
        m_nextAll = std::max<std::chrono::milliseconds>(1min, waited * 5);
        return Verifier::Reading::All;
    }

private:
    std::chrono::milliseconds m_nextHarmless{0};
    std::chrono::milliseconds m_nextAll{0};
};

//! Ends early at the first repeat failure.
QCoro::Task<Result<void>> awaitVerification(CommandContext *context, Broker *broker, Verifier *verifier,
                                            QDeadlineTimer limit)
{
    const Verifier::Redrive &redrive = verifier->redrives().begin()->second;
    ProgressLine line(context->out());
    QElapsedTimer waited;
    waited.start();
    QDeadlineTimer nextNote(0);
    SearchSchedule searches;
    bool wereConsumed = false;
    while (true) {
        const qint64 before = waited.elapsed();
        auto checked = co_await verifier->readProgress(broker);
        std::chrono::milliseconds pause(
            std::max(waited.elapsed() - before, std::clamp<qint64>(before / 10, 1000, 15'000)));
        const bool isLast = limit.hasExpired() || redrive.progress.state() != Verification::State::Waiting;
        const bool areJustConsumed = redrive.progress.ahead == 0 && !std::exchange(wereConsumed, true);
        if (areJustConsumed)
            searches.setDue();
        if (checked) {
            const auto reading = isLast ? Verifier::Reading::All : searches.take(std::chrono::milliseconds(before));
            checked = co_await verifier->conclude(broker, reading);
        }
        if (!checked || isLast || redrive.latest.state() != Verification::State::Waiting || redrive.failures > 0
            || redrive.record.isInDoubt)
            co_return checked;
        line.show(redrive.latest.text());
        if (areJustConsumed || (!line.isShown() && nextNote.hasExpired())) {
            const QString advice = areJustConsumed ? redrive.latest.advice() : QString();
            context->out().note(redrive.latest.text() + (advice.isEmpty() ? advice : u". "_s + advice),
                                JsonRecord().raw("verification", redriverecord::ofVerification(redrive.latest)).take());
            nextNote.setRemainingTime(10s);
        }
        if (const auto until = redrive.progress.until; until > redrive.progress.at)
            pause = std::clamp<std::chrono::milliseconds>(
                (until.value_or(0) - QDateTime::currentMSecsSinceEpoch()) * 1ms + 50ms, 200ms, pause);
        const auto left = limit.isForever() ? pause : std::chrono::milliseconds(limit.remainingTime());
        if (!context->isInterrupted())
            co_await qCoro(context, &CommandContext::interrupted, std::clamp(left, 1ms, pause));
        if (context->isInterrupted())
            co_return fail({.kind = ErrorKind::Cancelled, .code = u"stopped"_s});
    }
}

//! Reads the errors of those that an earlier check had found, as far as they are still in their DLQs.
QCoro::Task<> printRepeatFailures(CommandContext *context, Broker *broker, const Verifier *verifier, qint64 run)
{
    const auto failed = co_await callJournal(&context->journal(), repeatfailures::ofRun, run);
    const auto originals = failed.value_or(QHash<LetterKey, LetterKey>());
    QHash<LetterKey, std::optional<QString>> errors;
    for (const LetterKey &letter : originals)
        errors.insert(letter, std::nullopt);
    for (const DlqSearch::Failure &failure : verifier->failures())
        errors.insert(failure.letter, failure.error);
    QSet<QString> dlqs;
    for (const auto &[letter, error] : std::as_const(errors).asKeyValueRange()) {
        if (!error)
            dlqs.insert(letter.queue);
    }
    const auto takeError = [&errors](const DeadLetter &letter) {
        if (const auto known = errors.find(letter.key()); known != errors.end())
            *known = letter.error;
    };
    for (const QString &dlq : std::as_const(dlqs))
        std::ignore = co_await failurequeues::visitQueue(broker, dlq, takeError);
    auto keys = originals.keys();
    std::ranges::sort(keys, {}, [](const LetterKey &key) { return std::tie(key.failedAt, key.rowId); });
    for (const LetterKey &original : std::as_const(keys)) {
        const LetterKey letter = originals.value(original);
        const auto error = errors.value(letter);
        JsonRecord json;
        json.text("queue", letter.queue).text("rowId", letter.rowId).textOrNull("group", letter.group);
        json.text("originalRowId", original.rowId).text("error", error);
        context->out().result(u"%1  %2  %3"_s.arg(letter.queue, letter.rowId,
                                                  error.value_or(u"(not found in the DLQ now)"_s).section(u'\n', 0, 0)),
                              json.takeAs("failedAgain"));
    }
}

ExitCode reportVerification(CommandOutput &out, qint64 run, const Verification &result)
{
    out.result(u"Run %1: %2. %3"_s.arg(QString::number(run), result.text(), result.advice()),
               JsonRecord().number("run", run).raw("verification", redriverecord::ofVerification(result)).take());
    switch (result.state()) {
    case Verification::State::Held:
        return ExitCode::Done;
    case Verification::State::Waiting:
        return ExitCode::Waiting;
    case Verification::State::CannotTell:
        return ExitCode::CannotTell;
    case Verification::State::FailedAgain:
        break;
    }
    return ExitCode::Incomplete;
}

} // namespace

CommandPage verifyPage()
{
    const auto validate = [](const QString &value) {
        return verifyWaitOf(value) ? QString() : u"a duration of up to a day, such as 30 (seconds) or 10m"_s;
    };
    return {
        .name = u"verify"_s,
        .arguments = u"[RUN]"_s,
        .most = 1,
        .summary = u"Wait until it is known whether a redrive has held."_s,
        .examples = {QString(), u"12 --wait 10m"_s},
        .description
        = u"RUN is a number from `runs`; the default is your latest run that has sent messages. The command waits "
          "until the consumers have passed the run's copies, and then searches the DLQs for them. It sends "
          "nothing. Reading a DLQ has the same side effects as `list`. Originals that have returned after a crash of "
          "the broker are deleted again, as by `resolve`, unless the connection is locked.\n\n"
          "Exit codes: 0 Held; 6 Failed again, with a line for each such message; 12 Waiting, when the time is "
          "up; 13 Cannot tell, with the reason.\n\n"
          "JSON: {\"failedAgain\":{queue, rowId, group, originalRowId, error}} for each message that failed again, "
          "then {run, verification}. verification has state (held, failed-again, waiting, cannot-tell), evidence "
          "(observed, estimated), reason, queue, group, ahead, failedAgain, atMs and message."_s,
        .options
        = std::vector<CommandOption>{{u"wait"_s, u"DURATION"_s,
                                      u"The longest time to wait for the consumers (default: 5m); 0 checks once."_s,
                                      false, validate},
                                     readAnywayOption()}
            + retrytimeoptions::forOneCall() + connectionOptions()};
}

QCoro::Task<ExitCode> runVerify(CommandContext *context)
{
    const QStringList &words = context->arguments().words;
    const auto given
        = words.isEmpty() ? std::nullopt : std::optional(typedvalue::serial(words.constFirst()).value_or(-1));
    if (given && *given < 0)
        co_return context->out().failUsage(u"RUN must be a run number."_s);
    auto summary = co_await summaryToVerify(context, given);
    if (!summary)
        co_return summary.error();
    const auto opened = co_await openBrokerOfRun(context, summary->run);
    if (!opened)
        co_return opened.error();
    co_await ResolveJob::finishReturned(context, *opened);
    co_return co_await verifyRun(context, (*opened)->broker.get(), summary->run.id,
                                 verifyWaitOf(context->arguments().value(u"wait"_s)).value_or(5min));
}

QCoro::Task<ExitCode> verifyRun(CommandContext *context, Broker *broker, qint64 run,
                                std::optional<std::chrono::milliseconds> wait)
{
    auto summary = co_await summaryToVerify(context, run);
    if (!summary)
        co_return summary.error();
    Verifier verifier(context->journal(), summary->run.broker);
    const Verifier::Scope scope{.since = QDateTime::currentMSecsSinceEpoch()
                                    - std::chrono::milliseconds(trackingPeriod).count(),
                                .redrives = {{.run = run}},
                                .rechecksHeld = true};
    auto checked = co_await verifier.load(broker, scope);
    const bool isTracked = checked && !verifier.redrives().empty();
    const auto deadline = wait ? QDeadlineTimer(*wait) : QDeadlineTimer(QDeadlineTimer::Forever);
    if (isTracked)
        checked = co_await awaitVerification(context, broker, &verifier, deadline);
    if (!wait && context->isInterrupted())
        co_return ExitCode::Waiting;
    if (!checked && verifier.failures().empty())
        co_return context->out().fail(checked.error(), context->journalFile());
    summary = co_await summaryToVerify(context, run);
    if (!summary)
        co_return summary.error();
    if (const auto error = isTracked ? verifier.redrives().begin()->second.latest.error : std::nullopt)
        context->out().warn(error->code, sentences::ofError(*error).what);
    if (summary->run.diedAgain > 0)
        co_await printRepeatFailures(context, broker, &verifier, run);
    co_return reportVerification(context->out(), run, summary->verification);
}

} // namespace dlo
