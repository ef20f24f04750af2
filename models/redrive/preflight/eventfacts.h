// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/sourcehistory.h"
#include "payload/fields/fieldreader.h"
#include "redrive/originalplaces.h"
#include "redrive/redriveplan.h"

// What the checks compare of a message. Its subject is the value of its identifying field. All of it is for a worker.
namespace dlo {

//! Messages of a plan with their payloads, which are read when needed if the plan is too large to hold them.
struct LoadedLetters
{
    PlannedLetters letters = {};
    RedrivePlan::LetterFor whole = {}; //!< RedrivePlan::whole

    [[nodiscard]] size_t size() const { return letters.size(); }
    [[nodiscard]] DeadLetter operator[](size_t at) const;
    [[nodiscard]] LetterEntry entry(size_t at) const;
};

//! Where a message was in its queue, as far as that is known.
struct EventPlace
{
    size_t partition = 0; //!< a hash; 0: unknown
    std::optional<qint64> offset = std::nullopt;
    std::optional<qint64> rank = std::nullopt; //!< SourceEvent::rank
    std::optional<EpochMs> producedAt = std::nullopt;
    std::optional<EpochMs> failedAt = std::nullopt;
    qint64 firstRedrive = 0; //!< its JournalEntry::id, which orders equal failure times; 0: none

    [[nodiscard]] bool isAfter(const EventPlace &other) const;
    [[nodiscard]] bool isSame(const EventPlace &other) const;
};

//! Small enough to keep for every message of a plan. The values are hashes, and 0 if the message has none.
struct EventFacts
{
    EventPlace place = {};
    size_t transaction = 0;
    size_t key = 0; //!< of a record
    size_t payload = 0;
    size_t subscriber = 0; //!< tells apart the dead letters that one event has caused in different consumers
    size_t subject = 0; //!< from identify()
    size_t eventId = 0; //!< likewise
    bool isNamedByKey = false; //!< likewise: keyNames() the subject
    bool isCopy = false;
    bool hasFailed = false;

    //! \a places restores the position in \a queue of a copy that has failed again.
    [[nodiscard]] static EventFacts of(const DeadLetter &failed, const QString &queue, const OriginalPlaces &places);
    [[nodiscard]] static EventFacts of(const SourceEvent &event);
    //! Decodes the message. \a field may be empty.
    void identify(const LetterEntry &message, const FieldPath &field, const MessageDecoder &decoder);
};

[[nodiscard]] QByteArray recordKeyOf(const DeadLetter &message);

//! \a key, or the name of a partition, stands for \a subject alone, as "order-17" does for 17, and not for a shard.
[[nodiscard]] bool keyNames(QByteArrayView key, QByteArrayView subject);

//! Guessed from the first \a messages, which share a queue. Empty if they have none.
[[nodiscard]] FieldPath identifyingField(const LoadedLetters &messages, bool haveKeys, const MessageDecoder &decoder);

} // namespace dlo
