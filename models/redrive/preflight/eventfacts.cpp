// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/preflight/eventfacts.h"

#include "brokers/headerrules.h"
#include "messages/names/messagenamer.h"
#include "messages/names/nameguess.h"
#include "messages/names/namevalue.h"
#include "redrive/verification/eventid.h"
#include "redrive/sourceorder.h"

#include <algorithm>

namespace dlo {

namespace {

template <typename Text>
size_t hashUnlessEmpty(const Text &text)
{
    return text.isEmpty() ? 0 : qHash(text, 1);
}

std::optional<qint64> offsetIn(const QString &position)
{
    bool isNumber = false;
    const qint64 offset = position.toLongLong(&isNumber);
    return isNumber ? std::optional(offset) : std::nullopt;
}

} // namespace

DeadLetter LoadedLetters::operator[](size_t at) const
{
    DeadLetter letter = letters[at];
    if (whole && !letter.payload.isPresent())
        letter.payload = whole(letter).value_or(DeadLetter()).payload;
    return letter;
}

LetterEntry LoadedLetters::entry(size_t at) const
{
    return whole ? LetterEntry::of((*this)[at]) : letters.entry(at);
}

//! A failure is no earlier than its event, so a doubt between the two kinds of time counts as "not after".
bool EventPlace::isAfter(const EventPlace &other) const
{
    if (partition != 0 && partition == other.partition) {
        if (offset && other.offset)
            return offset > other.offset;
        if (rank && other.rank)
            return rank > other.rank;
    }
    if (producedAt && other.producedAt && producedAt != other.producedAt)
        return producedAt > other.producedAt;
    if (failedAt && failedAt == other.failedAt) // RabbitMQ has whole seconds, but a run keeps the order of the DLQ
        return other.firstRedrive > 0 && firstRedrive > other.firstRedrive;
    return other.failedAt && (failedAt ? failedAt : producedAt) > other.failedAt;
}

bool EventPlace::isSame(const EventPlace &other) const
{
    return partition == other.partition && ((rank && rank == other.rank) || (offset && offset == other.offset));
}

EventFacts EventFacts::of(const DeadLetter &failed, const QString &queue, const OriginalPlaces &places)
{
    const auto placed = places.atOriginalPlace(failed);
    const DeadLetter &original = placed ? *placed : failed;
    // Where dead letters are listed by group, one copy reaches all groups.
    const QString subscriber = failed.address.group.isEmpty() ? failed.statedGroup : QString();
    EventFacts facts{.place = {.producedAt = original.enqueuedAt, .failedAt = original.failureTime()},
                     .transaction = hashUnlessEmpty(original.transactionId),
                     .key = hashUnlessEmpty(recordKeyOf(failed)),
                     .payload = hashUnlessEmpty(failed.payload.view()),
                     .subscriber = qHashMulti(0, failed.sourceQueue, subscriber),
                     .isCopy = knownRedrives(failed) > 0 && !placed,
                     .hasFailed = true};
    if (const OriginalPlaces::Place *first = places.of(failed))
        facts.place.firstRedrive = first->entry;
    if (const MessageOrigin origin = original.origin(); origin.queue == queue && !origin.partition.isEmpty()) {
        facts.place.partition = hashUnlessEmpty(origin.partition);
        facts.place.offset = offsetIn(origin.position);
    }
    return facts;
}

EventFacts EventFacts::of(const SourceEvent &event)
{
    const DeadLetter &message = event.message;
    return {.place
            = {hashUnlessEmpty(message.home().partition), offsetIn(message.sequence), event.rank, message.enqueuedAt},
            .transaction = hashUnlessEmpty(message.transactionId),
            .key = hashUnlessEmpty(recordKeyOf(message)),
            .payload = hashUnlessEmpty(message.payload.view()),
            .isCopy = event.isCopy,
            .hasFailed = event.hasFailed};
}

void EventFacts::identify(const LetterEntry &message, const FieldPath &field, const MessageDecoder &decoder)
{
    FieldReader reader(message, decoder);
    const QByteArray value = message.payload() ? nameValue(reader, field).bytes : QByteArray();
    subject = hashUnlessEmpty(value);
    isNamedByKey = key != 0 && keyNames(recordKeyOf({.headers = message.headers()}), value);
    eventId = hashUnlessEmpty(eventIdOf(reader));
}

QByteArray recordKeyOf(const DeadLetter &message)
{
    const auto row = std::ranges::find(message.headers, recordKeyRow, &Header::name);
    return row == message.headers.end() ? QByteArray() : row->value.value_or(QByteArray());
}

bool keyNames(QByteArrayView key, QByteArrayView subject)
{
    return !subject.isEmpty() && key.contains(subject);
}

FieldPath identifyingField(const LoadedLetters &messages, bool haveKeys, const MessageDecoder &decoder)
{
    std::vector<LetterEntry> sample(std::min(messages.size(), NameGuess::sampleSize));
    for (size_t at = 0; at < sample.size(); ++at)
        sample[at] = messages.entry(at);
    const MessageNamer namer(decoder);
    namer.learn(sample);
    if (const auto field = namer.fieldOf(sample.front()); field || haveKeys)
        return field.value_or(FieldPath());
    // A generated ID is no good as a name, but may still be that of an entity.
    const FieldPath id = FieldPath::parse(QStringLiteral("/id")).value_or(FieldPath());
    FieldReader reader(sample.front(), decoder);
    return nameValue(reader, id).bytes.isEmpty() ? FieldPath() : id;
}

} // namespace dlo
