// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/command.h"

#include "command/nameoutput.h"
#include "command/redriverecord.h"
#include "command/texttable.h"
#include "base/core/typedvalue.h"
#include "journal/entries/journalrescues.h"
#include "journal/entries/journalrow.h"
#include "views/common/text/sentences.h"
#include "journal/entries/possibleduplicates.h"
#include "journal/entries/removalchecks.h"
#include "journal/journalworker.h"

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

QStringList rowOf(const JournalEntry &entry, const MessageName &name, bool hasReturned)
{
    const VerdictCode rescue = rescueCodeOf(entry);
    const bool isRescued = rescue != VerdictCode::None;
    // A run journals messages ahead, and puts them back when it stops.
    const bool wasPutBack = entry.step == Step::Failed && verdictCodeOf(entry.note) == VerdictCode::Cancelled;
    return {QString::number(entry.id),
            sentences::utcTime(entry.at),
            isRescued ? u"rescue"_s : QString(journalrow::nameOf(entry.action)),
            wasPutBack ? u"not sent"_s : journalrow::nameOf(entry.step),
            entry.connectionName,
            entry.letter.queue,
            entry.letter.group,
            nameoutput::afterId(entry.letter.rowId, name) + (entry.diedAgainAt ? u"  failed again"_s : QString())
                + (mayHaveArrivedTwice(entry) ? u"  may have arrived twice"_s : QString())
                + (hasReturned ? u"  original returned"_s : QString())
                + (entry.computer.isEmpty() ? QString() : u"  by "_s + entry.who)
                + (isRescued ? u"  "_s + codeName(rescue) : QString())};
}

} // namespace

CommandPage journalPage()
{
    return {.name = u"journal"_s,
            .summary = u"List journal entries, newest first."_s,
            .examples = {u"--limit 20"_s, u"--unfinished"_s},
            .description
            = u"The journal records this user's actions on all brokers, from both the window and the command line, and "
              u"those of a team. "
              "--unfinished lists only open entries that no process is working on: the outcome is unknown, or the "
              "message was sent but its dead letter was not deleted or marked. The exit code is then 7 if there are "
              "any.\n\n"
              "JSON: one object per entry with entry (its ID), atMs, changedAtMs, action (replay, republish, remove, "
              "push), step (planned, sending, sent, removing, done, refused, failed, gone, duplicate, unknown), open, "
              "broker, connection, connectionId, letter (rowId, queue, partitionId, group, transactionId, "
              "failedAtMs), to (queue, partition), newTransactionId, newMessageId, who, computer (of a colleague), run "
              "(the run it belongs to), "
              "note, mayHaveArrivedTwice, originalReturned (the broker lost its delete), diedAgain and, as for `list`, "
              "name and nameField. A message that was saved on its last delivery "
              "has the action remove and the note "
              "rescue-unknown, rescue-failed or rescue-doubled.\n\n"
              "If the message was seen to fail again, the object also has diedAgainAtMs (null if not "
              "reported), diedAs (the same fields as letter) and diedBy (how it was matched: transaction-id, "
              "message-id, or content if no ID was usable and the bytes are identical)."_s,
            .options = std::vector<CommandOption>{{u"unfinished"_s, {}, u"List only open entries."_s},
                                                  {u"limit"_s, u"N"_s, u"List at most N entries (default: 500)."_s,
                                                   false, checkCount}}
                + commonOptions()};
}

QCoro::Task<ExitCode> runJournal(CommandContext *context)
{
    const bool unfinished = context->arguments().has(u"unfinished"_s);
    const qint64 wanted = typedvalue::count(context->arguments().value(u"limit"_s)).value_or(500);
    const int limit = int(std::min<qint64>(wanted, std::numeric_limits<int>::max()));
    Journal &journal = context->journalForReading();
    auto reading = unfinished ? journal.unfinished() : journal.entries(limit);
    const auto entries = co_await reading;
    if (!entries)
        co_return context->out().fail(entries.error(), context->journalFile());
    QList<QStringList> rows{u"ENTRY,BEGUN (UTC),ACTION,STEP,CONNECTION,QUEUE,GROUP,ID"_s.split(u',')};
    const auto names = co_await nameoutput::ofEntries(&journal, *entries, nullptr);
    QList<qint64> ids;
    std::ranges::transform(*entries, std::back_inserter(ids), &JournalEntry::id);
    const auto returned = co_await callJournal(&journal, removalchecks::returnedAmong, ids);
    if (!returned)
        co_return context->out().fail(returned.error(), context->journalFile());
    int listed = 0;
    for (const JournalEntry &entry : *entries) {
        if (listed++ == limit)
            break;
        if (context->out().isJson())
            context->out().record(nameoutput::withName(redriverecord::ofEntry(entry, returned->contains(entry.id)),
                                                       names.value(entry.id)));
        else
            rows.append(rowOf(entry, names.value(entry.id), returned->contains(entry.id)));
    }
    if (rows.size() > 1)
        printTable(context->out(), rows);
    co_return unfinished && !entries->empty() ? ExitCode::Unknown : ExitCode::Done;
}

} // namespace dlo
