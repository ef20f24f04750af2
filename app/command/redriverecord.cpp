// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/redriverecord.h"

#include "command/jsonrecord.h"
#include "journal/outcometable.h"
#include "journal/entries/journalrow.h"
#include "views/common/text/changesentences.h"
#include "redrive/changerefusal.h"
#include "journal/entries/possibleduplicates.h"

#include <array>

using namespace Qt::StringLiterals;

namespace dlo::redriverecord {

namespace {

QByteArray ofDestination(const Destination &to)
{
    return JsonRecord().text("queue", to.queue).text("partition", to.partition).take();
}

void addVerdict(JsonRecord &record, const Verdict &verdict)
{
    record.text("action", journalrow::nameOf(verdict.action))
        .raw("to", ofDestination(verdict.to))
        .text("newTransactionId", verdict.newTransactionId)
        .text("newMessageId", verdict.newMessageId)
        .flag("letterGone", verdict.letterGone)
        .texts("alsoRemoved", verdict.outcome == Outcome::Done ? verdict.alsoRemoved : QStringList());
    if (verdict.offset >= 0)
        record.number("payloadOffset", verdict.offset);
    if (const auto &earlier = verdict.earlier) {
        record.raw("earlier",
                   JsonRecord()
                       .number("entry", earlier->entry)
                       .text("action", journalrow::nameOf(earlier->action))
                       .number("atMs", earlier->at)
                       .number("run", earlier->run == 0 ? std::nullopt : std::optional(earlier->run))
                       .flag("alongWithAnother", earlier->alongWithAnother)
                       .take());
    }
    if (!verdict.error)
        return;
    record.raw("error",
               JsonRecord()
                   .text("code", verdict.error->code.text())
                   .number("httpStatus", verdict.error->httpStatus)
                   .text("serverText", verdict.error->serverText)
                   .flag("mayHaveHappened", verdict.error->mayHaveHappened)
                   .take());
}

} // namespace

QString nameOf(const RunRecord &run)
{
    switch (run.state) {
    case RunRecord::State::Ended:
        return u"ended"_s;
    case RunRecord::State::Stopped:
        return u"stopped"_s;
    case RunRecord::State::Open:
        break;
    }
    if (!run.computer.isEmpty())
        return u"open"_s;
    return run.isWorkedOn ? u"running"_s : u"interrupted"_s;
}

QString nameOf(RowState state)
{
    constexpr std::array names{"not-started"_L1, "under-way"_L1, "done"_L1,      "refused"_L1,
                               "failed"_L1,      "gone"_L1,      "duplicate"_L1, "sent-not-removed"_L1,
                               "unknown"_L1,     "skipped"_L1,   "repeated"_L1};
    static_assert(names.size() == std::size_t(RowState::StateCount));
    return names.at(std::size_t(state));
}

QString nameOf(Outcome outcome)
{
    return nameOf(statesOf(outcome).row);
}

QByteArray ofKey(const LetterKey &letter)
{
    return JsonRecord()
        .text("rowId", letter.rowId)
        .text("queue", letter.queue)
        .text("partitionId", letter.partitionId)
        .text("group", letter.group)
        .text("transactionId", letter.transactionId)
        .number("failedAtMs", letter.failedAt)
        .take();
}

QByteArray ofEntry(const JournalEntry &entry, std::optional<bool> hasReturned)
{
    JsonRecord record;
    record.number("entry", entry.id)
        .number("atMs", entry.at)
        .number("changedAtMs", entry.changedAt)
        .text("action", journalrow::nameOf(entry.action))
        .text("step", journalrow::nameOf(entry.step))
        .flag("open", isOpen(entry.step))
        .text("broker", entry.broker)
        .text("account", entry.account)
        .text("connection", entry.connectionName)
        .text("connectionId", entry.connection)
        .raw("letter", ofKey(entry.letter))
        .raw("to", ofDestination(entry.to))
        .text("newTransactionId", entry.newTransactionId)
        .text("newMessageId", entry.newMessageId)
        .text("who", entry.who)
        .textOrNull("computer", entry.computer)
        .number("run", entry.run == 0 ? std::nullopt : std::optional(entry.run))
        .text("note", entry.note)
        .flag("mayHaveArrivedTwice", mayHaveArrivedTwice(entry))
        .flag("originalReturned", hasReturned)
        .flag("diedAgain", entry.diedAgainAt.has_value());
    if (entry.diedAgainAt) {
        record.number("diedAgainAtMs", *entry.diedAgainAt > 0 ? entry.diedAgainAt : std::nullopt)
            .raw("diedAs", ofKey(entry.diedAs))
            .text("diedBy", journalrow::nameOf(entry.diedBy));
    }
    return record.take();
}

QByteArray ofVerdict(const Verdict &verdict, qint64 entry, const std::optional<QString> &loggedId)
{
    JsonRecord record;
    record.number("entry", entry)
        .text("outcome", nameOf(verdict.outcome))
        .text("code", codeName(verdict))
        .raw("letter", ofKey(verdict.letter));
    if (loggedId)
        record.text("loggedId", *loggedId);
    addVerdict(record, verdict);
    return record.take();
}

QByteArray ofRow(qsizetype index, const LetterKey &letter, const RedriveRow &row)
{
    JsonRecord record;
    record.number("row", index)
        .text("outcome", nameOf(row.state))
        .text("code", codeName(row))
        .number("attempts", row.attempts)
        .raw("letter", ofKey(letter));
    if (const auto refusal = changeRefusalOf({row.code, row.detail}))
        record.text("reason", changesentences::ofRefusal(*refusal));
    if (row.verdict)
        addVerdict(record, *row.verdict);
    return record.take();
}

QByteArray ofLeftOut(qsizetype index, const LetterKey &letter, const QString &code)
{
    return JsonRecord()
        .number("row", index)
        .text("outcome", nameOf(RowState::Skipped))
        .text("code", code)
        .number("attempts", 0)
        .raw("letter", ofKey(letter))
        .raw("leftOut", JsonRecord().text("code", code).text("queue", letter.queue).text("id", letter.rowId).take())
        .take();
}

QByteArray ofVerification(const Verification &verification)
{
    const bool hasPassed = verification.state() == Verification::State::Held;
    return JsonRecord()
        .text("state", codeName(verification.state()))
        .textOrNull("evidence",
                    !hasPassed                     ? QString()
                        : verification.isEstimated ? u"estimated"_s
                                                   : u"observed"_s)
        .textOrNull("reason", codeName(verification.reason))
        .textOrNull("queue", verification.queue)
        .textOrNull("group", verification.group)
        .number("ahead", verification.ahead)
        .number("failedAgain", verification.failedAgain)
        .number("atMs", verification.at > 0 ? std::optional(verification.at) : std::nullopt)
        .text("message", QString(verification.text() + u". "_s + verification.advice()).trimmed())
        .take();
}

QByteArray ofRun(const RunRecord &run, const RedriveSummary &summary, const QByteArrayList &duplicates)
{
    JsonRecord counts;
    counts.number("matched", run.counts.matched());
    for (int state = 0; state < int(RowState::Repeated); ++state)
        counts.number(nameOf(RowState(state)).toLatin1(), run.counts.of(RowState(state)));
    return JsonRecord()
        .number("run", run.id)
        .number("atMs", run.at)
        .number("changedAtMs", run.changedAt)
        .text("state", nameOf(run))
        .text("action", journalrow::nameOf(run.action))
        .text("name", run.name)
        .text("broker", run.broker)
        .text("connection", run.connectionName)
        .text("connectionId", run.connection)
        .text("who", run.who)
        .textOrNull("computer", run.computer)
        .text("planFile", run.planFile)
        .raw("counts", counts.take())
        .number("diedAgain", run.diedAgain)
        .number("diedAgainCheckedAtMs", summary.checkedAt)
        .raw("verification", summary.sentCount() > 0 ? ofVerification(summary.verification) : "null"_ba)
        .number("alsoRemoved", run.counts.alsoRemoved)
        .number("possibleDuplicates", run.counts.possibleDuplicates)
        .array("possibleDuplicateMessages", duplicates)
        .number("originalsReturned", summary.returned)
        .number("overtaken", run.counts.overtaken)
        .take();
}

ExitCode exitCodeOfQueueAction(const Verdict &verdict)
{
    if (verdict.outcome == Outcome::Unknown)
        return ExitCode::Unknown;
    if (verdict.code == VerdictCode::Journal)
        return ExitCode::Journal;
    if (verdict.outcome == Outcome::Done)
        return ExitCode::Done;
    return verdict.error && verdict.code == VerdictCode::None ? exitCodeOf(*verdict.error) : ExitCode::Refused;
}

} // namespace dlo::redriverecord
