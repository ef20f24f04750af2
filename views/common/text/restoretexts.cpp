// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/common/text/restoretexts.h"

#include "session/brokerkey.h"
#include "triage/history/trashselection.h"
#include "views/common/text/visibletext.h"

#include <QCoreApplication>

namespace dlo::restoretexts {

namespace {

struct Tr
{
    Q_DECLARE_TR_FUNCTIONS(Tr)
};

QString reasonText(TrashSelection::LeftOut reason, int count)
{
    using enum TrashSelection::LeftOut;
    switch (reason) {
    case NotRemoved:
        return Tr::tr("%Ln not deleted", nullptr, count);
    case Replayed:
        return Tr::tr("%Ln already replayed", nullptr, count);
    case Unresolved:
        return Tr::tr("%Ln with an unknown outcome, which you must resolve first", nullptr, count);
    case CannotReturn:
        return Tr::tr("%Ln that the broker cannot take back", nullptr, count);
    case AlreadyBack:
        return Tr::tr("%Ln already restored or redriven", nullptr, count);
    case NoPayload:
        return Tr::tr("%Ln whose payload is not in the trash", nullptr, count);
    case OtherBroker:
        break;
    }
    return Tr::tr("%Ln from another broker", nullptr, count);
}

QString leftOut(const TrashSelection &selection)
{
    QStringList parts;
    for (const auto &[reason, count] : selection.leftOut.asKeyValueRange())
        parts += reasonText(reason, int(count));
    return parts.isEmpty() ? QString() : Tr::tr("Left out: %1.").arg(parts.join(u"; "));
}

QString effect(const TrashSelection &selection)
{
    const bool isMarked = settlementOf(selection.first.broker, selection.first.letter) == Settlement::MarkHandled;
    if (selection.purpose == TrashSelection::Purpose::Restore)
        return isMarked ? Tr::tr("The records become open again. Nothing is sent.")
                        : Tr::tr("The messages return to the end of their DLQ. Nothing is sent to their source queue.");
    return isMarked ? Tr::tr("The messages go to their consumers, and the originals stay handled.")
                    : Tr::tr("The messages go to their consumers, not back to the DLQ.");
}

} // namespace

QString title(qsizetype messages)
{
    return Tr::tr("Restore %Ln message(s) to the DLQ", nullptr, int(messages));
}

QString confirm(qsizetype messages)
{
    return Tr::tr("&Restore %Ln message(s)", nullptr, int(messages));
}

QString undoButton(bool canRestore)
{
    return canRestore ? Tr::tr("Undo…") : Tr::tr("Redrive from the trash…");
}

QString wayBack(RestoreMethod method, Settlement settlement, const Capabilities &can)
{
    if (method == RestoreMethod::Reopen)
        return Tr::tr("You can undo this until retention removes the records.");
    if (!can.can(Ability::Push))
        return Tr::tr("This connection cannot send messages, so it cannot bring them back from the trash.");
    if (method == RestoreMethod::Publish)
        return Tr::tr("Messages that the trash keeps can be restored to the DLQ.");
    return settlement == Settlement::MarkHandled
        ? Tr::tr("These messages cannot be reopened. You can only redrive what the trash keeps.")
        : Tr::tr("This broker cannot take a dead letter back. You can only redrive what the trash keeps.");
}

QString notice(const TrashSelection &selection)
{
    return QString(effect(selection) + u' ' + leftOut(selection)).trimmed();
}

sentences::Message nothingToDo(const TrashSelection &selection)
{
    if (selection.isTooLarge)
        return {Tr::tr("These messages take more than %1.").arg(sentences::size(TrashSelection::mostBytes)),
                Tr::tr("Select fewer at a time.")};
    return {selection.purpose == TrashSelection::Purpose::Restore ? Tr::tr("There is nothing to restore.")
                                                                  : Tr::tr("There is nothing to redrive."),
            leftOut(selection)};
}

sentences::Message noConnection(const QString &name)
{
    return {Tr::tr("No connection leads to the broker that “%1” reached at the time.").arg(visible(name)),
            Tr::tr("Connect to that broker and try again.")};
}

} // namespace dlo::restoretexts
