// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/common/fidelitysentences.h"

#include <QCoreApplication>
#include <QStringList>

#include <array>

using namespace Qt::StringLiterals;

namespace dlo::sentences {

namespace {
struct FidelityTr
{
    Q_DECLARE_TR_FUNCTIONS(fidelity)
};

//! The same within a sentence.
QString traitInside(Trait trait)
{
    switch (trait) {
    case Trait::TransactionId:
        return FidelityTr::tr("transaction id");
    case Trait::MessageId:
        return FidelityTr::tr("message id");
    case Trait::Payload:
        return FidelityTr::tr("payload");
    case Trait::Headers:
        return FidelityTr::tr("headers");
    case Trait::EnqueuedAt:
        return FidelityTr::tr("time and age");
    case Trait::Position:
        return FidelityTr::tr("place in the order");
    case Trait::Attempts:
        return FidelityTr::tr("count of failures");
    case Trait::TraceId:
        return FidelityTr::tr("trace id");
    case Trait::Producer:
        return FidelityTr::tr("sender");
    case Trait::TraitCount:
        break;
    }
    return {};
}

QString part(Fate fate, const QString &traits)
{
    switch (fate) {
    case Fate::Lost:
        return FidelityTr::tr("Lost: %1.", "what of a message is lost").arg(traits);
    case Fate::Changed:
        return FidelityTr::tr("Changed: %1.", "what of a message is changed").arg(traits);
    case Fate::New:
        return FidelityTr::tr("New: %1.", "what of a message is new").arg(traits);
    case Fate::Unknown:
        return FidelityTr::tr("Not known: %1.", "what of a message may differ").arg(traits);
    case Fate::Kept:
        break;
    }
    return {};
}
} // namespace

QString trait(Trait trait)
{
    switch (trait) {
    case Trait::TransactionId:
        return FidelityTr::tr("Transaction id");
    case Trait::MessageId:
        return FidelityTr::tr("Message id");
    case Trait::Payload:
        return FidelityTr::tr("Payload");
    case Trait::Headers:
        return FidelityTr::tr("Headers");
    case Trait::EnqueuedAt:
        return FidelityTr::tr("Time and age");
    case Trait::Position:
        return FidelityTr::tr("Place in the order");
    case Trait::Attempts:
        return FidelityTr::tr("Count of failures");
    case Trait::TraceId:
        return FidelityTr::tr("Trace id");
    case Trait::Producer:
        return FidelityTr::tr("Sender");
    case Trait::TraitCount:
        break;
    }
    return {};
}

QString fate(Fate fate)
{
    switch (fate) {
    case Fate::Kept:
        return FidelityTr::tr("stays");
    case Fate::New:
        return FidelityTr::tr("new");
    case Fate::Lost:
        return FidelityTr::tr("lost");
    case Fate::Changed:
        return FidelityTr::tr("changed");
    case Fate::Unknown:
        return FidelityTr::tr("not known");
    }
    return {};
}

QString fateReason(FateReason why)
{
    switch (why) {
    case FateReason::NotEstablished:
        return FidelityTr::tr("What this broker does with it is not known.");
    case FateReason::BrokerMakesIt:
        return FidelityTr::tr("The broker makes a new one.");
    case FateReason::FromRow:
        return FidelityTr::tr(
            "The broker makes it of the dead letter's own id. As long as it remembers it, doing the same "
            "again makes no second copy.");
    case FateReason::DeduplicationId:
        return FidelityTr::tr("A FIFO queue gets a new deduplication id: with the old one it might drop the message as "
                              "a duplicate. Standard queues have none.");
    case FateReason::FromContent:
        return FidelityTr::tr(
            "This program makes it of the dead letter and what is sent: the broker would take the original "
            "id for a duplicate.");
    case FateReason::EndOfPartition:
        return FidelityTr::tr("It goes to the end: where an order is kept, later messages stay ahead of it.");
    case FateReason::TimeOfArrival:
        return FidelityTr::tr(
            "It is the time at which the broker gets it. The queue's delay and retention begin anew.");
    case FateReason::CountedAnew:
        return FidelityTr::tr("They are counted from zero again.");
    case FateReason::CountedByPartition:
        return FidelityTr::tr(
            "This broker counts by partition and group, and a dead letter does not set the count back: the "
            "copy may die at its very first failure.");
    case FateReason::NotCarried:
        return FidelityTr::tr("It is not carried over.");
    case FateReason::OwnSender:
        return FidelityTr::tr("The broker names the user of this connection, or nobody.");
    case FateReason::NotTold:
        return FidelityTr::tr("The list does not tell whether there is one. It would not be carried over.");
    case FateReason::BytesKept:
        return FidelityTr::tr("As it is, byte for byte.");
    case FateReason::Edited:
        return FidelityTr::tr("You changed it.");
    case FateReason::BrokerRewrites:
        return FidelityTr::tr(
            "This broker rewrites JSON when it stores it, and values can change: numbers beyond 64 bits or "
            "17 digits are rounded, and of keys that occur twice only the last is kept. Key order, spaces "
            "and the spelling of numbers change too.");
    case FateReason::ReservedNames:
        return FidelityTr::tr("Those whose names only the broker gives are left out.");
    }
    return {};
}

QString fidelityLine(const Fidelity &fidelity)
{
    QStringList parts;
    for (const auto wanted : std::array{Fate::Lost, Fate::Changed, Fate::New, Fate::Unknown}) {
        QStringList traits;
        for (const auto &difference : fidelity) {
            if (difference.fate == wanted)
                traits.append(traitInside(difference.what));
        }
        if (!traits.isEmpty())
            parts.append(part(wanted, traits.join(u", "_s)));
    }
    return parts.join(u' ');
}

} // namespace dlo::sentences
