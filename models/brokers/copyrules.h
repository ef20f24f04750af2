// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"

#include <array>
#include <cstdint>

namespace dlo {

//! What of a message may be another in the copy that is put back in its place.
enum class Trait : std::uint8_t
{
    TransactionId,
    MessageId,
    Payload,
    Headers,
    EnqueuedAt, //!< the time the broker stored it, and with that its age
    Position, //!< its place in the order of the partition
    Attempts, //!< how often its delivery has failed, as the broker counts
    TraceId,
    Producer, //!< whom the broker names as its sender
    Exchange, //!< this and the next two are known only from ActionPreview::differences()
    RoutingKey,
    Partition,
    TraitCount
};

//! What becomes of a trait in the copy.
enum class Fate : std::uint8_t
{
    Kept,
    New, //!< the broker, or this program, gives it another
    Lost,
    Changed, //!< the same, made into something else
    Unknown, //!< not known beforehand
};

//! Why. A view has a sentence for each.
enum class FateReason : std::uint8_t
{
    NotEstablished, //!< what this broker does with it is not known
    BrokerMakesIt, //!< a new one each time
    FromRow, //!< the broker derives it from the dead letter: the same each time
    FromContent, //!< this program derives it from dead letter and content: the original would count as a duplicate
    DeduplicationId, //!< the same, where the id has that name and only FIFO queues have one
    EndOfPartition,
    TimeOfArrival,
    CountedAnew,
    CountedByPartition, //!< for partition and group together, and a dead letter does not set it back
    NotCarried, //!< this way carries none
    OwnSender, //!< the user of this connection, or nobody
    NotTold, //!< whether the letter has one is not told here
    BytesKept,
    Edited, //!< by a person
    BrokerRewrites, //!< the broker writes the JSON anew when it stores it
    BrokerReprints, //!< the broker parses and prints the stored JSON whenever it returns it, which can round numbers
    BrokerReformats, //!< the dead letter has the values of the message, but not its key order and spacing
    Unwrapped, //!< the original message is sent without the failure record around it
    FailureHeaders, //!< those that describe the failure are left out
    ReservedNames, //!< some have names that the broker itself gives
    RedriveId, //!< this program's own, in a header
    RedriveHeaders, //!< this program adds its own, and moves those that the broker would act on
    OtherRoute, //!< the original exchange and routing key are not used
    OriginUnknown,
    OtherPartition,
    RetryCountReset,
    RetryCountKept,
};

//! What becomes of a message when it is put back, one fate for each trait. As data, so that nobody asks a broker for
//! its name.
struct CopyRules
{
    struct Rule
    {
        Fate fate = Fate::Unknown;
        FateReason why = FateReason::NotEstablished;
        bool operator==(const Rule &) const = default;
    };
    std::array<Rule, std::size_t(Trait::TraitCount)> rules = {};
    bool isFindable = false; //!< Broker::copyFinder() can resolve an unknown outcome
    bool keepsOrder = false; //!< overlapping calls of Broker::push() are stored in their order
    int perRequest = 1; //!< how many overlapping calls of Broker::push() can share a request or a connection
    //! The type that headers of another broker's types get. Empty: they are refused.
    QString foreignHeaderType = {};
    //! Added to each copy that has no row of this name. It makes the copy keep its time, and the journal records it.
    std::optional<Header> keepTimeRow = std::nullopt;

    [[nodiscard]] Rule of(Trait trait) const { return rules[std::size_t(trait)]; }
    void set(Trait trait, Fate fate, FateReason why) { rules[std::size_t(trait)] = {fate, why}; }
    //! The usual rules for a newly published message.
    void setForNewMessage()
    {
        set(Trait::MessageId, Fate::New, FateReason::BrokerMakesIt);
        set(Trait::Payload, Fate::Kept, FateReason::BytesKept);
        set(Trait::Headers, Fate::Kept, FateReason::BytesKept);
        set(Trait::EnqueuedAt, Fate::New, FateReason::TimeOfArrival);
        set(Trait::Position, Fate::New, FateReason::EndOfPartition);
        set(Trait::Attempts, Fate::New, FateReason::CountedAnew);
    }
};

} // namespace dlo
