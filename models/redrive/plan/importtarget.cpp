// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/plan/importtarget.h"

#include "brokers/broker.h"

#include <algorithm>

namespace dlo {

namespace {

void fitHeaders(std::vector<Header> &headers, const HeaderRules &rules)
{
    for (const DumpFormat &origin : dumpFormats()) {
        const QString &type = origin.deliveryType;
        if (type.isEmpty() || rules.type(type) || !std::ranges::contains(headers, type, &Header::type))
            continue;
        std::erase_if(headers, [&](const Header &header) {
            const auto begins = [&header](const QString &start) { return header.name.startsWith(start); };
            return header.type == type || std::ranges::any_of(origin.deliveryHeaders, begins);
        });
    }
    for (Header &header : headers) {
        if (rules.types.empty() || rules.type(header.type))
            continue;
        const bool isText = header.value && header.value->isValidUtf8();
        const auto holdsIt = [isText](const HeaderType &type) {
            return type.names.isEmpty()
                && (type.form == HeaderForm::Bytes || (isText && type.form == HeaderForm::Text));
        };
        // Without such a type the preflight refuses the message.
        if (const auto type = std::ranges::find_if(rules.types, holdsIt); type != rules.types.end())
            header.type = type->name;
    }
}

bool hasSource(const DeadLetter &letter, ImportFormat::Kind kind, const ImportTarget &target)
{
    if (!letter.sourceQueue.isEmpty())
        return true;
    if (target.can.deadLetterQueues && !target.marks.value(letter.address.queue).isEmpty())
        return true;
    // A broker with a DLQ for each consumer group lists a dead letter under the queue that it came from.
    return !letter.address.queue.isEmpty()
        && (!letter.address.group.isEmpty() || (kind == ImportFormat::Kind::Export && !target.can.deadLetterQueues));
}

//! By the connection's failure mapping, which the readers do not know.
void takeStatedSource(DeadLetter &letter, const FailureRules &rules)
{
    const QString stated = rules.summary(letter).sourceQueue;
    if (stated != letter.address.queue && !stated.startsWith(u"arn:") && !stated.contains(u"://"))
        letter.sourceQueue = stated;
}

} // namespace

ImportTarget ImportTarget::of(const Broker &broker, bool dropsHeaders)
{
    return {broker.info().capabilities, broker.failureRules(), broker.deadLetterMarks(), dropsHeaders};
}

ImportTarget::Fitted ImportTarget::fit(const ImportedLetters &imported) const
{
    Fitted fitted{.plan = imported.plan};
    std::vector<DeadLetter> letters;
    letters.reserve(imported.plan.letters.size());
    for (DeadLetter letter : imported.plan.letters) {
        if (imported.format.kind == ImportFormat::Kind::Dump && letter.sourceQueue.isEmpty())
            takeStatedSource(letter, rules);
        fitted.withoutSource += hasSource(letter, imported.format.kind, *this) ? 0 : 1;
        if (auto &partition = letter.address.partition;
            can.numbersPartitions && partition && *partition != QString::number(partition->toUInt()))
            partition->clear();
        // The row that makes an empty payload null is part of the payload.
        const bool isNull = hasNullPayload(letter);
        const auto isHeader = [isNull](const Header &header) { return !isNull || header.name != nullPayloadRow; };
        if (dropsHeaders) {
            fitted.withHeaders += std::erase_if(letter.headers, isHeader) > 0 ? 1 : 0;
        } else {
            fitted.withHeaders += std::ranges::any_of(letter.headers, isHeader) ? 1 : 0;
            fitHeaders(letter.headers, can.headers);
        }
        letters.push_back(std::move(letter));
    }
    fitted.plan.letters = std::move(letters);
    return fitted;
}

} // namespace dlo
