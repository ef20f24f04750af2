// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/diagnosis/remainingfault.h"

#include "base/core/messagememo.h"
#include "payload/fields/plainwords.h"
#include "payload/fields/pointerpattern.h"
#include "messages/diagnosis/cause.h"
#include "messages/diagnosis/cause/cachecontext.h"
#include "messages/diagnosis/readablepayload.h"
#include "messages/diagnosis/ruletest.h"
#include "messages/diagnosis/valueform.h"
#include "messages/diagnosis/violationplace.h"

#include <algorithm>
#include <array>
#include <ranges>

namespace dlo {

namespace {

std::vector<QByteArrayView> valuesAt(const JsonIndex &document, const QString &field)
{
    return pointerpattern::values(document, field)
        | std::views::transform([&document](JsonIndex::Token token) { return document.value(token); })
        | std::ranges::to<std::vector>();
}

//! Only by what the error states in full.
bool breaksStatedRule(const Violation &violation, QByteArrayView json)
{
    using enum Violation::Rule;
    const bool isFraction
        = violation.expected == Violation::Type::Integer && valueform::typeOf(json) == Violation::Type::Number;
    const bool isComplete = violation.rule == Type
        ? isFraction
        : std::ranges::contains(std::array{Pattern, NotAllowed, TooLong, TooShort, TooLarge, TooSmall, NulCharacter},
                                violation.rule);
    return isComplete && ruletest::of(violation, json, {}) == ruletest::Result::Broken;
}

/*! A validator may accept more than its message says, such as "4.99" for a number. So a changed value is trusted,
   unless it breaks a rule that is stated in full. */
bool stillHas(const PayloadFault &fault, const JsonIndex &before, const JsonIndex &after)
{
    const auto breaks = [&fault](QByteArrayView json) { return breaksStatedRule(fault.violation, json); };
    const auto isUnchanged = [&](const QString &pointer) {
        const auto old = valuesAt(before, pointer);
        return old == valuesAt(after, pointer)
            && (!old.empty() || !valuesAt(after, pointerpattern::parentOf(pointer)).empty());
    };
    return std::ranges::any_of(fault.pointers, isUnchanged)
        || std::ranges::any_of(valuesAt(after, fault.field), breaks);
}

//! Go reports only the first value of a map that has the wrong type, and names the map.
bool hasOtherMapValue(const PayloadFault &fault, const JsonIndex &after)
{
    const Violation &violation = fault.violation;
    if (violation.rule != Violation::Rule::Type || !violation.path || violation.path->isEmpty()
        || violation.expected == Violation::Type::Object || violation.expected == Violation::Type::Array)
        return false;
    const auto isNamed = [&](const QString &field) {
        return withoutStyle(violation.path->constLast()) == withoutStyle(pointerpattern::nameOf(field));
    };
    const QString map = isNamed(fault.field) ? fault.field : pointerpattern::parentOf(fault.field);
    if (!isNamed(map))
        return false;

    const auto hasOtherType = [&](JsonIndex::Token value) {
        return !after.isNull(value) && !valueform::hasType(after.token(value), violation.expected);
    };
    return std::ranges::any_of(pointerpattern::values(after, map), [&](JsonIndex::Token container) {
        return after.isContainer(container) && std::ranges::any_of(after.values(container), hasOtherType);
    });
}

std::optional<PayloadFault> faultLeftBy(const Diagnosis &diagnosis, const QByteArray &text, const QByteArray &repaired)
{
    std::vector<PayloadFault> faults = diagnosis.faults;
    std::erase_if(faults, [](const PayloadFault &fault) { return fault.basis == PayloadFault::Basis::Hint; });
    // Of the differences from healthy messages, only the first is the cause.
    if (!faults.empty() && faults.front().basis == PayloadFault::Basis::Comparison)
        faults.resize(1);

    const auto before = JsonIndex::of(text);
    const auto after = JsonIndex::of(repaired);
    if (!before || !after || !before->isContainer(0))
        return std::nullopt;

    const auto isTouched = [&](const PayloadFault &fault) {
        return valuesAt(*before, fault.field) != valuesAt(*after, fault.field)
            || hasOtherMapValue(fault, *before) != hasOtherMapValue(fault, *after);
    };
    const auto remains = [&](const PayloadFault &fault) {
        return stillHas(fault, *before, *after) || hasOtherMapValue(fault, *after);
    };
    // The fix may be for another culprit of the same batch.
    const auto isFieldTouched = [&](const Violation &violation) {
        return std::ranges::any_of(valuesNamedBy(violation, *before).pointers, [&](const QString &pointer) {
            return !pointer.isEmpty() && valuesAt(*before, pointer) != valuesAt(*after, pointer);
        });
    };
    const auto found = std::ranges::find_if(faults, remains);
    if (found == faults.end())
        return std::nullopt;
    const std::vector<Violation> &violations = diagnosis.error.violations;
    const bool concernsError = std::ranges::any_of(faults, isTouched)
        || (violations.size() > 1 && std::ranges::any_of(violations, isFieldTouched));
    return concernsError ? std::optional(*found) : std::nullopt;
}

} // namespace

QByteArray readableText(const DeadLetter &letter, const MessageDecoder &decoder)
{
    return readPayload(letter, decoder).value_or(ReadablePayload()).text;
}

std::optional<PayloadFault> remainingFault(const LetterEntry &letter, const QByteArray &repaired,
                                           const MessageDecoder &decoder)
{
    if (failureCauseOf(letter, decoder).failureClass != FailureClass::BadData)
        return std::nullopt;
    const MessageMemo memo;
    DeadLetter message = decoder.unwrapped(letter.letter());
    message.payload = Slice::of(repaired);
    return remainingFaultInText(letter, readableText(message, decoder), decoder, nullptr);
}

std::optional<PayloadFault> remainingFaultInText(const LetterEntry &letter, const QByteArray &repaired,
                                                 const MessageDecoder &decoder, const Diagnosis *diagnosis)
{
    const auto find = [&](const QByteArray &after) {
        const QByteArray before = readableText(decoder.unwrapped(letter.letter()), decoder);
        return diagnosis ? faultLeftBy(*diagnosis, before, after)
                         : faultLeftBy(diagnose(letter, decoder), before, after);
    };
    return MessageMemo::keep(repaired, std::pair(letter, cacheContextOf(decoder, CacheInput::HealthyMessages)), find,
                             MessageMemo::holdsLittle);
}

} // namespace dlo
