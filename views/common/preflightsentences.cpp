// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/common/preflightsentences.h"

#include "views/common/headersentences.h"
#include "views/common/sentences.h"
#include "views/common/sentencescontext.h"
#include "views/common/visibletext.h"
#include "views/common/changesentences.h"
#include "plan/savedplan.h"

#include <QLocale>

using namespace Qt::StringLiterals;

namespace dlo::sentences {

namespace {
QString plainText(const PreflightReport &report)
{
    if (!report.destinationEncrypts)
        return Tr::tr("The payload was encrypted at rest and travels in plain text; "
                      "the destination queue decides whether it is encrypted at rest, which is not known here.");
    return *report.destinationEncrypts
        ? Tr::tr("The payload was encrypted at rest and travels in plain text; the destination queue is set to encrypt "
                 "it at rest again, which it does only while the broker has a key.")
        : Tr::tr("The payload was encrypted at rest and travels in plain text; "
                 "the destination queue does not encrypt, so it is stored in plain text.");
}

QString quotedNames(const QStringList &names)
{
    constexpr qsizetype most = 10;
    QStringList shown;
    for (const QString &name : names.first(std::min(most, names.size())))
        shown.append(Tr::tr("“%1”").arg(visible(name)));
    return shown.join(u", "_s) + (names.size() > most ? u", …"_s : QString());
}

QString withCount(const QString &name, qsizetype count)
{
    return u"%1 (%2)"_s.arg(name, QLocale().toString(count));
}
} // namespace

QString groupCounts(const QMap<QString, qsizetype> &counts)
{
    QStringList parts;
    for (const auto &[group, count] : counts.asKeyValueRange())
        parts.append(withCount(groupName(group), count));
    return parts.join(u", "_s);
}

QString destinations(const PreflightReport &report)
{
    QStringList parts;
    for (const auto &[to, count] : report.destinations.asKeyValueRange())
        parts.append(withCount(destination({to.first, to.second}), count));
    return parts.isEmpty() ? QString() : Tr::tr("Destination: %1").arg(parts.join(u", "_s));
}

QString sideEffects(const RedriveCounts &counts, const QMap<QString, qsizetype> &alsoRemoved)
{
    QStringList parts;
    // Of a run that was resumed only the number is known.
    const bool byGroup = std::reduce(alsoRemoved.cbegin(), alsoRemoved.cend()) == counts.alsoRemoved;
    if (counts.alsoRemoved > 0)
        parts.append(Tr::tr("Dead letters outside the selection that were also removed, and are in the trash: %1.")
                         .arg(byGroup ? groupCounts(alsoRemoved) : QLocale().toString(counts.alsoRemoved)));
    if (counts.possibleDuplicates > 0)
        parts.append(Tr::tr("Messages that may have arrived twice, because somebody else redrove them too: %1.")
                         .arg(QLocale().toString(counts.possibleDuplicates)));
    return parts.join(u' ');
}

QString effect(Effect effect, const PreflightReport &report)
{
    const auto number = [](qsizetype count) { return QLocale().toString(count); };
    switch (effect) {
    case Effect::LiveQueue:
        return Tr::tr("No queue is known to send its dead letters here: these may be live messages.");
    case Effect::Irreversible:
        return Tr::tr("This cannot be undone. Payloads that the trash will not have, because they are or may be "
                      "encrypted, or the "
                      "broker did not provide them: %1.")
            .arg(number(report.irreversible));
    case Effect::OtherGroupsRowsGo:
        return Tr::tr(
                   "Also removes dead letters that are not selected: %1. The broker deletes by transaction id, for all "
                   "consumer groups. They go to the trash.")
            .arg(groupCounts(report.alsoRemoved));
    case Effect::OtherMessagesGo:
        return Tr::tr("Different messages among them, which only share the transaction id and are not sent: %1.")
            .arg(number(report.otherMessages));
    case Effect::CreatesQueue:
        return Tr::tr("The broker has no queue %1. Sending creates it, and no consumer may be reading it.")
            .arg(quotedNames(report.newQueues));
    case Effect::DropsFields:
        return Tr::tr("The broker's rows have fields that this version does not know and a republish cannot carry: %1. "
                      "Messages affected: %2. A replay keeps them.")
            .arg(quotedNames(report.unknownFields), number(report.withUnknownFields));
    case Effect::Unordered:
        return Tr::tr("Order is not kept: within a partition an older message may arrive after a newer one.");
    case Effect::SideEffectsUnchecked:
        return Tr::tr("Not checked: the queue has unreadable rows. Any of them may be removed too, and would not be in "
                      "the trash.");
    case Effect::DestinationUnchecked:
        return Tr::tr("Not checked: whether the destination exists. If it does not, sending creates it.");
    case Effect::AccountUnchecked:
        return Tr::tr("Not checked: the plan does not say which account it was made for.");
    case Effect::PresenceUnchecked:
        return Tr::tr("Not checked: whether the dead letters are still in the queue.");
    case Effect::AllGroupsSeeCopy:
        return Tr::tr("Every consumer group of the destination receives the copy, also those that had succeeded.");
    case Effect::LiveMessageGoes:
        return Tr::tr(
            "Removing deletes the stored message itself: consumer groups that have not read it yet will never get it.");
    case Effect::ReceivesOthers:
        return Tr::tr("To be removed, a dead letter is received. That hides others of its queue for a while and counts "
                      "as a delivery of each.");
    case Effect::NotAtomic:
        return Tr::tr(
            "These are two steps, send and then remove: if the second fails, both exist until you finish it.");
    case Effect::MayDuplicateOnRetry:
        return Tr::tr("If the answer gets lost, repeating it may make a second copy.");
    case Effect::TravelsInPlainText:
        return plainText(report);
    case Effect::MovesEnvelope:
        return Tr::tr("The broker has not decrypted the payload: it moves the envelope as it is. If its key is not the "
                      "one it was encrypted with, consumers get the envelope, and a queue that encrypts wraps it once "
                      "more.");
    case Effect::DestinationChanged:
        return Tr::tr("It goes to another place than the one it came from.");
    }
    return {};
}

QString ofRefusal(const LetterRefusal &refusal)
{
    switch (refusal.code) {
    case VerdictCode::PartitionStopped:
        return Tr::tr("Left alone: one before it in its partition was not done.");
    case VerdictCode::NoPayload:
        return Tr::tr("The broker did not provide its payload.");
    case VerdictCode::BodyNotKept:
        return Tr::tr("The broker did not keep its body, and will not replay it.");
    case VerdictCode::PlanOutdated:
        return Tr::tr("The plan lacks its headers, or holds a body that the broker did not keep. Make a new plan.");
    case VerdictCode::NotDecryptable:
        return Tr::tr("Its payload is encrypted, and neither the broker nor one of your keys can decrypt it.");
    case VerdictCode::DoesNotApply:
        if (const auto cause = changeRefusalOf(refusal))
            return changesentences::ofRefusal(*cause);
        return Tr::tr("The change does not apply to its payload.");
    case VerdictCode::PayloadLeftOut:
        return Tr::tr("Its decrypted payload was left out of the file.");
    case VerdictCode::OtherAccount:
        return Tr::tr("It belongs to another account than the one this connection is signed in to.");
    case VerdictCode::InvalidDestination:
        return Tr::tr("The destination's name begins or ends with a blank, or has a control character.");
    case VerdictCode::SideEffects:
        return Tr::tr("Skipped: removing it would also remove dead letters that are not selected.");
    case VerdictCode::SideEffectsUnknown:
        return Tr::tr("Its queue has unreadable rows, so it is not known what else its removal would delete.");
    case VerdictCode::SharedId:
        return Tr::tr("A different message has the same transaction id, and the broker would delete both. Select both, "
                      "and republish or delete them.");
    default:
        return {};
    }
}

QString ofRefusal(const LetterRefusal &refusal, const PreflightReport &report)
{
    if (QString known = ofRefusal(refusal); !known.isEmpty())
        return known;
    switch (refusal.code) {
    case VerdictCode::BrokerRule:
        return headerrules::isProblem(refusal.detail) ? headerProblem(refusal.detail)
                                                      : sentences::refusal({refusal.detail, 0});
    case VerdictCode::Busy:
        return whyNot(Reason::Busy);
    case VerdictCode::Unresolved:
        return whyNot(Reason::UnknownOutcome);
    case VerdictCode::NotAddressable:
        return whyNot(Reason::CannotBeAddressed);
    case VerdictCode::ReceivingMovesLetters:
        return whyNot(Reason::ReceivingMovesLetters);
    case VerdictCode::NotPermitted:
        return Tr::tr("This broker or this credential does not allow it.");
    case VerdictCode::NoDestination:
    case VerdictCode::NoSource:
        return Tr::tr("The broker does not tell which queue it came from. Name a destination.");
    case VerdictCode::SentBefore:
        return Tr::tr("The journal says that it was sent before.");
    default:
        return report.errors.contains(refusal) ? ofError(report.errors.value(refusal)).what : codeName(refusal);
    }
}

} // namespace dlo::sentences
