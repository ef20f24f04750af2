// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/common/text/fidelitysentences.h"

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

//! As the name of a row, and within a sentence.
std::pair<QString, QString> traitNames(Trait trait)
{
    switch (trait) {
    case Trait::TransactionId:
        return {FidelityTr::tr("Transaction ID"), FidelityTr::tr("transaction ID")};
    case Trait::MessageId:
        return {FidelityTr::tr("Message ID"), FidelityTr::tr("message ID")};
    case Trait::Payload:
        return {FidelityTr::tr("Payload"), FidelityTr::tr("payload")};
    case Trait::Headers:
        return {FidelityTr::tr("Headers"), FidelityTr::tr("headers")};
    case Trait::EnqueuedAt:
        return {FidelityTr::tr("Timestamp"), FidelityTr::tr("timestamp")};
    case Trait::Position:
        return {FidelityTr::tr("Position"), FidelityTr::tr("position")};
    case Trait::Attempts:
        return {FidelityTr::tr("Retry count"), FidelityTr::tr("retry count")};
    case Trait::TraceId:
        return {FidelityTr::tr("Trace ID"), FidelityTr::tr("trace ID")};
    case Trait::Producer:
        return {FidelityTr::tr("Producer"), FidelityTr::tr("producer")};
    case Trait::Exchange:
        return {FidelityTr::tr("Exchange"), FidelityTr::tr("exchange")};
    case Trait::RoutingKey:
        return {FidelityTr::tr("Routing key"), FidelityTr::tr("routing key")};
    case Trait::Partition:
        return {FidelityTr::tr("Partition"), FidelityTr::tr("partition")};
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
        return FidelityTr::tr("Unknown: %1.", "what of a message may differ").arg(traits);
    case Fate::Kept:
        break;
    }
    return {};
}
} // namespace

QString trait(Trait trait)
{
    return traitNames(trait).first;
}

QString fate(Fate fate)
{
    switch (fate) {
    case Fate::Kept:
        return FidelityTr::tr("unchanged");
    case Fate::New:
        return FidelityTr::tr("new");
    case Fate::Lost:
        return FidelityTr::tr("lost");
    case Fate::Changed:
        return FidelityTr::tr("changed");
    case Fate::Unknown:
        return FidelityTr::tr("unknown");
    }
    return {};
}

QString fateReason(FateReason why)
{
    switch (why) {
    case FateReason::NotEstablished:
        return FidelityTr::tr("This broker's behaviour is unknown.");
    case FateReason::BrokerMakesIt:
        return FidelityTr::tr("Assigned by the broker.");
    case FateReason::FromRow:
        return FidelityTr::tr("Derived by the broker from the dead letter's ID. Repeating the action creates no "
                              "duplicate while the broker remembers it.");
    case FateReason::DeduplicationId:
        return FidelityTr::tr("FIFO queues get a new deduplication ID, because the old one might cause the message to "
                              "be dropped as a duplicate. Standard queues have none.");
    case FateReason::FromContent:
        return FidelityTr::tr("Derived from the dead letter and the content sent. The broker would treat the original "
                              "ID as a duplicate.");
    case FateReason::EndOfPartition:
        return FidelityTr::tr("Appended at the end. In an ordered queue, newer messages stay ahead of it.");
    case FateReason::TimeOfArrival:
        return FidelityTr::tr("Set when the broker receives the message. Any delay or retention period restarts.");
    case FateReason::CountedAnew:
        return FidelityTr::tr("Reset to zero.");
    case FateReason::CountedByPartition:
        return FidelityTr::tr("This broker counts retries per partition and consumer group, and dead-lettering does "
                              "not reset the count. The copy may return to the DLQ on its first failure.");
    case FateReason::NotCarried:
        return FidelityTr::tr("Not copied.");
    case FateReason::OwnSender:
        return FidelityTr::tr("The broker sets it to this connection's user or leaves it empty.");
    case FateReason::NotTold:
        return FidelityTr::tr("Not reported. If there is one, it is not copied.");
    case FateReason::BytesKept:
        return FidelityTr::tr("Identical, byte for byte.");
    case FateReason::Edited:
        return FidelityTr::tr("Edited.");
    case FateReason::BrokerRewrites:
        return FidelityTr::tr("This broker rewrites JSON when storing it, which can change values: numbers beyond 64 "
                              "bits or 17 digits are rounded, and only the last of duplicate keys is kept. Key order, "
                              "whitespace and number formatting also change.");
    case FateReason::BrokerReprints:
        return FidelityTr::tr("This broker lists a reprint of the JSON. A payload with decimals is sent as it was "
                              "stored, if that can be read. In others, key order and whitespace may change.");
    case FateReason::BrokerReformats:
        return FidelityTr::tr("Numbers keep their exact values. Key order and whitespace may change, and only the last "
                              "of duplicate keys is kept.");
    case FateReason::Unwrapped:
        return FidelityTr::tr("The original message is sent without the failure record around it.");
    case FateReason::FailureHeaders:
        return FidelityTr::tr("Error and retry headers are omitted.");
    case FateReason::ReservedNames:
        return FidelityTr::tr("Headers with names reserved by the broker are omitted.");
    case FateReason::OtherRoute:
        return FidelityTr::tr("The copy takes another route, and records the original one in its headers.");
    case FateReason::OriginUnknown:
        return FidelityTr::tr("The dead letter does not record the original.");
    case FateReason::OtherPartition:
        return FidelityTr::tr("Chosen by you or by the message key.");
    case FateReason::RetryCountReset:
        return FidelityTr::tr("The retry count in the payload is reset.");
    case FateReason::RetryCountKept:
        return FidelityTr::tr("The framework's own count stays in the message.");
    case FateReason::RedriveId:
        return FidelityTr::tr("A redrive ID is sent in a header, to recognise the message if it fails again.");
    case FateReason::RedriveHeaders:
        return FidelityTr::tr(
            "Redrive headers are added, and those that describe the failure are removed. Any that would "
            "route the copy to other queues are renamed.");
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
                traits.append(difference.why == FateReason::DeduplicationId ? FidelityTr::tr("deduplication ID (FIFO)")
                                                                            : traitNames(difference.what).second);
        }
        if (!traits.isEmpty())
            parts.append(part(wanted, traits.join(u", "_s)));
    }
    return parts.join(u' ');
}

} // namespace dlo::sentences
