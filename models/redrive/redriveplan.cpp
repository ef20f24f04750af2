// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/redriveplan.h"
#include "base/core/messagememo.h"
#include "payload/fields/headerchanges.h"
#include "journal/plannedmessage.h"
#include "redrive/plantotals.h"
#include "redrive/preconditions.h"

namespace dlo {

namespace {

//! A partition's number means nothing in another queue, and a message of another broker has none.
QString partitionNumber(const DeadLetter &letter, const Destination &to)
{
    if (!to.partition.isEmpty())
        return to.partition == RedrivePlan::partitionByKey ? QString() : to.partition;
    const bool isSource
        = letter.sourceQueue.isEmpty() ? to.queue != letter.address.queue : to.queue == letter.sourceQueue;
    return letter.isLogRecord() && isSource ? letter.origin().partition : QString();
}

} // namespace

RunOptions defaultPace(RedriveAction action, const Capabilities &can, const PlannedLetters &letters,
                       const std::vector<Queue> &queues, const std::optional<Destination> &to)
{
    RunOptions pace{.isAutomatic = true};
    pace.stopPartition = needOrder(can, letters, queues, to);
    const bool hasOrder = !can.deadLetterQueues || can.numbersPartitions || can.listsInQueueOrder;
    pace.keepOrder = pace.stopPartition || (action != RedriveAction::Remove && hasOrder);
    if (!preconditions::isDoubtResolvable(can, action))
        pace.concurrency /= 2;
    return pace;
}

RedrivePlan RedrivePlan::of(const RedriveRequest &request)
{
    return {.action = request.action,
            .letters = {request.letter},
            .to = request.to,
            .removeOriginal = request.removeOriginal,
            .payload = [bytes = request.payload](const DeadLetter &) { return bytes; },
            .reason = request.reason,
            .overrides = request.overrides,
            .headers = request.headers,
            .ids = request.ids,
            .account = request.account,
            .changesOriginal = request.isUnwrapped,
            .copy = request.copy,
            .isAddressed = true};
}

std::expected<RedriveRequest, LetterRefusal> RedrivePlan::requestFor(const DeadLetter &letter,
                                                                     const RepublishRules &rules,
                                                                     const std::optional<DeadLetter> &readable) const
{
    if (parts) {
        RedrivePlan part = partFor(letter.key());
        part.parts = nullptr;
        part.whole = whole;
        part.overrides = overrides;
        part.unverifiable = unverifiable;
        part.failedCopies = failedCopies;
        return part.requestFor(letter, rules, readable);
    }
    if (!failedCopies.isEmpty() && failedCopies.contains(letter.key())) {
        RedrivePlan unchanged = *this;
        unchanged.failedCopies = {};
        unchanged.payload = {};
        unchanged.change = {};
        unchanged.copy.sendsPlainText = false;
        return unchanged.requestFor(letter, rules, readable);
    }
    const MessageMemo memo;
    // An envelope stays one in the journal, from where it can be put back.
    auto kept
        = readable && (letter.protection != Protection::Envelope || readable->payload.view() == letter.payload.view())
        ? *readable
        : wholeOf(letter);
    if (!kept)
        return std::unexpected(kept.error());
    const DeadLetter &body = readable ? *readable : *kept;
    const auto original = pushes() && payload && changesOriginal ? rules.decoder().originalOf(body) : std::nullopt;
    const auto contentOf = [&](const DeadLetter &of) {
        return change && of.payload.isPresent()
            ? change(of, rules, to ? to->queue : QString())
            : payloadOf(of).transform([](const QByteArray &bytes) { return Content{bytes}; });
    };
    auto content = !pushes() ? Content() : original ? contentOf(withOriginal(body, original)) : contentOf(body);
    if (!content)
        return std::unexpected(content.error());
    std::optional<QByteArray> wrapped;
    if (original && !rules.decoder().chainOf(body)) {
        if (auto changed = payloadOf(body))
            wrapped = *std::move(changed);
    }
    std::optional<QByteArray> twice;
    QByteArrayList headersTwice;
    if (pushes() && change && body.payload.isPresent()) {
        DeadLetter result = withOriginal(body, original);
        result.payload = Slice::of(content->payload);
        if (content->headers)
            result.headers = *content->headers;
        Content again = contentOf(result).value_or(*content);
        if (again.payload != content->payload)
            twice = std::move(again.payload);
        if (again.headers)
            headersTwice = changedHeaderPaths(result.headers, *again.headers);
    }
    RedriveRequest request{.action = action,
                           .letter = *std::move(kept),
                           .to = to ? std::optional(destinationOf(letter)) : std::nullopt,
                           .removeOriginal = removeOriginal,
                           .payload = std::move(content->payload),
                           .headers = content->headers ? content->headers : headers,
                           .reason = reason,
                           .overrides = overrides,
                           .ids = ids,
                           .account = account,
                           .isUnwrapped = original.has_value(),
                           .wrappedPayload = std::move(wrapped),
                           .copy = copy,
                           .hasDecryptedValues = hasDecryptedValues,
                           .changedTwice = std::move(twice),
                           .followsDecisions = followsDecisions,
                           .headersChangedTwice = std::move(headersTwice)};
    if (copy.restores)
        request.to = Destination{letter.address.queue, rules.numbersPartitions() ? QString() : letter.home().partition};
    else if (to && isAddressed)
        request.to = to;
    else if (to && rules.numbersPartitions())
        request.to = Destination{to->queue, partitionNumber(letter, *to)};
    rules.address(request);
    request.isUnverifiable = !unverifiable.isEmpty() && unverifiable.contains(request.destination().queue);
    return request;
}

const RedrivePlan &RedrivePlan::partFor(const LetterKey &key) const
{
    const auto found = partOfMessage.constFind(key);
    return parts && found != partOfMessage.cend() ? (*parts)[*found] : *this;
}

std::span<const RedrivePlan> RedrivePlan::allParts() const
{
    return parts ? std::span(*parts) : std::span(this, 1);
}

void RedrivePlan::replaceLetters(QHash<quint32, DeadLetter> byRow)
{
    const QHash<LetterKey, quint32> before = partOfMessage;
    for (auto each = byRow.cbegin(); parts && each != byRow.cend(); ++each)
        partOfMessage.insert(each->key(), before.value(letters.key(each.key())));
    letters = letters.withReplaced(std::move(byRow));
}

Destination RedrivePlan::destinationOf(const DeadLetter &letter) const
{
    Destination home = letter.home();
    if (copy.restores)
        return {letter.address.queue, home.partition};
    const std::optional<Destination> &named = parts ? partFor(letter.key()).to : to;
    if (!named)
        return home;
    return {named->queue, named->partition.isEmpty() ? home.partition : named->partition};
}

std::expected<DeadLetter, LetterRefusal> RedrivePlan::wholeOf(const DeadLetter &letter) const
{
    if (!whole || letter.payload.isPresent())
        return letter;
    return whole(letter);
}

bool RedrivePlan::needsWorker(const DeadLetter &letter) const
{
    return (whole && !letter.payload.isPresent()) || ((payload || parts) && pushes());
}

std::expected<QByteArray, LetterRefusal> RedrivePlan::ownPayload(const DeadLetter &letter)
{
    if (letter.protection == Protection::Envelope && letter.payload.isPresent())
        return std::unexpected(LetterRefusal{VerdictCode::NotDecryptable});
    if (letter.payload.isPresent())
        return letter.payload.bytes();
    const bool isLeftOut = letter.protection == Protection::DecryptedByBroker
        || letter.protection == Protection::DecryptedHere || plannedmessage::needsRereading(letter);
    return std::unexpected(LetterRefusal{isLeftOut ? VerdictCode::PayloadLeftOut : VerdictCode::NoPayload});
}

std::expected<QByteArray, LetterRefusal> RedrivePlan::payloadOf(const DeadLetter &letter) const
{
    return payload ? payload(letter) : ownPayload(letter);
}

} // namespace dlo
