// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/common/text/drafttexts.h"

#include "brokers/headerrules.h"
#include "redrive/plan/plandraft.h"
#include "redrive/preparedmessage.h"
#include "session/brokerkey.h"
#include "views/common/text/headersentences.h"
#include "views/common/text/plantexts.h"
#include "views/common/text/restoretexts.h"
#include "views/common/text/runtexts.h"
#include "views/common/text/sentences.h"
#include "views/common/text/visibletext.h"

#include <QCoreApplication>

namespace dlo::drafttexts {

namespace {

struct Tr
{
    Q_DECLARE_TR_FUNCTIONS(Tr)
};

Settlement settlementOf(const PlanDraft &draft)
{
    return draft.can().settlementOf(draft.selected().letters.anyKey());
}

bool marksHandled(const PlanDraft &draft)
{
    return settlementOf(draft) == Settlement::MarkHandled;
}

} // namespace

QString title(const PlanDraft &draft, qsizetype messages)
{
    if (draft.choices().copy.restores)
        return restoretexts::title(messages);
    if (!draft.message())
        return runtexts::title(draft.action(), messages, settlementOf(draft));
    if (draft.action() == RedriveAction::Remove)
        return marksHandled(draft) ? Tr::tr("Discard message") : Tr::tr("Delete message");
    return draft.pushes() ? Tr::tr("Republish message") : Tr::tr("Replay message");
}

QString confirm(const PlanDraft &draft, qsizetype messages)
{
    if (draft.choices().copy.restores)
        return restoretexts::confirm(messages);
    if (!draft.message())
        return runtexts::confirm(draft.action(), messages, draft.can().settlement);
    const bool keeps = draft.keepsOriginals();
    if (draft.action() == RedriveAction::Remove)
        return marksHandled(draft) ? Tr::tr("&Discard") : Tr::tr("&Delete");
    if (draft.action() == RedriveAction::Replay)
        return draft.request().to ? Tr::tr("&Replay to this destination") : Tr::tr("&Replay");
    if (marksHandled(draft))
        return keeps ? Tr::tr("&Republish and leave open") : Tr::tr("&Republish and mark as redriven");
    return keeps ? Tr::tr("&Republish and keep original") : Tr::tr("&Republish and delete original");
}

QString keepOriginals(const PlanDraft &draft)
{
    if (draft.message())
        return marksHandled(draft) ? Tr::tr("Leave the &original open") : Tr::tr("Keep the &original in the DLQ");
    return marksHandled(draft) ? Tr::tr("Leave &originals open") : Tr::tr("Keep &originals");
}

QString liveMessages()
{
    return Tr::tr("Deleting a dead letter here also deletes its message for every consumer group, even if unread.");
}

QString size(const PlanDraft &draft, const PreparedMessage *prepared)
{
    const PlanDraft::Message *message = draft.message();
    if (!message)
        return draft.scope() ? sentences::size(draft.scope()->totals.bytes) : QString();
    if (draft.pushes())
        return sentences::size(prepared ? prepared->item.payload.size() : message->payload.size());
    return message->shown.payload.isPresent() ? sentences::size(message->shown.payload.size()) : QString();
}

QString deleteNotice(const PlanDraft &draft, const QString &name)
{
    const Address &address = draft.message()->shown.address;
    if (marksHandled(draft)) {
        const auto marked = draft.can().readsRanges
            ? Tr::tr("Marks message %1 in %2 as discarded without redriving it. It stays on the broker until "
                     "retention removes it, and can be reopened.")
            : Tr::tr("Marks message %1 in %2 as discarded without redriving it. It stays on the broker until "
                     "retention removes it.");
        return marked.arg(visible(name), visible(address.queue));
    }
    const QString subject = address.group.isEmpty()
        ? Tr::tr("message %1").arg(visible(name))
        : Tr::tr("message %1, consumer group %2").arg(visible(name), sentences::groupName(address.group));
    return Tr::tr("Deletes the dead letter (%1) from %2 without redriving it. The trash keeps a record of it.")
        .arg(subject, sentences::destination({address.queue, address.partition.value_or(QString())}));
}

QString wayBack(const PlanDraft &draft)
{
    const SavedPlan &plan = draft.selected();
    return restoretexts::wayBack(restoreMethodOf(plan.head.broker, plan.letters.anyKey()), settlementOf(draft),
                                 draft.can());
}

QString hiddenCharacters(const Destination &to)
{
    constexpr qsizetype shown = 300;
    QStringList lines;
    for (const QString &name : {to.queue, to.partition}) {
        if (hasHidden(name))
            lines.append(Tr::tr("This name contains invisible characters: %1").arg(visible(name).left(shown)));
    }
    return lines.join(u'\n');
}

QString problem(const PlanDraft &draft)
{
    using enum PlanDraft::Problem;
    const auto found = draft.problem();
    if (!found)
        return {};
    switch (*found) {
    case TooManyMessages:
        return Tr::tr("A run is limited to %1 messages. Select fewer and process the rest afterwards.")
            .arg(plantexts::number(planfile::mostLetters));
    case NoReason:
        return Tr::tr("Enter a reason.");
    case NoQueue:
        return Tr::tr("Enter a queue.");
    case NoPartition:
        return Tr::tr("Enter a partition.");
    case NoFifoGroup:
        return Tr::tr("This is a FIFO queue. Enter a FIFO group.");
    case PartitionIsNoNumber:
        return Tr::tr("Enter a partition number, or leave the field empty.");
    case QueueHasOuterSpace:
        return Tr::tr("The queue name starts or ends with a space. Remove it.");
    case PartitionHasOuterSpace:
        return Tr::tr("The partition name starts or ends with a space. Remove it.");
    case IsEnvelope:
        return Tr::tr("The payload looks like an encrypted envelope. Consumers can use it only with the same key, and "
                      "an encrypted queue would encrypt it again. To send it anyway, select the checkbox above.");
    case InvalidHeaders:
        break;
    }
    const auto sent = draft.sentHeaders();
    return sentences::headerProblem(
        headerrules::problems(draft.can().headers, sent, draft.message()->shown.headers).front(), sent);
}

} // namespace dlo::drafttexts
