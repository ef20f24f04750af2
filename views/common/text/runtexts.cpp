// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/common/text/runtexts.h"

#include "redrive/pacing/runpacer.h"
#include "views/common/text/componentsentences.h"
#include "views/common/text/pacingtexts.h"
#include "views/common/text/plantexts.h"
#include "base/core/displaytime.h"
#include "views/common/text/runcontext.h"
#include "session/brokerkey.h"
#include "views/common/text/preflightsentences.h"

#include <QDateTime>
#include <QLocale>

#include <array>
#include <cmath>

using namespace Qt::StringLiterals;

namespace dlo::runtexts {

namespace {

using plantexts::number;

//! For one message, and behind a number.
std::pair<QString, QString> stateWords(RowState state, Settlement settlement)
{
    const bool marks = settlement == Settlement::MarkHandled;
    switch (state) {
    case RowState::NotStarted:
        return {Tr::tr("Not started"), Tr::tr("%1 not started")};
    case RowState::UnderWay:
        return {Tr::tr("In progress"), Tr::tr("%1 in progress")};
    case RowState::Done:
        return {Tr::tr("Done"), Tr::tr("%1 done")};
    case RowState::Refused:
        return {Tr::tr("Refused"), Tr::tr("%1 refused")};
    case RowState::Failed:
        return {Tr::tr("Failed"), Tr::tr("%1 failed")};
    case RowState::Gone:
        if (marks)
            return {Tr::tr("No longer open"), Tr::tr("%1 no longer open")};
        return {Tr::tr("No longer in DLQ"), Tr::tr("%1 no longer in DLQ")};
    case RowState::Duplicate:
        return {Tr::tr("Already in queue"), Tr::tr("%1 already in queue")};
    case RowState::SentNotRemoved:
        if (marks)
            return {Tr::tr("Sent, mark not confirmed"), Tr::tr("%1 sent, mark not confirmed")};
        return {Tr::tr("Sent, delete not confirmed"), Tr::tr("%1 sent, delete not confirmed")};
    case RowState::Unknown:
        return {Tr::tr("Unknown"), Tr::tr("%1 unknown")};
    case RowState::Skipped:
        return {Tr::tr("Skipped"), Tr::tr("%1 skipped")};
    case RowState::Repeated:
    case RowState::StateCount:
        break;
    }
    return {Tr::tr("Listed twice"), {}};
}

QString counted(RowState state, Settlement settlement)
{
    return stateWords(state, settlement).second;
}

QString allDone(const RedrivePlan &plan, int messages, Settlement settlement)
{
    const RedriveAction action = plan.action;
    if (plan.copy.restores)
        return Tr::tr("%Ln message(s) restored.", nullptr, messages);
    if (action == RedriveAction::Remove && settlement == Settlement::MarkHandled)
        return Tr::tr("%Ln message(s) discarded.", nullptr, messages);
    if (action == RedriveAction::Replay)
        return Tr::tr("%Ln message(s) replayed.", nullptr, messages);
    if (action == RedriveAction::Remove)
        return Tr::tr("%Ln message(s) deleted.", nullptr, messages);
    return Tr::tr("%Ln message(s) republished.", nullptr, messages);
}

QString ofCode(const RedriveRow &row)
{
    const auto code = row.code;
    if (auto known = sentences::ofRefusal({code, row.detail}); !known.isEmpty())
        return known;
    if (code == VerdictCode::RemovalDeferred)
        return Finding(finding::removalDeferred).text();
    if (code == VerdictCode::Busy)
        return Tr::tr("Skipped: another window, run or process is using this message.");
    if (code == VerdictCode::Unresolved)
        return Tr::tr("Skipped: an earlier action on this message has an unknown outcome. Resolve it in “History”.");
    if (code == VerdictCode::Cancelled)
        return {};
    return row.verdict && row.verdict->error ? sentences::ofVerdict(*row.verdict).what : codeName(row);
}

} // namespace

Settlement settlement(const RedriveRunner &run)
{
    return settlementOf(run.redriver().origin().broker, run.plan().letters.anyKey());
}

QString title(RedriveAction action, qsizetype letters, Settlement settlement)
{
    switch (action) {
    case RedriveAction::Replay:
        return Tr::tr("Replay %Ln message(s)", nullptr, int(letters));
    case RedriveAction::Republish:
        return Tr::tr("Republish %Ln message(s)", nullptr, int(letters));
    case RedriveAction::Push:
        return Tr::tr("Republish %Ln message(s) to queue", nullptr, int(letters));
    case RedriveAction::Purge: // are no runs
    case RedriveAction::MoveAll:
    case RedriveAction::Remove:
        break;
    }
    if (settlement == Settlement::MarkHandled)
        return Tr::tr("Discard %Ln message(s)", nullptr, int(letters));
    return Tr::tr("Delete %Ln message(s)", nullptr, int(letters));
}

QString confirm(RedriveAction action, qsizetype letters, Settlement settlement)
{
    switch (action) {
    case RedriveAction::Replay:
        return Tr::tr("&Replay %Ln message(s)", nullptr, int(letters));
    case RedriveAction::Republish:
        return Tr::tr("&Republish %Ln message(s)", nullptr, int(letters));
    case RedriveAction::Push:
        return Tr::tr("&Republish %Ln message(s) to queue", nullptr, int(letters));
    case RedriveAction::Purge: // are no runs
    case RedriveAction::MoveAll:
    case RedriveAction::Remove:
        break;
    }
    if (settlement == Settlement::MarkHandled)
        return Tr::tr("&Discard %Ln message(s)", nullptr, int(letters));
    return Tr::tr("&Delete %Ln message(s)", nullptr, int(letters));
}

QString state(const RedriveRunner &run)
{
    switch (run.state()) {
    case RedriveRunner::State::Ready:
        if (const auto at = run.startsAt())
            return Tr::tr("Starts at %1").arg(sentences::minuteOrDate(*at) + u' ' + DisplayTime::zoneName());
        return Tr::tr("Saving the plan before starting…");
    case RedriveRunner::State::Running:
        if (run.heldFor().count() > 0)
            return Tr::tr("Waiting for the broker");
        switch (run.plan().action) {
        case RedriveAction::Replay:
            return Tr::tr("Replaying…");
        case RedriveAction::Republish:
            return Tr::tr("Republishing…");
        case RedriveAction::Push:
            return run.plan().copy.restores ? Tr::tr("Restoring…") : Tr::tr("Republishing to queue…");
        case RedriveAction::Purge: // are no runs
        case RedriveAction::MoveAll:
        case RedriveAction::Remove:
            return settlement(run) == Settlement::MarkHandled ? Tr::tr("Discarding…") : Tr::tr("Deleting…");
        }
        break;
    case RedriveRunner::State::Watching:
        return pacingtexts::waiting(run);
    case RedriveRunner::State::Pausing:
        return Tr::tr("Pausing…");
    case RedriveRunner::State::Paused:
        return run.retries().due() ? pacingtexts::waiting(run) : Tr::tr("Paused");
    case RedriveRunner::State::Cancelling:
        return Tr::tr("Stopping…");
    case RedriveRunner::State::Cancelled:
        return Tr::tr("Stopped");
    case RedriveRunner::State::Finished:
        break;
    }
    return Tr::tr("Finished");
}

QString away(std::chrono::milliseconds time)
{
    using std::chrono::ceil;
    const auto seconds = ceil<std::chrono::seconds>(time);
    if (seconds < std::chrono::minutes(2))
        return Tr::tr("in %1 s").arg(number(seconds.count()));
    const auto minutes = ceil<std::chrono::minutes>(seconds).count();
    if (minutes < 60)
        return Tr::tr("in %1 min").arg(number(minutes));
    const auto hours = minutes / 60;
    if (hours < 24)
        return Tr::tr("in %1 h %2 min").arg(number(hours), number(minutes % 60));
    return Tr::tr("in %1 d %2 h").arg(number(hours / 24), number(hours % 24));
}

namespace {
QString joined(const RedriveCounts &counts, Settlement settlement, QString (*words)(RowState, Settlement),
               const QString &alsoRemoved)
{
    constexpr std::array order{RowState::Done,     RowState::Gone,      RowState::Duplicate,      RowState::Skipped,
                               RowState::Refused,  RowState::Failed,    RowState::SentNotRemoved, RowState::Unknown,
                               RowState::UnderWay, RowState::NotStarted};
    QStringList parts;
    for (const RowState state : order) {
        if (const auto count = counts.of(state); count > 0)
            parts.append(words(state, settlement).arg(number(count)));
    }
    if (counts.alsoRemoved > 0)
        parts.append(alsoRemoved.arg(number(counts.alsoRemoved)));
    return parts.join(u" · "_s);
}
} // namespace

QString counts(const RedriveCounts &counts, Settlement settlement)
{
    QStringList parts{joined(counts, settlement, counted, Tr::tr("%1 deleted as a side effect"))};
    if (counts.overtaken > 0)
        parts << Tr::tr("%1 possibly out of order").arg(number(counts.overtaken));
    return sentences::dotted(parts);
}

QString prospects(RedriveCounts counts, Settlement settlement, const RedriveCounts &withOthers)
{
    for (const RowState state : {RowState::Gone, RowState::Duplicate})
        counts.set(state, counts.of(state) - withOthers.of(state));
    counts.alsoRemoved = withOthers.matched(); // the unselected ones are named among the side effects
    return joined(
        counts, settlement,
        [](RowState state, Settlement how) {
            if (state == RowState::SentNotRemoved)
                return Tr::tr("%1 would be sent, but not deleted");
            return state == RowState::Done      ? Tr::tr("%1 ready")
                : state == RowState::NotStarted ? Tr::tr("%1 not checked")
                                                : counted(state, how);
        },
        Tr::tr("%1 handled with another dead letter"));
}

QString results(const RedriveCounts &counts, RedriveAction action, Settlement settlement, bool isRestore)
{
    const auto done = int(counts.of(RowState::Done));
    RedriveCounts others = counts;
    others.set(RowState::Done, 0);
    QStringList parts{runtexts::counts(others, settlement)};
    if (done > 0 && action == RedriveAction::Remove && settlement == Settlement::MarkHandled)
        parts.prepend(Tr::tr("%Ln discarded", nullptr, done));
    else if (done > 0 && isRestore)
        parts.prepend(Tr::tr("%Ln restored", nullptr, done));
    else if (done > 0)
        parts.prepend(action == RedriveAction::Replay       ? Tr::tr("%Ln replayed", nullptr, done)
                          : action == RedriveAction::Remove ? Tr::tr("%Ln deleted", nullptr, done)
                                                            : Tr::tr("%Ln republished", nullptr, done));
    return sentences::dotted(parts);
}

QString counts(const RedriveCounts &counts, qint64 diedAgain, Settlement settlement)
{
    auto all = runtexts::counts(counts, settlement);
    if (diedAgain > 0)
        all += u" · "_s + Tr::tr("%Ln failed again", nullptr, int(diedAgain));
    return all;
}

QString pace(const RedriveRunner &run)
{
    if (const auto at = run.startsAt()) {
        const std::chrono::milliseconds left(*at - QDateTime::currentMSecsSinceEpoch());
        return left.count() > 0 ? away(left) : QString();
    }
    if (run.state() != RedriveRunner::State::Running)
        return {};
    QStringList parts;
    if (const auto held = run.heldFor(); held.count() > 0)
        parts.append(Tr::tr("throttled by the broker for %1 s")
                         .arg(number(qsizetype(std::ceil(double(held.count()) / 1000.0)))));
    else if (run.isThrottled())
        parts.append(Tr::tr("slowed down by the broker's rate limit"));
    if (run.pacer().rule().slowedTo())
        parts.append(Tr::tr("slowed down because messages failed again"));
    if (const double rate = run.rate(); rate > 0)
        parts.append(Tr::tr("%1 msg/s").arg(QLocale().toString(rate, 'f', rate < 10 ? 1 : 0)));
    if (const auto left = run.timeLeft()) {
        const auto seconds = left->count();
        parts.append(seconds < 120 ? Tr::tr("about %1 s left").arg(number(seconds))
                                   : Tr::tr("about %1 min left").arg(number((seconds + 59) / 60)));
    }
    return parts.join(u" · "_s);
}

QString outcome(RowState state, Settlement settlement)
{
    return stateWords(state, settlement).first;
}

QString reason(const RedriveRow &row)
{
    if (row.state == RowState::NotStarted && !codeName(row).isEmpty() && row.attempts > 0)
        return Tr::tr("Waiting to retry. %1").arg(ofCode(row)).trimmed();
    if (row.state == RowState::Skipped || !row.verdict)
        return ofCode(row);
    if (row.state == RowState::NotStarted || row.state == RowState::UnderWay)
        return {};
    return sentences::ofVerdict(*row.verdict).what;
}

sentences::Message halt(const RedriveRunner &run)
{
    const auto code = run.haltReason();
    const auto resume = Tr::tr("Then choose Resume.");
    if (code == HaltReason::None)
        return {};
    if (run.retries().due())
        return {QString(pacingtexts::cause(run) + u' ' + pacingtexts::waiting(run)).trimmed(),
                Tr::tr("Choose Resume to try now.")};
    if (run.link() == RedriveRunner::Link::Restored)
        return {Tr::tr("Paused: the connection is back."), Tr::tr("Choose Resume to send the rest.")};
    if (const auto &error = run.haltError();
        error && (isIdentityError(*error) || (isConnectionTrouble(code) && !sentences::isBrokerFailure(*error)))) {
        const auto why = sentences::ofError(*error);
        return {Tr::tr("Paused. %1").arg(why.what), (why.next + u' ' + resume).trimmed()};
    }
    sentences::Message message = sentences::ofHalt(code, run.pacer().canaryFailures());
    if (code == HaltReason::FailedAgain)
        message.what += u' ' + pacingtexts::cause(run);
    if (code == HaltReason::Network)
        return {message.what, Tr::tr("Check your network or tunnel. When the broker is back, you can resume the run.")};
    if (const auto canary = run.pacer().canaryStatus(); canary && !canary->error && code == HaltReason::CanaryUnchecked)
        return {message.what + u' ' + canary->text() + u'.', QString(canary->advice() + u' ' + message.next).trimmed()};
    const auto why = run.haltError() ? sentences::ofError(*run.haltError()) : sentences::Message{};
    if (message.next.isEmpty() || code == HaltReason::CanaryUnchecked || code == HaltReason::PacingUnchecked)
        message.what = QString(message.what + u' ' + why.what).trimmed();
    if (message.next.isEmpty())
        message.next = QString(why.next + u' ' + resume).trimmed();
    return message;
}

QString outlastsUnlock()
{
    return Tr::tr("This run may send after the connection locks again. Locking it yourself ends that permission.");
}

QString resolveHint(int messages)
{
    return Tr::tr("Resolve %Ln message(s) in “History”.", nullptr, messages);
}

sentences::Message ending(const RedriveRunner &run)
{
    const auto &counts = run.counts();
    const auto open = counts.of(RowState::Unknown) + counts.of(RowState::SentNotRemoved);
    const auto again = counts.of(RowState::Failed);
    const auto done = counts.of(RowState::Done);
    auto what = run.state() == RedriveRunner::State::Cancelled ? Tr::tr("Stopped. ") : QString();
    what += done == counts.matched()
        ? allDone(run.plan(), int(done), settlement(run))
        : Tr::tr("%1 of %Ln message(s) done.", nullptr, int(counts.matched())).arg(number(done));
    if (const auto besides = sentences::sideEffects(counts, run.alsoRemoved()); !besides.isEmpty())
        what += u' ' + besides;
    if (run.overtaken() > 0)
        what += u' ' + sentences::overtaken(run.overtaken());
    if (run.finishedWithinCanary())
        what += u' ' + sentences::finishedWithinCanary();
    QStringList next;
    if (open > 0)
        next.append(resolveHint(int(open)));
    if (again > 0)
        next.append(Tr::tr("%Ln message(s) failed with no effect and can be retried.", nullptr, int(again)));
    return {what, next.join(u' ')};
}

} // namespace dlo::runtexts
