// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/diagnosis/diagnosis.h"

#include "base/core/messagememo.h"
#include "payload/fields/maskmarker.h"
#include "payload/fields/plainwords.h"
#include "payload/fields/pointerpattern.h"
#include "messages/diagnosis/cause.h"
#include "messages/diagnosis/cause/failurereading.h"
#include "messages/diagnosis/comparison.h"
#include "messages/diagnosis/misplacedmember.h"
#include "messages/diagnosis/readablepayload.h"
#include "messages/diagnosis/rowcheck.h"
#include "messages/diagnosis/valueform.h"
#include "messages/diagnosis/violationcheck.h"
#include "messages/diagnosis/violationplace.h"

namespace dlo {

namespace {

using ProfileSource = ViolationCheck::ProfileSource;

//! Settles what the words of some validators leave open.
void fitToValue(Violation &violation, QByteArrayView value)
{
    using enum Violation::Rule;
    violation.actual = valueform::typeOf(value);
    const bool hasLength = violation.actual == Violation::Type::Array
        || (violation.actual == Violation::Type::String && !jsontext::validate(textOfValue(value).toUtf8()));
    if (violation.rule == Missing)
        violation.rule = Empty;
    else if (violation.rule == TooLarge && hasLength)
        violation.rule = TooLong;
    else if (violation.rule == TooSmall && hasLength)
        violation.rule = TooShort;
    else if (violation.rule == Type && violation.expected == Violation::Type::Integer
             && violation.actual == violation.expected)
        violation.rule = value.startsWith('-') ? TooSmall : TooLarge;
}

//! An error may name a missing member without its parents, or in the naming style of the consumer's code.
void placeMissingMember(PayloadFault &fault, const JsonIndex &document, const PayloadProfile *profile)
{
    if (profile && !profile->at(fault.field)) {
        auto absent = differencesFrom(*profile, document);
        std::erase_if(absent, [name = withoutStyle(pointerpattern::nameOf(fault.field))](const PayloadFault &other) {
            return other.violation.rule != Violation::Rule::Missing
                || withoutStyle(pointerpattern::nameOf(other.field)) != name;
        });
        if (absent.size() == 1) {
            fault.field = absent.front().field;
            fault.pointers = absent.front().pointers;
        }
    }
    fault.foundAt = findMisplacedMember(document, fault.pointers.constFirst(), profile);
}

//! \a places are those of each violation.
std::vector<PayloadFault> faultsNamedBy(const ErrorReading &error, const QList<QStringList> &places,
                                        const JsonIndex &document, const ProfileSource &profile)
{
    using Rule = Violation::Rule;
    constexpr qsizetype mostPlaces = 100;
    std::vector<PayloadFault> faults;
    for (qsizetype at = 0; const Violation &violation : error.violations) {
        for (const QString &pointer : places[at++].mid(0, mostPlaces)) {
            PayloadFault fault{
                .violation = violation, .field = pointerpattern::of(document, pointer), .pointers = {pointer}};
            if (const auto values = pointerpattern::values(document, pointer); !values.empty())
                fitToValue(fault.violation, document.token(values.front()));
            else if (violation.rule
                     != Rule::Unknown) // many validators report an absent member as null or as another type
                fault.violation.rule = Rule::Missing;
            addFault(faults, std::move(fault));
        }
    }
    for (PayloadFault &fault : faults) {
        if (fault.violation.rule == Rule::Missing)
            placeMissingMember(fault, document, profile());
    }
    return faults;
}

bool containsAsWord(QStringView text, QStringView word)
{
    const auto isInWord = [text](qsizetype at) { return at >= 0 && at < text.size() && text[at].isLetterOrNumber(); };
    for (qsizetype at = word.size() < 3 ? -1 : text.indexOf(word); at >= 0; at = text.indexOf(word, at + 1)) {
        if (!isInWord(at - 1) && !isInWord(at + word.size()))
            return true;
    }
    return false;
}

bool errorMentions(QStringView error, const PayloadFault &fault, const JsonIndex &document)
{
    const auto values = pointerpattern::values(document, fault.pointers.constFirst());
    return containsAsWord(error, pointerpattern::nameOf(fault.field))
        || (!values.empty() && !document.isNull(values.front())
            && containsAsWord(error, withoutPadding(textOfValue(document.token(values.front())))));
}

std::vector<PayloadFault> faultsByComparison(const ErrorReading &error, QStringView errorText,
                                             const JsonIndex &document, const PayloadProfile &profile)
{
    using Basis = PayloadFault::Basis;
    if (!profile.isOfHealthy() && error.kind != ErrorReading::Kind::Silent)
        return {};
    auto faults = differencesFrom(profile, document);
    std::erase_if(faults, [&](const PayloadFault &fault) {
        const auto values = pointerpattern::values(document, fault.pointers.constFirst());
        return (!values.empty() && document.token(values.front()).contains(maskmarker::bytes))
            || (error.kind == ErrorReading::Kind::Other && fault.basis == Basis::Hint
                && !errorMentions(errorText, fault, document));
    });
    for (PayloadFault &fault : faults) {
        if (error.kind == ErrorReading::Kind::Other && !errorMentions(errorText, fault, document))
            fault.basis = Basis::Hint;
        else if (std::ranges::contains(error.violations, fault.violation.rule, &Violation::rule))
            fault.basis = Basis::Comparison;
    }
    std::ranges::stable_sort(faults, {}, &PayloadFault::basis);
    return faults;
}

//! Whether the quotes around \a inner are the fault. Some consumers expect them.
std::optional<PayloadFault::Basis> basisAgainstQuotes(const ErrorReading &error, const JsonIndex &inner,
                                                      const Expectations &expected)
{
    const auto namesMember = [](const Violation &violation) { return violation.path && !violation.path->isEmpty(); };
    const auto wantsContainer = [&](const Violation &violation) {
        using enum Violation::Type;
        return violation.rule == Violation::Rule::Type && !namesMember(violation)
            && (violation.expected == Any || violation.expected == Object || violation.expected == Array);
    };
    if (std::ranges::any_of(error.violations, wantsContainer))
        return PayloadFault::Basis::Error;
    const PayloadProfile *profile = expected.profileFor(inner);
    if (!profile || profile->quotedMessages() * 2 >= profile->messages())
        return std::nullopt;
    const bool hasSamples = profile->isOfHealthy() && profile->source() != Expectations::Source::Schema;
    return hasSamples || error.kind == ErrorReading::Kind::Silent ? std::optional(PayloadFault::Basis::Comparison)
                                                                  : std::nullopt;
}

//! Gives the places of each violation, and may set the verdict.
using ViolationPlacer = QList<QStringList> (*)(Diagnosis &, QStringView, const JsonIndex &, const ProfileSource &);

QList<QStringList> believeError(Diagnosis &diagnosis, QStringView /*errorText*/, const JsonIndex &document,
                                const ProfileSource & /*profile*/)
{
    QList<QStringList> places;
    for (const Violation &violation : diagnosis.error.violations)
        places.append(placesOf(violation, document));
    return places;
}

QList<QStringList> checkError(Diagnosis &diagnosis, QStringView errorText, const JsonIndex &document,
                              const ProfileSource &profile)
{
    using enum ViolationCheck::Outcome;
    const std::vector<Violation> &violations = diagnosis.error.violations;
    QList<QStringList> places;
    QList<ViolationCheck::Outcome> outcomes;
    for (const Violation &violation : violations) {
        const ViolationCheck check = ViolationCheck::of(violation, errorText, document, profile);
        places.append(check.places);
        outcomes += check.outcome;
    }
    if (outcomes.contains(Broken) || outcomes.count(Untested) == outcomes.size())
        return places;
    const bool keepsAll = outcomes.count(Kept) == outcomes.size();
    diagnosis.verdict = keepsAll ? Diagnosis::Verdict::LooksValid : Diagnosis::Verdict::Unclear;
    for (const Violation &violation : violations)
        diagnosis.checkedFields
            += violation.path ? valuesNamedBy(violation, document).pointers : QStringList{QString()};
    return QList<QStringList>(places.size());
}

//! A payload that the error does not describe may still differ from the healthy ones.
void weighDifferences(Diagnosis &diagnosis)
{
    using enum Diagnosis::Verdict;
    const auto isHint = [](const PayloadFault &fault) { return fault.basis == PayloadFault::Basis::Hint; };
    const auto isStated = [&](const PayloadFault &fault) {
        return !isHint(fault) && std::ranges::any_of(diagnosis.error.violations, [&](const Violation &violation) {
            return !violation.path && violation.rule == fault.violation.rule;
        });
    };
    if (diagnosis.verdict == Unclear && std::ranges::any_of(diagnosis.faults, isStated))
        diagnosis.verdict = Blamed;
    if (diagnosis.verdict == Blamed)
        return;
    std::erase_if(diagnosis.faults, isHint);
    for (PayloadFault &fault : diagnosis.faults) {
        fault.basis = PayloadFault::Basis::Hint;
        diagnosis.verdict = Unclear;
    }
}

Diagnosis diagnoseBy(ViolationPlacer place, const ErrorReading &error, QStringView errorText, const QByteArray &text,
                     const Expectations &expected)
{
    Diagnosis diagnosis{.error = error};
    const auto inner = valueform::quotedContainer(text);
    const auto document = JsonIndex::of(inner.value_or(text));
    if (!document)
        diagnosis.syntax = jsonmend::inspect(text);
    if (!document || error.kind == ErrorReading::Kind::Unrelated)
        return diagnosis;
    if (const auto basis = inner ? basisAgainstQuotes(error, *document, expected) : std::nullopt) {
        diagnosis.faults = {{.basis = *basis,
                             .violation = {.rule = Violation::Rule::Type,
                                           .path = QStringList(),
                                           .expected = valueform::typeOf(*inner),
                                           .actual = Violation::Type::String},
                             .pointers = {QString()}}};
        return diagnosis;
    }
    std::optional<const PayloadProfile *> known;
    const ProfileSource findProfile = [&] { return known ? *known : known.emplace(expected.profileFor(*document)); };
    diagnosis.faults
        = faultsNamedBy(error, place(diagnosis, errorText, *document, findProfile), *document, findProfile);
    if (const PayloadProfile *profile = diagnosis.faults.empty() ? findProfile() : nullptr) {
        const bool isBlamed = diagnosis.verdict == Diagnosis::Verdict::Blamed;
        diagnosis.faults
            = faultsByComparison(isBlamed ? error : ErrorReading{error.kind}, errorText, *document, *profile);
        weighDifferences(diagnosis);
    }
    return diagnosis;
}

bool lacksMarkedField(const Diagnosis &diagnosis)
{
    const auto isHint = [](const PayloadFault &fault) { return fault.basis == PayloadFault::Basis::Hint; };
    return diagnosis.verdict == Diagnosis::Verdict::Blamed && std::ranges::all_of(diagnosis.faults, isHint);
}

//! For a database's error that has marked no field.
void checkRow(Diagnosis &diagnosis, const QString &error, const QByteArray &text)
{
    if (const auto document = JsonIndex::of(text); document && mayBeAboutAnotherRow(error, *document))
        diagnosis.verdict = Diagnosis::Verdict::Unclear;
}

} // namespace

bool Diagnosis::isBrokenJson() const
{
    using enum jsonmend::Inspection::Verdict;
    return error.kind != ErrorReading::Kind::Unrelated && syntax.verdict != Valid && syntax.verdict != OtherFormat;
}

void Diagnosis::doubtNulls(const Expectations &expected)
{
    constexpr qsizetype enoughSamples = 100;
    if (error.kind != ErrorReading::Kind::Silent || expected.source() == Expectations::Source::Schema
        || expected.sampleCount() >= enoughSamples)
        return;
    for (PayloadFault &fault : faults) {
        if (fault.violation.actual == Violation::Type::Null)
            fault.basis = PayloadFault::Basis::Hint;
    }
}

QStringList Diagnosis::pointers() const
{
    QStringList all;
    for (const PayloadFault &fault : faults) {
        all += fault.pointers;
        if (fault.foundAt)
            all += *fault.foundAt;
    }
    all.removeDuplicates();
    return all;
}

Diagnosis diagnose(const ErrorReading &error, QStringView errorText, const QByteArray &text,
                   const Expectations &expected)
{
    return diagnoseBy(believeError, error, errorText, text, expected);
}

Diagnosis diagnoseChecked(const ErrorReading &error, QStringView errorText, const QByteArray &text,
                          const Expectations &expected)
{
    return diagnoseBy(checkError, error, errorText, text, expected);
}

Diagnosis diagnose(const LetterEntry &letter, const MessageDecoder &decoder)
{
    const MessageMemo memo;
    const FailureCause &cause = failureCauseOf(letter, decoder);
    const FailureReading failure = cause.kind == ErrorReading::Kind::Validation
        ? FailureReading::of(letter, decoder)
        : FailureReading{.error = {cause.kind}, .errorText = letter.error() + u' ' + cause.key};
    const auto payload = readPayload(letter.letter(), decoder);
    const Expectations expected = expectationsFor(letter, decoder);
    Diagnosis diagnosis
        = diagnoseChecked(failure.error, failure.errorText, payload ? payload->text : QByteArray(), expected);
    diagnosis.doubtNulls(expected);
    if (payload && isTestable(cause) && lacksMarkedField(diagnosis))
        checkRow(diagnosis, letter.error() + u'\n' + FailureReading::of(letter, decoder).errorText, payload->text);
    return diagnosis;
}

Diagnosis diagnose(const DeadLetter &letter, const MessageDecoder &decoder)
{
    return diagnose(LetterEntry::of(letter), decoder);
}

} // namespace dlo
