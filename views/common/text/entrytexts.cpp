// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/common/text/entrytexts.h"

#include "base/core/displaytime.h"
#include "journal/entries/journalrescues.h"
#include "journal/entries/restores.h"
#include "journal/outcometable.h"
#include "messages/names/namecache.h"
#include "session/session.h"
#include "session/brokerkey.h"
#include "views/common/text/sentences.h"
#include "views/common/text/visibletext.h"

#include <QCoreApplication>
#include <QDateTime>

namespace dlo::entrytexts {

namespace {
struct Tr
{
    Q_DECLARE_TR_FUNCTIONS(Tr)
};

QString placeOf(const JournalEntry &entry)
{
    return sentences::destination(entry.to.queue.isEmpty() ? Destination{entry.letter.queue, {}} : entry.to);
}

} // namespace

QString outcome(const JournalEntry &entry, const QString &code)
{
    Verdict verdict = verdictAbout(entry);
    verdict.outcome = statesOf(entry.step).outcome;
    verdict.newMessageId = entry.newMessageId;
    verdict.letterGone = verdict.removed = entry.removesOriginal && entry.step == Step::Done;
    verdict.code = verdictCodeOf(code);
    verdict.settlement = settlementOf(entry.broker, entry.letter);
    return sentences::ofVerdict(verdict).what;
}

QString letterName(const LetterKey &key, const QString &name)
{
    if (isPurge(key))
        return key.group.isEmpty()
            ? Tr::tr("all dead letters in %1").arg(visible(key.queue))
            : Tr::tr("all dead letters in %1 › %2").arg(visible(key.queue), sentences::groupName(key.group));
    const auto &id = !name.isEmpty() ? name : key.transactionId.isEmpty() ? key.rowId : key.transactionId;
    if (key.group.isEmpty())
        return Tr::tr("%1, message %2").arg(visible(key.queue), visible(id));
    return Tr::tr("%1 › %2, transaction %3").arg(visible(key.queue), sentences::groupName(key.group), visible(id));
}

QString letterName(const LetterKey &key, const QString &name, const QString &value)
{
    return value.isEmpty() || value == name ? letterName(key, name)
                                            : visible(value) + QStringLiteral(" · ") + letterName(key, name);
}

QString letterNameIn(Session *session, const LetterKey &key)
{
    return letterName(key, listedName(session, key), session ? session->names().recentLabel(key) : QString());
}

QString listedName(Session *session, const LetterKey &key)
{
    const qsizetype row = session ? session->letters().store().find(key) : -1;
    if (row >= 0)
        return session->letters().store().at(row).name();
    return key.transactionId.isEmpty() ? key.rowId : key.transactionId;
}

QString letterInShort(const LetterKey &key)
{
    if (key.failedAt == 0)
        return letterName(key);
    const bool today
        = DisplayTime::at(key.failedAt).date() == DisplayTime::at(QDateTime::currentMSecsSinceEpoch()).date();
    const auto when = today ? DisplayTime::time(key.failedAt) : DisplayTime::dateTime(key.failedAt);
    if (key.group.isEmpty())
        return Tr::tr("%1, failed %2").arg(visible(key.queue), when);
    return Tr::tr("%1 › %2, failed %3").arg(visible(key.queue), sentences::groupName(key.group), when);
}

QString action(const JournalEntry &entry)
{
    if (rescueCodeOf(entry) != VerdictCode::None)
        return Tr::tr("Rescue on last delivery");
    const bool marks = settlementOf(entry.broker, entry.letter) == Settlement::MarkHandled;
    switch (entry.action) {
    case RedriveAction::Replay:
        return Tr::tr("Replay");
    case RedriveAction::Republish:
        if (!entry.removesOriginal)
            return Tr::tr("Republish a copy");
        return marks ? Tr::tr("Republish and mark") : Tr::tr("Republish and delete");
    case RedriveAction::Remove:
        return marks ? Tr::tr("Discard") : Tr::tr("Delete");
    case RedriveAction::Purge:
        return Tr::tr("Purge");
    case RedriveAction::MoveAll:
        return Tr::tr("Server-side redrive");
    case RedriveAction::Push:
        return isRestore(entry) ? Tr::tr("Restore to the DLQ") : Tr::tr("Republish to queue");
    }
    return {};
}

QString known(const JournalEntry &entry)
{
    if (rescueCodeOf(entry) != VerdictCode::None)
        return outcome(entry, entry.note);
    const bool removing = entry.step == Step::Removing;
    if (removing && entry.action != RedriveAction::Remove)
        return Tr::tr("The message was sent to %1. The request to delete the original got no response.")
            .arg(placeOf(entry));
    if (entry.step == Step::Planned)
        return Tr::tr("Planned; nothing has been sent yet.");
    if (entry.step == Step::Sending)
        return Tr::tr("The request was started but got no response.");
    auto bare = removing ? Tr::tr("The delete request was started but got no response.") : outcome(entry, {});
    if (entry.note.isEmpty())
        return bare;
    const auto coded = outcome(entry, entry.note);
    return coded != outcome(entry, {}) ? coded
                                       : Tr::tr("%1 Note: “%2”").arg(bare, visible(entry.note.simplified().left(300)));
}

QStringList findingOut(const JournalEntry &entry, bool mayResend)
{
    if (rescueCodeOf(entry) != VerdictCode::None)
        return settling(entry, true);
    if (entry.action == RedriveAction::Purge)
        return {Tr::tr("Checks whether the DLQ still holds messages that failed before the purge."),
                Tr::tr("Nothing is purged or sent.")};
    if (entry.action == RedriveAction::MoveAll)
        return {Tr::tr("Checks whether the broker has a server-side redrive that started at that time."),
                Tr::tr("No new redrive is started.")};
    // Only a broker that marks every letter has a log to scan.
    if (settlementOf(entry.broker, {}) == Settlement::MarkHandled) {
        if (isKnownSent(entry) || entry.action == RedriveAction::Remove)
            return {Tr::tr("Marks the dead letter as handled if it is still open. Nothing is sent.")};
        return {
            Tr::tr("Scans %1 for the redrive ID, which can take a minute.").arg(placeOf(entry)),
            Tr::tr(
                "The message is sent again only if it is proven absent and no earlier message of its run is waiting.")};
    }
    const auto look = Tr::tr("Checks whether the dead letter is still in the DLQ.");
    const auto alone = Tr::tr("Nothing is sent or deleted.");
    switch (entry.action) {
    case RedriveAction::Replay:
        return isKnownSent(entry)
            ? QStringList{look, Tr::tr("If so, it is deleted now, because the message was already sent.")}
            : QStringList{look, alone};
    case RedriveAction::Remove:
        return {look, Tr::tr("If so, it is deleted now, as planned.")};
    case RedriveAction::Republish:
    case RedriveAction::Push:
    case RedriveAction::Purge:
    case RedriveAction::MoveAll:
        break;
    }
    if (isKnownSent(entry))
        return {look, Tr::tr("If so, it is deleted now, because the message was already sent.")};
    if (!mayResend)
        return {Tr::tr("Looks for evidence that the message arrived. Nothing is sent."),
                Tr::tr("If there is evidence, the action is completed as planned.")};
    const auto resend
        = Tr::tr("If %1 would still recognise a duplicate, the message is published again with the same ID, %2. "
                 "Otherwise, nothing is sent, and the outcome stays unknown unless the copy is found.")
              .arg(placeOf(entry), visible(entry.newTransactionId));
    if (entry.action == RedriveAction::Push)
        return {resend};
    return {look, resend,
            entry.removesOriginal ? Tr::tr("Once the copy is confirmed, the original is deleted.")
                                  : Tr::tr("The original stays in the DLQ, as planned.")};
}

QStringList settling(const JournalEntry &entry, bool happened)
{
    const auto journalOnly = Tr::tr("This only updates the journal. No request is sent to the broker.");
    if (rescueCodeOf(entry) != VerdictCode::None)
        return {Tr::tr("Closes the action. The message stays in the trash, where you can republish it."), journalOnly};
    if (isKnownSent(entry))
        return {
            Tr::tr(
                "The message was sent. Marking the dead letter as handled closes the action and ends its reminders."),
            Tr::tr("If the dead letter is still in the DLQ, sending it again later creates a duplicate."), journalOnly};
    if (entry.action == RedriveAction::Purge)
        return {happened ? Tr::tr("Records that the dead letters were purged and closes the action.")
                         : Tr::tr("Records that nothing was purged. You can then purge again."),
                journalOnly};
    if (entry.action == RedriveAction::MoveAll)
        return {happened ? Tr::tr("Records that the server-side redrive started and closes the action.")
                         : Tr::tr("Records that the server-side redrive did not start. You can then start it again."),
                journalOnly};
    if (entry.action == RedriveAction::Remove)
        return happened
            ? QStringList{Tr::tr("Records that the dead letter was deleted and closes the action."), journalOnly}
            : QStringList{Tr::tr("Records that the dead letter was not deleted. You can then redrive or delete it."),
                          journalOnly};
    if (!happened)
        return {Tr::tr("Records that the message did not reach %1. You can then send it again.").arg(placeOf(entry)),
                Tr::tr("If it did arrive, sending it again creates a duplicate. Check the destination first."),
                journalOnly};
    QStringList lines{Tr::tr("Records that the message reached %1.").arg(placeOf(entry))};
    if (entry.action == RedriveAction::Republish && entry.removesOriginal)
        lines.append(
            {Tr::tr("This does not delete the original. The action stays in the list; use “Resolve…” to delete the "
                    "original."),
             Tr::tr("If the message did not arrive, deleting the original loses it. Check the destination first.")});
    else
        lines.append(Tr::tr("This closes the action. If the message did not arrive, it will be missing from the "
                            "destination. Check the destination first."));
    lines.append(journalOnly);
    return lines;
}

QString whyNotFindOut(Session *session, const LetterKey &letter)
{
    if (!session || session->state() != Session::State::Ready)
        return Tr::tr("Not connected to the broker.");
    if (session->writeLock().isLocked())
        return sentences::whyNot(Reason::ReadOnlyConnection);
    if (const auto reason = session->policy().may(RedriveAction::Replay, nullptr).reason;
        reason == Reason::JournalUnusable)
        return sentences::whyNot(reason);
    return session->redriver().isBusy(letter) ? sentences::whyNot(Reason::Busy) : QString();
}

} // namespace dlo::entrytexts
