// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/repair/suggestion.h"

#include "payload/fields/pointerpattern.h"
#include "messages/diagnosis/comparison.h"
#include "messages/diagnosis/fieldrole.h"
#include "messages/diagnosis/fieldwalk.h"
#include "messages/diagnosis/misplacedmember.h"
#include "messages/diagnosis/valueform.h"
#include "base/json/jsonpointer.h"
#include "triage/repair/valuesuggestion.h"

namespace dlo {

namespace {

const PayloadProfile *healthyProfileFor(const JsonIndex &document, const Expectations &expected)
{
    const PayloadProfile *profile = expected.profileFor(document);
    return profile && profile->isOfHealthy() ? profile : nullptr;
}

//! Null stands for NaN only in a field that may be null, and for an amount only with healthy messages that show it.
bool hasUnwantedNull(const JsonIndex &document, const PayloadProfile *profile)
{
    return std::ranges::any_of(fieldValues(document), [&](const FieldValue &part) {
        const FieldProfile *healthy = profile ? profile->at(part.field) : nullptr;
        return document.isNull(part.value)
            && (healthy ? healthy->nonNull() == healthy->count : fieldrole::isMoney(part.field));
    });
}

std::optional<Suggestion> suggestMending(const QByteArray &text, const QByteArrayList &similar,
                                         const Expectations &expected)
{
    FixSteps steps;
    for (const QByteArray &payload : QByteArrayList{text} + similar) {
        const auto inspection = jsonmend::inspect(payload);
        if (inspection.verdict != jsonmend::Inspection::Verdict::Mendable)
            continue;
        for (const JsonDefect defect : inspection.defects) {
            if ((defect != JsonDefect::NonFiniteNumber || payload == text)
                && !std::ranges::contains(steps, FixStep(step::Mend{defect})))
                steps.emplace_back(step::Mend{defect});
        }
    }
    const auto mended = JsonIndex::of(resultOf(steps, text).value_or(QByteArray()));
    if (!mended
        || (std::ranges::contains(steps, FixStep(step::Mend{JsonDefect::NonFiniteNumber}))
            && hasUnwantedNull(*mended, healthyProfileFor(*mended, expected))))
        return std::nullopt;
    return Suggestion{{steps}, {Evidence::Kind::Syntax}};
}

class FaultAdvisor
{
public:
    using Advice = std::optional<Suggestion>;

    FaultAdvisor(const JsonIndex &document, const std::vector<PayloadFault> &faults, const QByteArrayList &similar,
                 const PayloadProfile *profile)
        : m_document(document)
        , m_faults(faults)
        , m_profile(profile)
        , m_differences(profile ? differencesFrom(*profile, document) : std::vector<PayloadFault>())
    {
        for (const QByteArray &text : similar) {
            if (auto other = JsonIndex::of(valueform::quotedContainer(text).value_or(text)))
                m_similar.push_back(*std::move(other));
        }
    }

    [[nodiscard]] Advice run() const
    {
        if (Advice unwrapping = unwrap())
            return unwrapping;
        Advice all;
        for (const PayloadFault &fault : withUnreported()) {
            const Advice one = fault.basis == Basis::Hint ? std::nullopt : repair(fault);
            if (!one && (!all || fault.basis == Basis::Error)) // the message would fail again
                return std::nullopt;
            if (!all) {
                all = one;
            } else if (one && !all->readings.empty()
                       && !std::ranges::contains(all->readings.front(), one->readings.front().front())) {
                all->readings = combined(all->readings, one->readings);
                all->needsAnswer |= one->needsAnswer;
            }
        }
        return all && !all->readings.empty() ? all : std::nullopt;
    }

private:
    using Basis = PayloadFault::Basis;
    using Kind = Evidence::Kind;
    using Rule = Violation::Rule;

    //! Many parsers stop at the first fault, although other fields have the same one.
    [[nodiscard]] std::vector<PayloadFault> withUnreported() const
    {
        std::vector<PayloadFault> faults = m_faults;
        const Rule rule = faults.front().violation.rule;
        const bool concernsMember = rule == Rule::Missing || rule == Rule::Unknown;
        std::ranges::copy_if(m_differences, std::back_inserter(faults), [&](const PayloadFault &other) {
            return (concernsMember ? other.foundAt.has_value() : other.violation.rule == rule)
                && !std::ranges::contains(m_faults, other.field, &PayloadFault::field);
        });
        return faults;
    }

    [[nodiscard]] Evidence presenceOf(const QString &field, Kind kind) const
    {
        const FieldProfile *own = m_profile ? m_profile->at(field) : nullptr;
        const FieldProfile *parent = m_profile ? m_profile->at(pointerpattern::parentOf(field)) : nullptr;
        if (!parent || (!own && kind != Kind::NoMember))
            return {};
        const int having = own ? own->messages : 0;
        return {kind, m_profile->source(), kind == Kind::NoMember ? parent->messages - having : having,
                parent->messages};
    }

    //! The payload is the only member of an envelope.
    [[nodiscard]] Advice unwrap() const
    {
        constexpr JsonIndex::Token firstValue = 3;
        if (!m_profile || m_differences.empty() || m_faults.front().basis == Basis::Hint || !m_document.isObject(0)
            || m_document.isEmpty(0) || !m_document.isObject(firstValue)
            || m_document.last(firstValue) + 1 != m_document.last(0))
            return std::nullopt;
        const QString envelope = m_document.pointerOf(firstValue);
        const auto inner = JsonIndex::ofView(m_document.value(firstValue));
        if (!m_profile->isForeign(envelope)
            || std::ranges::contains(differencesFrom(*m_profile, *inner), Basis::Comparison, &PayloadFault::basis))
            return std::nullopt;
        return Suggestion{{{step::Move{envelope, {}}}}, presenceOf(envelope, Kind::NoMember)};
    }

    [[nodiscard]] Advice repair(const PayloadFault &fault) const
    {
        if (fault.violation.rule == Rule::Missing)
            return fault.foundAt ? move(fault) : addConstant(fault);
        if (fault.violation.rule == Rule::Unknown)
            return renameOrRemove(fault);
        if (fault.violation.actual == Violation::Type::Null)
            return omitNull(fault);
        QByteArrayList values;
        const auto collect = [&values](const JsonIndex &document, const QString &place) {
            constexpr qsizetype mostValues = 500;
            for (const JsonIndex::Token value : pointerpattern::values(document, place)) {
                if (values.size() < mostValues && (values.isEmpty() || !document.isNull(value)))
                    values += document.value(value).toByteArray();
            }
        };
        collect(m_document, fault.pointers.constFirst());
        collect(m_document, fault.field);
        for (const JsonIndex &other : m_similar)
            collect(other, fault.field);
        return suggestConversion(fault, values, m_profile);
    }

    //! Healthy messages leave the member out when they have no value for it.
    [[nodiscard]] Advice omitNull(const PayloadFault &fault) const
    {
        const FieldProfile *healthy = m_profile ? m_profile->at(fault.field) : nullptr;
        const Evidence evidence = presenceOf(fault.field, Kind::NoMember);
        if (m_faults.front().basis != Basis::Error || fault.violation.rule != Rule::Type || !healthy
            || healthy->nonNull() < healthy->count || evidence.agreeing < FieldProfile::fewest
            || fault.field.endsWith(u"/*") || fieldrole::isMoney(fault.field) || fieldrole::isIdentifier(fault.field))
            return std::nullopt;
        return Suggestion{{{step::Remove{fault.field, "null"}}}, evidence};
    }

    [[nodiscard]] Advice move(const PayloadFault &missing) const
    {
        const QString from = pointerpattern::of(m_document, *missing.foundAt);
        const QString parent = pointerpattern::parentOf(from);
        FixSteps steps{step::Move{from, missing.field}};
        if (m_profile && !m_profile->at(parent) && parent != pointerpattern::parentOf(missing.field)) {
            const bool isEmptied
                = std::ranges::count_if(fieldValues(m_document),
                                        [&](const FieldValue &part) {
                                            return pointerpattern::parentOf(part.field) == parent && part.field != from;
                                        })
                == 0;
            if (!isEmptied) // nothing says what becomes of the rest of that object
                return std::nullopt;
            steps.emplace_back(step::Remove{parent, "{}"});
        }
        return Suggestion{{steps}, presenceOf(missing.field, Kind::Member)};
    }

    [[nodiscard]] Advice addConstant(const PayloadFault &fault) const
    {
        using namespace fieldrole;
        const FieldProfile *healthy = m_profile ? m_profile->at(fault.field) : nullptr;
        const auto value = healthy && healthy->messages >= FieldProfile::many ? healthy->constant() : std::nullopt;
        if (!value || isMoney(fault.field) || isTimeZone(fault.field) || isIdentifier(fault.field)
            || isIndividual(fault.field, *value) || (fault.basis != Basis::Error && isEventType(fault.field)))
            return std::nullopt;
        // A member that healthy messages lack may hold this message's own value.
        const QString parent = pointerpattern::parentOf(fault.field);
        if (std::ranges::any_of(fieldValues(m_document), [&](const FieldValue &part) {
                return pointerpattern::parentOf(part.field) == parent && !m_profile->at(part.field)
                    && valueform::hasType(m_document.token(part.value), valueform::typeOf(*value));
            }))
            return std::nullopt;
        const QStringList order = m_profile->at(parent) ? m_profile->at(parent)->members : QStringList();
        const QString next = order.value(order.indexOf(pointerpattern::nameOf(fault.field)) + 1);
        return Suggestion{{{step::Add{fault.field, *value, next.isEmpty() ? std::nullopt : std::optional(next)}}},
                          presenceOf(fault.field, Kind::Value)};
    }

    //! Removing loses the value, so it needs evidence that no expected member is absent.
    [[nodiscard]] Advice renameOrRemove(const PayloadFault &fault) const
    {
        bool lacksMember = false;
        for (const auto *faults : {&m_faults, &m_differences}) {
            for (const PayloadFault &other : *faults) {
                if (other.foundAt && pointerpattern::of(m_document, *other.foundAt) == fault.field)
                    return move(other);
                lacksMember |= other.violation.rule == Rule::Missing && !other.foundAt;
            }
        }
        const QString parent = pointerpattern::parentOf(fault.field);
        const FieldProfile *healthy = m_profile ? m_profile->at(parent) : nullptr;
        QStringList absent = fault.violation.allowed + (healthy ? healthy->members : QStringList());
        absent.removeDuplicates();
        absent.removeIf([&](const QString &name) {
            return !pointerpattern::values(
                        m_document, pointerpattern::parentOf(fault.pointers.constFirst()) + jsonpointer::step(name))
                        .empty();
        });
        for (const QString &name : std::as_const(absent)) {
            if (const QString to = parent + jsonpointer::step(name);
                namesAreAlike(name, pointerpattern::nameOf(fault.field)))
                return Suggestion{{{step::Move{fault.field, to}}}, presenceOf(to, Kind::Member)};
        }
        const bool isFlat = m_document.depth() == 1; // otherwise it may belong into another object
        const bool isSurplus = healthy && m_profile->messages() >= FieldProfile::many
            ? m_profile->isForeign(fault.field)
            : !fault.violation.allowed.isEmpty() && absent.isEmpty() && isFlat;
        // An optional member that none of these messages has may be the same one under its right name.
        lacksMember |= std::ranges::any_of(absent, [&](const QString &name) {
            const QString field = parent + jsonpointer::step(name);
            const FieldProfile *optional = m_profile ? m_profile->at(field) : nullptr;
            const auto hasIt
                = [&field](const JsonIndex &other) { return !pointerpattern::values(other, field).empty(); };
            return optional && optional->countOf(fault.violation.actual) > 0 && std::ranges::none_of(m_similar, hasIt);
        });
        if (lacksMember || !isSurplus || fieldrole::isMoney(fault.field))
            return std::nullopt;
        return Suggestion{{{step::Remove{fault.field}}}, presenceOf(fault.field, Kind::NoMember)};
    }

    const JsonIndex &m_document;
    const std::vector<PayloadFault> &m_faults;
    const PayloadProfile *m_profile;
    std::vector<PayloadFault> m_differences;
    std::vector<JsonIndex> m_similar;
};

} // namespace

std::optional<Suggestion> suggestFix(const QByteArray &text, const Diagnosis &diagnosis, const QByteArrayList &similar,
                                     const Expectations &expected)
{
    if (diagnosis.isBrokenJson())
        return suggestMending(text, similar, expected);
    const auto inner = valueform::quotedContainer(text);
    const auto document = JsonIndex::of(inner.value_or(text));
    if (!document || diagnosis.faults.empty())
        return std::nullopt;
    const PayloadFault &first = diagnosis.faults.front();
    const PayloadProfile *profile = healthyProfileFor(*document, expected);
    if (first.basis != PayloadFault::Basis::Error && !profile)
        return std::nullopt;
    if (inner && first.field.isEmpty())
        return suggestConversion(first, {text.trimmed()}, profile);
    auto suggestion = FaultAdvisor(*document, diagnosis.faults, similar, profile).run();
    if (suggestion)
        suggestion->isInsideQuotes = inner.has_value();
    return suggestion;
}

} // namespace dlo
