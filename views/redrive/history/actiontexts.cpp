// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/redrive/history/actiontexts.h"

#include "base/core/displaytime.h"
#include "journal/entries/journalrescues.h"
#include "session/brokerkey.h"
#include "journal/entries/restores.h"
#include "views/common/text/entrytexts.h"
#include "views/common/text/runtexts.h"
#include "views/common/text/visibletext.h"
#include "views/common/text/trashtexts.h"

#include <QCoreApplication>
#include <QDateTime>
#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace dlo::actiontexts {

namespace {

struct Tr
{
    Q_DECLARE_TR_FUNCTIONS(Tr)
};

//! Each has "%1" for the messages.
struct Verb
{
    QString running;
    QString done;
    QString attempted; //!< no message is known to be done
};

Verb verbOf(const ActionRow &row)
{
    const RunRecord &run = row.run();
    if (run.action == RedriveAction::Remove && settlementOf(run.broker, run.firstLetter) == Settlement::MarkHandled)
        return {Tr::tr("Discarding %1"), Tr::tr("Discarded %1"), Tr::tr("Discard %1")};
    if (run.action == RedriveAction::Remove)
        return {Tr::tr("Deleting %1"), Tr::tr("Deleted %1"), Tr::tr("Delete %1")};
    if (isRestore(row.first))
        return {Tr::tr("Restoring %1"), Tr::tr("Restored %1"), Tr::tr("Restore %1")};
    if (run.action == RedriveAction::Push)
        return {Tr::tr("Republishing %1"), Tr::tr("Republished %1"), Tr::tr("Republish %1")};
    const QString changed = run.id == 0 ? Tr::tr("Edited and redrove %1") : Tr::tr("Fixed and redrove %1");
    return {Tr::tr("Redriving %1"), row.action.changesPayloads ? changed : Tr::tr("Redrove %1"), Tr::tr("Redrive %1")};
}

} // namespace

QString title(const ActionRow &row)
{
    const RunRecord &run = row.run();
    if (isOfAll(run.action) || rescueCodeOf(row.first) != VerdictCode::None)
        return entrytexts::action(row.first);
    const QLocale locale;
    const qsizetype all = run.counts.matched();
    const qsizetype done = run.counts.of(RowState::Done) + run.counts.of(RowState::SentNotRemoved);
    const QString messages = all == 1 && !row.labels.empty() ? visible(row.labels.front().name) : locale.toString(all);
    const Verb verb = verbOf(row);
    if (run.state == RunRecord::State::Open && run.isWorkedOn)
        return verb.running.arg(messages);
    if (wasTakenAlong(row.first))
        return Tr::tr("Deleted %1").arg(messages);
    if (done == 0)
        return verb.attempted.arg(messages);
    return verb.done.arg(done < all ? Tr::tr("%1 of %2").arg(locale.toString(done), messages) : messages);
}

QString givenReason(const JournalEntry &entry)
{
    // Before journal 9, only the note held the reason of a delete.
    const bool isInNote = entry.reason.isEmpty() && entry.action == RedriveAction::Remove
        && verdictCodeOf(entry.note) == VerdictCode::None;
    return isInNote ? entry.note : entry.reason;
}

QString reason(const JournalEntry &entry)
{
    if (wasTakenAlong(entry))
        return Tr::tr("Deleted as a side effect");
    if (rescueCodeOf(entry) != VerdictCode::None)
        return Tr::tr("Saved on its last delivery");
    const QString text = givenReason(entry);
    return text.isEmpty() ? text : Tr::tr("“%1”").arg(visible(text.simplified()));
}

QString causeOrReason(const ActionRow &row)
{
    if (QString given = reason(row.first); !given.isEmpty())
        return given;
    const bool hasOneError
        = std::ranges::adjacent_find(row.labels, std::not_equal_to(), &MessageLabel::error) == row.labels.cend();
    QStringList causes;
    for (const MessageLabel &label : row.labels)
        causes += visible(hasOneError ? label.error : label.cause);
    causes.removeAll(QString());
    causes.removeDuplicates();
    return causes.size() > 1 ? Tr::tr("Several causes: %1").arg(causes.join("; "_L1)) : causes.value(0);
}

QString place(const ActionRow &row)
{
    const RunNote &note = row.action.summary.note;
    const QString queues = row.run().id == 0                ? visible(row.first.letter.queue)
        : note.queues.size() > 2 && !note.mayHaveMoreQueues ? Tr::tr("%Ln queue(s)", nullptr, int(note.queues.size()))
                                                            : runtexts::queues(note);
    QStringList parts{visible(row.run().connectionName), queues};
    parts.removeAll(QString());
    return parts.join(u" › "_s);
}

QString when(EpochMs at)
{
    const QTimeZone zone = DisplayTime::timeZone();
    const qint64 days = QDateTime::fromMSecsSinceEpoch(at, zone).daysTo(QDateTime::currentDateTime(zone));
    if (days == 0)
        return DisplayTime::minute(at);
    return days == 1 ? Tr::tr("Yesterday %1").arg(DisplayTime::minute(at)) : DisplayTime::dateAndMinute(at);
}

std::optional<qint64> namedRun(const QString &filter)
{
    static const QRegularExpression digits(u"[0-9]{1,18}"_s);
    const QString number = digits.match(filter).captured();
    const QString typed = QString(filter).remove(u'#').simplified();
    const QStringList forms{u"Run %1"_s.arg(number), Tr::tr("Run %1").arg(number)};
    return !number.isEmpty() && forms.contains(typed, Qt::CaseInsensitive) ? std::optional(number.toLongLong())
                                                                           : std::nullopt;
}

pill::Tone toneOf(RunStatus::Kind kind)
{
    const auto state = runstatus::colourOf(kind);
    return state == colours::State::Error  ? pill::Tone::Problem
        : state == colours::State::Warning ? pill::Tone::Warning
        : state == colours::State::Success ? pill::Tone::Healthy
                                           : pill::Tone::Neutral;
}

ResultLabel result(const ActionRow &row)
{
    const RedriveSummary &summary = row.action.summary;
    const RunRecord &run = summary.run;
    const auto verdict = summary.verdict();
    const RunStatus status = runstatus::of(summary, QDateTime::currentMSecsSinceEpoch());
    const pill::Tone tone = toneOf(status.kind);
    if (status.kind == RunStatus::Kind::Running && !verdict && summary.sentCount() > 0
        && summary.verification.state() == Verification::State::Waiting) // a canary or a pause
        return {u"%1 · %2"_s.arg(status.text, visible(summary.verification.text())), tone};
    if (status.kind == RunStatus::Kind::Unknown)
        return {Tr::tr("%Ln to resolve", nullptr, int(summary.unresolved)), tone};
    if (status.kind == RunStatus::Kind::FailedAgain && !row.isInterrupted())
        return {Tr::tr("%Ln failed again", nullptr, int(run.diedAgain)), tone};
    if (!summary.possibleDuplicates.isEmpty() && !row.isInterrupted())
        return {runstatus::possibleDuplicates(summary), tone};
    const bool isDone = run.state == RunRecord::State::Ended && run.counts.of(RowState::Done) == run.counts.matched();
    if (row.isRecovered && !row.isInterrupted())
        return {Tr::tr("Recovered")};
    const bool isDeleted = wasTakenAlong(row.first) || (isDone && run.action == RedriveAction::Remove);
    if (isDeleted && !row.first.computer.isEmpty())
        return {trashtexts::elsewhere(row.first.computer)};
    if (isDeleted)
        return {row.kept == TrashKept::Whole || row.kept == TrashKept::Locked ? Tr::tr("In the trash")
                                                                              : Tr::tr("Payload not kept")};
    if (isDone && verdict)
        return {visible(verdict->text()), tone};
    if (isDone)
        return {run.action == RedriveAction::MoveAll ? Tr::tr("Started") : Tr::tr("Done")};
    return {status.text, tone};
}

QString possibleDuplicates(const ActionRow &row)
{
    if (row.duplicateNames.isEmpty())
        return {};
    QStringList quoted;
    for (const QString &name : row.duplicateNames)
        quoted += Tr::tr("“%1”").arg(visible(name));
    const QString names = quoted.join(", "_L1);
    const qsizetype more = row.action.summary.possibleDuplicates.size() - row.duplicateNames.size();
    return Tr::tr("May have arrived twice because of a concurrent redrive by someone else: %1.")
        .arg(more > 0 ? Tr::tr("%1 and %2 more").arg(names, QLocale().toString(more)) : names);
}

} // namespace dlo::actiontexts
