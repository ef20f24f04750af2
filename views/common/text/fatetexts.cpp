// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/common/text/fatetexts.h"

#include "journal/entries/entryfate.h"
#include "redrive/foreignredrives.h"
#include "views/common/text/visibletext.h"

#include <QCoreApplication>

namespace dlo::fatetexts {

namespace {

struct Tr
{
    Q_DECLARE_TR_FUNCTIONS(Tr)
};

QString reasonSentence(const QString &reason)
{
    constexpr qsizetype maxLength = 300;
    return reason.isEmpty() ? QString() : Tr::tr("Reason: “%1”.").arg(visible(reason.simplified().left(maxLength)));
}

QString outcomeSentence(const EntryFate &action)
{
    const QString destination = visible(action.destination);
    const LetterFate fate = *action.fate;
    if (action.isOutcomeUnknown && fate != LetterFate::Rescued)
        return destination.isEmpty()
            ? Tr::tr("A delete was started, but its outcome is unknown.")
            : Tr::tr("A redrive to %1 was started, but its outcome is unknown.").arg(destination);
    if (fate == LetterFate::Redriven)
        return Tr::tr("It was redriven to %1.").arg(destination);
    if (fate == LetterFate::Copied)
        return Tr::tr("A copy was sent to %1.").arg(destination);
    return fate == LetterFate::Deleted ? Tr::tr("It was deleted.") : QString(note(fate) + u'.');
}

} // namespace

QString note(LetterFate fate)
{
    switch (fate) {
    case LetterFate::Copied:
        return Tr::tr("A copy was sent");
    case LetterFate::Duplicate:
        return Tr::tr("The destination already had its copy");
    case LetterFate::RedrivenByOther:
        return Tr::tr("Redriven by someone else");
    case LetterFate::DeletedAlong:
        return Tr::tr("Deleted as a side effect");
    case LetterFate::Rescued:
        return Tr::tr("Saved because the broker may have dropped it");
    case LetterFate::Restored:
        return Tr::tr("Restored to the DLQ");
    case LetterFate::Reopened:
        return Tr::tr("Discarded, then reopened");
    case LetterFate::Gone:
        return Tr::tr("Had already left the DLQ");
    case LetterFate::Redriven:
    case LetterFate::Deleted:
        break;
    }
    return {};
}

QString recorded(const QString &time, const QString &who)
{
    return who.isEmpty() ? Tr::tr("Time: %1.").arg(time) : Tr::tr("By %1 at %2.").arg(visible(who), time);
}

QString ofMissing(const MissingMessage &missing, TimeFormat format)
{
    QStringList sentences;
    if (const auto &action = missing.action) {
        sentences << outcomeSentence(*action) << recorded(format(action->at), action->who)
                  << reasonSentence(action->reason);
        if (action->run != 0)
            sentences << Tr::tr("See run %1.").arg(action->run);
        if (action->failedAgainAs)
            sentences << Tr::tr("Its copy failed again and went to the dead letters of %1.")
                             .arg(visible(action->failedAgainAs->queue));
        if (!action->computer.isEmpty() && action->fate == LetterFate::Deleted)
            sentences << Tr::tr("It is in the trash on %1.", "a computer").arg(visible(action->computer));
        else if (action->isInTrash)
            sentences << Tr::tr("It is in the trash.");
    } else if (const auto &entry = missing.queueAction) {
        sentences << (entry->action == RedriveAction::Purge
                          ? Tr::tr("A purge of the queue may have deleted it.")
                          : Tr::tr("A server-side redrive of the queue may have moved it."))
                  << recorded(format(entry->at), entry->who) << reasonSentence(entry->reason);
    } else {
        sentences << Tr::tr(
            "Your journal has no redrive or delete of it. Someone else may have handled it, or it may have expired.");
    }
    sentences.removeAll(QString());
    return sentences.join(u' ');
}

QString ofMark(const Handling &handling)
{
    const QString state = handling.state == HandledState::Redriven ? Tr::tr("The message was redriven.")
                                                                   : Tr::tr("The message was discarded.");
    return QString(state + u' ' + reasonSentence(handling.reason)).trimmed();
}

QString ofForeignRedrive(const ForeignRedrive &redrive)
{
    return Tr::tr("Redriven by someone else: its copy is in %1.").arg(visible(redrive.destination));
}

} // namespace dlo::fatetexts
