// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/plan/messagechange.h"
#include "redrive/plan/savedplan.h"

#include <algorithm>
#include <map>

namespace dlo {

namespace {

std::expected<RedrivePlan::Content, LetterRefusal> changedContent(const Change &change, const DeadLetter &letter,
                                                                  const RepublishRules &rules,
                                                                  const QString &destination)
{
    if (const auto own = RedrivePlan::ownPayload(letter); !own)
        return std::unexpected(own.error());
    auto changed = applyChange(change, letter, rules, destination);
    if (changed)
        return RedrivePlan::Content{std::move(changed->bytes), std::move(changed->headers)};
    return std::unexpected(letterRefusalOf(changed.error()));
}

} // namespace

RedrivePlan::PayloadFor payloadByChange(const Change &change)
{
    if (change.isNone())
        return {};
    return [change](const DeadLetter &letter) {
        return RedrivePlan::ownPayload(letter).and_then([&change](const QByteArray &own) {
            return change.apply(own)
                .transform([](const Changed &changed) { return changed.bytes; })
                .transform_error(letterRefusalOf);
        });
    };
}

PlanHead PlanHead::ofPart(const PlanPart &part) const
{
    PlanHead head{.name = part.name,
                  .madeAt = madeAt,
                  .broker = broker,
                  .account = account,
                  .action = action,
                  .to = part.to ? part.to : to,
                  .removeOriginal = removeOriginal,
                  .change = part.change,
                  .reason = part.reason,
                  .overrides = overrides,
                  .ids = ids,
                  .pace = pace,
                  .payloadsAtBroker = payloadsAtBroker,
                  .copy = part.copy,
                  .followsDecisions = followsDecisions};
    if (part.ignoresRetryFor)
        head.pace.retryFor.reset();
    head.copy.mapping = copy.mapping;
    head.copy.keepsRetryState |= copy.keepsRetryState;
    head.copy.sendsPlainText |= copy.sendsPlainText;
    return head;
}

bool PlanHead::hasDecryptedValues() const
{
    return change.specification().decrypted
        || std::ranges::any_of(parts.all, [](const PlanPart &part) { return part.change.specification().decrypted; });
}

std::vector<SavedPlan> SavedPlan::split() const
{
    if (head.parts.isEmpty())
        return {*this};
    std::map<quint32, std::vector<quint32>> rows;
    for (quint32 row = 0; row < letters.size(); ++row)
        rows[head.parts.ofMessage.value(letters.key(row))].push_back(row);
    std::vector<SavedPlan> plans;
    plans.reserve(rows.size());
    for (const auto &[part, own] : rows)
        plans.push_back({.head = head.ofPart(head.parts.all[part]), .letters = letters.only(own), .whole = whole});
    return plans;
}

RedrivePlan SavedPlan::redrivePlan() const
{
    RedrivePlan plan{.action = head.action,
                     .letters = letters,
                     .whole = whole,
                     .to = head.to,
                     .removeOriginal = head.removeOriginal,
                     .payload = payloadByChange(head.change),
                     .reason = head.reason,
                     .overrides = head.overrides,
                     .pace = head.pace,
                     .ids = head.ids,
                     .account = head.account,
                     .madeAt = head.madeAt,
                     .payloadsAtBroker = head.payloadsAtBroker,
                     .copy = head.copy,
                     .replacesPayloads = head.change.specification().has<step::Payloads>(),
                     .constants = head.change.constants(),
                     .spelling = head.change.specification().spelling,
                     .hasDecryptedValues = head.change.specification().decrypted,
                     .unverifiable = unverifiable,
                     .failedCopies = failedCopies,
                     .followsDecisions = head.followsDecisions};
    if (plan.payload)
        plan.change = std::bind_front(changedContent, head.change);
    if (head.parts.isEmpty())
        return plan;
    std::vector<RedrivePlan> parts;
    parts.reserve(head.parts.all.size());
    for (const PlanPart &part : head.parts.all)
        parts.push_back(SavedPlan{.head = head.ofPart(part)}.redrivePlan());
    plan.parts = std::make_shared<const std::vector<RedrivePlan>>(std::move(parts));
    plan.partOfMessage = head.parts.ofMessage;
    return plan;
}

qint64 heldBytes(const DeadLetter &letter)
{
    qint64 units = 0;
    for (const auto *text : {&letter.rowId, &letter.messageId, &letter.transactionId, &letter.error, &letter.producer,
                             &letter.traceId, &letter.keyName, &letter.sourceQueue, &letter.sequence,
                             &letter.address.queue, &letter.address.partitionId, &letter.address.group})
        units += text->size();
    units += letter.address.partition ? letter.address.partition->size() : 0;
    qint64 bytes = qint64(sizeof(DeadLetter)) + letter.payload.size();
    for (const Header &header : letter.headers) {
        units += header.name.size() + header.type.size();
        bytes += qint64(sizeof(Header)) + (header.value ? header.value->size() : 0);
    }
    return bytes + units * qint64(sizeof(QChar));
}

} // namespace dlo
