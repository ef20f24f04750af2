// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/redrive/runstatus.h"

#include "views/common/icons.h"
#include "session/brokerkey.h"
#include "views/common/text/runtexts.h"
#include "views/common/text/sentences.h"
#include "views/common/text/visibletext.h"

#include <QCoreApplication>
#include <QPainter>
#include <QPixmap>

#include <algorithm>
#include <utility>

using namespace Qt::StringLiterals;

namespace dlo::runstatus {

namespace {

struct Tr
{
    Q_DECLARE_TR_FUNCTIONS(Tr)
};

using Kind = RunStatus::Kind;

bool isInProgress(const RunRecord &run)
{
    return run.state == RunRecord::State::Open && run.isWorkedOn;
}

QString checkedAgo(qint64 milliseconds)
{
    const qint64 seconds = milliseconds / 1000;
    const qint64 minutes = seconds / 60;
    const qint64 hours = minutes / 60;
    if (seconds < 1)
        return Tr::tr("checked just now");
    if (minutes < 1)
        return Tr::tr("checked %1 s ago").arg(seconds);
    if (hours < 1)
        return Tr::tr("checked %1 min ago").arg(minutes);
    if (hours < 48)
        return Tr::tr("checked %1 h ago").arg(hours);
    return Tr::tr("checked %Ln day(s) ago", nullptr, int(hours / 24));
}

Kind kindOf(const RedriveSummary &summary)
{
    const RunRecord &run = summary.run;
    if (summary.unresolved > 0 && !isInProgress(run))
        return Kind::Unknown;
    if (run.diedAgain > 0)
        return Kind::FailedAgain;
    if (isInProgress(run))
        return Kind::Running;
    if (run.counts.of(RowState::Failed) > 0)
        return Kind::Failed;
    if (run.state == RunRecord::State::Open || run.counts.of(RowState::Done) < run.counts.matched()
        || !summary.possibleDuplicates.isEmpty())
        return Kind::Incomplete;
    return summary.verification.state() == Verification::State::Held || run.action == RedriveAction::Remove
            || run.isRestore
        ? Kind::Clean
        : Kind::Unchecked;
}

QString verdictText(const RedriveSummary &summary)
{
    return visible(summary.verdict().transform(&Verification::text).value_or(QString()));
}

QString earlierText(const RedriveSummary &summary)
{
    RunNote named = summary.note;
    if (const auto &routes = summary.verification.failedByRoute; !routes.isEmpty()) { // the others may have held
        named = {};
        for (const auto &[dlq, destination] : routes.keys())
            named.addQueue(destination.isEmpty() ? dlq : destination);
    }
    return Tr::tr("Earlier redrive to %1: %2", "queues, and whether the redrive has held")
        .arg(runtexts::queues(named), verdictText(summary));
}

void addUnsettled(RunStatus &status, const RedriveSummary &latest, std::span<const RedriveSummary> unsettled)
{
    constexpr size_t mostInHint = 10;
    const auto more = int(unsettled.size()) - 1;
    const auto isWaiting = [](const RedriveSummary &each) {
        return each.verdict().transform(&Verification::state) == Verification::State::Waiting;
    };
    if (!isWaiting(latest) || !std::ranges::all_of(unsettled, isWaiting))
        status.text = sentences::dotted(
            {status.text, earlierText(unsettled.front()), more > 0 ? Tr::tr("%1 more not held").arg(more) : QString()});
    for (const RedriveSummary &each : unsettled.first(std::min(unsettled.size(), mostInHint)))
        status.hint
            = u"%1\n%2. %3"_s.arg(status.hint, earlierText(each), visible(each.verification.advice())).trimmed();
    if (status.kind == Kind::Clean || status.kind == Kind::Unchecked)
        status.kind = unsettled.front().run.diedAgain > 0 ? Kind::Incomplete : Kind::Unchecked;
}

QString iconName(Kind kind)
{
    switch (kind) {
    case Kind::None:
    case Kind::Running:
        return u"run"_s;
    case Kind::Unchecked:
        return u"history"_s;
    case Kind::Clean:
        return u"resolve"_s;
    case Kind::Incomplete:
        return u"warning"_s;
    case Kind::Failed:
        return u"clear"_s;
    case Kind::FailedAgain:
        return u"replay"_s;
    case Kind::Unknown:
        return u"help"_s;
    case Kind::Halted:
        break;
    }
    return u"stop"_s;
}

} // namespace

QString outcome(const RedriveSummary &summary)
{
    const RunRecord &run = summary.run;
    RedriveCounts counts = run.counts;
    // The run's counts are those of its end; its open entries may have been resolved since.
    qsizetype open = summary.unresolved;
    qsizetype resolved = 0;
    for (const RowState state : {RowState::Unknown, RowState::SentNotRemoved}) {
        const qsizetype left = std::min(open, counts.of(state));
        resolved += counts.of(state) - left;
        open -= left;
        counts.set(state, left);
    }
    const bool hasUncounted = open > 0 && !isInProgress(run);
    return sentences::dotted(
        {runtexts::results(counts, run.action, settlementOf(run.broker, run.firstLetter), run.isRestore),
         resolved > 0 ? Tr::tr("%Ln resolved later", nullptr, int(resolved)) : QString(),
         hasUncounted ? Tr::tr("%Ln unresolved", nullptr, int(summary.unresolved)) : QString(),
         summary.returned > 0 ? Tr::tr("%Ln returned after the delete", nullptr, int(summary.returned)) : QString(),
         possibleDuplicates(summary)});
}

QString possibleDuplicates(const RedriveSummary &summary)
{
    const auto count = int(summary.possibleDuplicates.size());
    return count > 0 ? Tr::tr("%Ln may have arrived twice", nullptr, count) : QString();
}

QString verification(const RedriveSummary &summary, qint64 now)
{
    const auto result = summary.verdict();
    if (!result)
        return {};
    const bool isComplete = result->reason == Verification::Reason::None && result->failedAgain < summary.sentCount();
    return sentences::dotted({visible(result->text()), isComplete ? checkedAgo(now - result->at) : QString()});
}

RunStatus of(const RedriveSummary &summary, qint64 now, std::span<const RedriveSummary> unsettled)
{
    const RunRecord &run = summary.run;
    RedriveSummary selected = summary; // side effects come last, so that the verification is never elided for them
    const auto alsoDeleted = int(std::exchange(selected.run.counts.alsoRemoved, 0));
    RunStatus status{.kind = kindOf(summary),
                     .text = sentences::dotted(
                         {outcome(selected), unsettled.empty() ? verification(summary, now) : verdictText(summary),
                          alsoDeleted > 0 ? Tr::tr("%Ln also deleted", nullptr, alsoDeleted) : QString()})};
    if (run.state != RunRecord::State::Ended && summary.entry == 0)
        status.text = Tr::tr("%1: %2", "the state of a run, and its counts").arg(runtexts::state(run), status.text);
    if (status.kind == Kind::Unknown && !run.computer.isEmpty())
        status.hint = Tr::tr("%1 can resolve this on %2.").arg(visible(run.who), visible(run.computer));
    else if (status.kind == Kind::Unknown)
        status.hint = Tr::tr("Resolve before you send again.");
    else if (run.state == RunRecord::State::Open && !run.isWorkedOn)
        status.hint = Tr::tr("These are the last recorded counts. You can resume or abandon the run.");
    else if (summary.sentCount() > 0)
        status.hint = visible(summary.verification.advice());
    if (!unsettled.empty())
        addUnsettled(status, summary, unsettled);
    return status;
}

QString done(const SequenceTotals &totals)
{
    QStringList parts;
    if (totals.redriven > 0 || totals.deleted + totals.discarded == 0)
        parts += Tr::tr("%Ln redriven", nullptr, int(totals.redriven));
    if (totals.deleted > 0)
        parts += Tr::tr("%Ln deleted", nullptr, int(totals.deleted));
    if (totals.discarded > 0)
        parts += Tr::tr("%Ln discarded", nullptr, int(totals.discarded));
    return parts.join(u", "_s);
}

RunStatus ofSequence(const SequenceTotals &totals, RunStatus latest)
{
    latest.text = sentences::dotted(
        {Tr::tr("%1 in %Ln run(s)", "counts of messages", int(totals.runs.size())).arg(done(totals)),
         totals.notDone > 0 ? Tr::tr("%1 not processed").arg(QLocale().toString(totals.notDone)) : QString(),
         Tr::tr("Last run: %1").arg(latest.text)});
    if (totals.notDone > 0 && (latest.kind == Kind::Clean || latest.kind == Kind::Unchecked))
        latest.kind = Kind::Incomplete;
    return latest;
}

std::optional<colours::State> colourOf(Kind kind)
{
    switch (kind) {
    case Kind::Running:
        return colours::State::Info;
    case Kind::Clean:
        return colours::State::Success;
    case Kind::Incomplete:
    case Kind::Unknown:
        return colours::State::Warning;
    case Kind::Failed:
    case Kind::FailedAgain:
    case Kind::Halted:
        return colours::State::Error;
    case Kind::None:
    case Kind::Unchecked:
        break;
    }
    return std::nullopt;
}

QPixmap icon(Kind kind, const QColor &colour, int side, qreal pixelRatio)
{
    QPixmap pixmap(QSize(side, side) * pixelRatio);
    pixmap.setDevicePixelRatio(pixelRatio);
    pixmap.fill(Qt::transparent);
    QPainter painter(&pixmap);
    const QRect area(0, 0, side, side);
    lineIcon(iconName(kind)).paint(&painter, area);
    painter.setCompositionMode(QPainter::CompositionMode_SourceIn);
    painter.fillRect(area, colour);
    painter.end();
    return pixmap;
}

} // namespace dlo::runstatus
