// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/messages/message/historytexts.h"

#include "views/common/text/sentences.h"
#include "views/common/text/visibletext.h"
#include "views/common/text/entrytexts.h"
#include "views/common/text/trashtexts.h"

#include <QCoreApplication>

using namespace Qt::StringLiterals;

namespace dlo::historytexts {

namespace {

struct Tr
{
    Q_DECLARE_TR_FUNCTIONS(Tr)
};

constexpr qsizetype longestNote = 300;

QString quoted(const QString &text)
{
    return visible(text.simplified().left(longestNote));
}

} // namespace

QString when(EpochMs at, const QString &who)
{
    const auto time = sentences::localTime(at);
    return who.isEmpty() ? time : Tr::tr("%1 · %2", "a time; the name of who did it").arg(time, visible(who));
}

QString action(const JournalEntry &entry)
{
    if (wasTakenAlong(entry))
        return Tr::tr("Deleted along with another dead letter with the same transaction ID.");
    QStringList parts;
    if (isOpen(entry.step)) {
        parts << Tr::tr("Started: %1.", "the name of an action").arg(entrytexts::action(entry));
        auto bare = entry;
        if (entry.action == RedriveAction::Remove)
            bare.note.clear(); // the person's reason, and no code
        parts << entrytexts::known(bare);
    } else if (!entry.computer.isEmpty() && entry.action == RedriveAction::Remove && entry.step == Step::Done) {
        parts << trashtexts::elsewhere(entry.computer) + u'.';
    } else if (entry.action == RedriveAction::Remove || entry.note.isEmpty()) {
        parts << entrytexts::outcome(entry, {});
    } else {
        const auto coded = entrytexts::outcome(entry, entry.note);
        parts << coded;
        if (coded == entrytexts::outcome(entry, {}))
            parts << Tr::tr("Note: “%1”").arg(quoted(entry.note));
    }
    if (entry.action == RedriveAction::Remove && !entry.note.isEmpty())
        parts << Tr::tr("Reason: “%1”").arg(quoted(entry.note));
    const auto id = visible(entry.newTransactionId);
    if (entry.action != RedriveAction::Remove && !id.isEmpty() && (entry.step == Step::Done || isOpen(entry.step))
        && !parts.first().contains(id))
        parts << (entry.letter.group.isEmpty() ? Tr::tr("Redrive ID: %1.") : Tr::tr("Transaction ID: %1.")).arg(id);
    return parts.join(u' ');
}

QString sentence(const HistoryEntry &entry)
{
    auto what = action(entry.entry);
    if (entry.edited)
        what = Tr::tr("%1 The message was edited before sending.").arg(what);
    const auto name = entrytexts::letterName(entry.entry.letter);
    switch (entry.kinship) {
    case Kinship::Own:
        break;
    case Kinship::Before:
        return Tr::tr("Redrive of an earlier dead letter (%1): %2").arg(name, what);
    case Kinship::After:
        return Tr::tr("After failing again (%1): %2").arg(name, what);
    case Kinship::SameContent:
        return Tr::tr("Dead letter with the same content (%1): %2").arg(name, what);
    }
    return what;
}

QString verdict(const JournalEntry &entry, const redrivesummary::Verdicts &verdicts)
{
    const auto found = verdicts.find(redriveOf(entry));
    if (found == verdicts.end() || (entry.step != Step::Done && !isKnownSent(entry)))
        return {};
    const QString text = visible(found->second.text());
    if (entry.run == 0) // a failure has its own line
        return entry.diedAgainAt ? QString() : QString(text + u'.');
    const bool isAboutOthers = found->second.failedAgain > 0 && !entry.diedAgainAt;
    return (isAboutOthers ? Tr::tr("Run %1: %2. This message is not among them.") : Tr::tr("Run %1: %2."))
        .arg(QString::number(entry.run), text);
}

QString diedAgain(const JournalEntry &entry)
{
    const auto name = entrytexts::letterName(entry.diedAs);
    return entry.diedBy == MatchedBy::Content
        ? Tr::tr("Probably failed again (the only dead letter with the same content): %1").arg(name)
        : Tr::tr("Failed again: %1").arg(name);
}

QString statedRedrive(const StatedRedrive &redrive)
{
    QStringList parts;
    if (redrive.isByBroker)
        parts << Tr::tr("Replayed by the broker, according to the message.");
    else if (redrive.from.isEmpty())
        parts << Tr::tr("Redriven, according to the message.");
    else
        parts << Tr::tr("Redriven from %1, according to the message.").arg(visible(redrive.from));
    if (redrive.count > 1)
        parts << Tr::tr("It was redriven %Ln time(s) in all.", nullptr, redrive.count);
    if (!redrive.id.isEmpty())
        parts << Tr::tr("Redrive ID: %1.").arg(visible(redrive.id));
    return parts.join(u' ');
}

} // namespace dlo::historytexts
