// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/diagnosis/violationcheck.h"

#include "payload/fields/maskmarker.h"
#include "payload/fields/plainwords.h"
#include "payload/fields/pointerpattern.h"
#include "messages/diagnosis/comparison.h"
#include "messages/diagnosis/misplacedmember.h"
#include "messages/diagnosis/ruletest.h"
#include "messages/diagnosis/valuecheck.h"
#include "messages/diagnosis/valueform.h"
#include "messages/diagnosis/violationplace.h"

#include <algorithm>

namespace dlo {

namespace {

class ViolationChecker
{
    using Outcome = ViolationCheck::Outcome;
    using Rule = Violation::Rule;
    using Token = JsonIndex::Token;
    using Type = Violation::Type;

public:
    ViolationChecker(const Violation &violation, QStringView errorText, const JsonIndex &document,
                     const ViolationCheck::ProfileSource &profile)
        : m_violation(violation)
        , m_error(errorText)
        , m_document(document)
        , m_profile(profile)
    { }

    [[nodiscard]] ViolationCheck run() const
    {
        if (m_violation.rule == Rule::Syntax) // another document may be broken, such as a response
            return {};
        // placesOf() would go on to the elements of a container that has the right type.
        const bool wantsContainer = m_violation.expected == Type::Array || m_violation.expected == Type::Object;
        if (m_violation.rule == Rule::Type && wantsContainer && namedValues().isCertain
            && worstOf(namedValues().pointers).outcome == Outcome::Kept)
            return {Outcome::Kept};
        ViolationCheck named = worstOf(placesOf(m_violation, m_document));
        if (named.outcome == Outcome::Broken)
            return named;
        // The indexes in the path may be those of another message.
        ViolationCheck anywhere = worstOf(namedValues().pointers + placesOf(m_violation, m_document, Indexes::Any));
        if (anywhere.outcome == Outcome::Broken)
            return anywhere;
        if (anywhere.places.isEmpty())
            return {withoutPlace()};
        if (anywhere.outcome == Outcome::Kept)
            return {!m_violation.path                                                  ? withoutPlace()
                        : namedValues().isCertain || m_violation.rule == Rule::Unknown ? Outcome::Kept
                                                                                       : Outcome::Foreign};
        if (anywhere.outcome == Outcome::Foreign || isOfLaterMessage())
            return {Outcome::Foreign};
        return {Outcome::Untested, named.outcome == Outcome::Untested ? named.places : QStringList()};
    }

private:
    [[nodiscard]] const NamedValues &namedValues() const
    {
        return m_named ? *m_named : m_named.emplace(valuesNamedBy(m_violation, m_document));
    }

    [[nodiscard]] const PayloadProfile *healthyProfile() const
    {
        const PayloadProfile *profile = m_profile();
        return profile && profile->isOfHealthy() ? profile : nullptr;
    }

    //! With the places that have this outcome.
    [[nodiscard]] ViolationCheck worstOf(QStringList pointers) const
    {
        pointers.removeDuplicates();
        ViolationCheck worst{Outcome::Kept};
        for (const QString &pointer : std::as_const(pointers)) {
            const auto values = pointerpattern::values(m_document, pointer);
            const Outcome outcome = values.empty() ? ofAbsent(pointer) : ofValue(values.front());
            if (outcome < worst.outcome)
                worst = {outcome};
            if (outcome == worst.outcome)
                worst.places += pointer;
        }
        return worst;
    }

    //! The path begins with the position of a message in its batch, and there are messages before it.
    [[nodiscard]] bool isOfLaterMessage() const
    {
        return m_violation.path && m_document.isObject(0) && m_violation.path->value(0).toUInt() > 0
            && pointerpattern::values(m_document, u'/' + m_violation.path->value(0)).empty();
    }

    [[nodiscard]] bool quotesValue() const
    {
        return m_violation.value && !m_violation.value->contains(maskmarker::text);
    }

    [[nodiscard]] Outcome ofValue(Token value) const
    {
        const QByteArrayView json = m_document.value(value);
        const bool isContainer = m_document.isContainer(value);
        if ((!isContainer && json.contains(maskmarker::bytes)) || (value == 0 && m_violation.rule != Rule::Type))
            return Outcome::Untested;
        if (m_violation.rule == Rule::Unknown && m_violation.path)
            return isUnknownMember(m_document.pointerOf(value)) ? Outcome::Broken : Outcome::Kept;
        if (isContainer && value != 0 && concernsElements()) {
            Outcome worst = Outcome::Kept;
            for (const Token element : m_document.values(value))
                worst = std::min(worst, ofValue(element));
            return worst;
        }
        const auto fit = valuecheck::fitOf(m_violation, m_document, value);
        if (quotesValue() && fit == valuecheck::Fit::Exact)
            return Outcome::Broken;
        const auto result = ruletest::of(m_violation, json, m_error);
        const Type type = valueform::typeOf(json);
        const bool hasRejectedType = m_violation.actual == Type::Any || valueform::hasType(json, m_violation.actual);
        if (result == ruletest::Result::Kept)
            return Outcome::Kept;
        if (result == ruletest::Result::Broken && !(m_violation.rule == Rule::Format && resemblesHealthy(value)))
            return Outcome::Broken;
        // A validator prints a container or a time in its own way.
        const bool mayBeReprinted = isContainer || (type == Type::String && isSameDay(textOfValue(json)));
        const bool differs = quotesValue() ? fit == valuecheck::Fit::No && !mayBeReprinted : !hasRejectedType;
        return differs || resemblesHealthy(value) ? Outcome::Foreign : Outcome::Untested;
    }

    //! And not the known one, which has the name in another style or at another level.
    [[nodiscard]] bool isUnknownMember(const QString &pointer) const
    {
        const QString field = pointerpattern::of(m_document, pointer);
        if (!pointerpattern::nameOf(field).endsWith(m_violation.path->constLast()))
            return false;
        if (!m_violation.isPathPartial)
            return namedValues().pointers.contains(pointer);
        const bool isNested = !pointerpattern::parentOf(field).isEmpty();
        return !isNested || !healthyProfile() || healthyProfile()->isForeign(field);
    }

    //! Go reports a wrong element of a list or a map of scalars at the container.
    [[nodiscard]] bool concernsElements() const
    {
        const auto isScalar
            = [](Type type) { return type != Type::Any && type != Type::Array && type != Type::Object; };
        return m_violation.rule == Rule::Type && isScalar(m_violation.expected) && isScalar(m_violation.actual)
            && m_error.contains(u"unmarshal");
    }

    [[nodiscard]] bool isSameDay(const QString &text) const
    {
        constexpr qsizetype date = 10;
        return m_violation.rule == Rule::Invalid && m_violation.value && text.size() > date && text[date] == u'T'
            && m_violation.value->startsWith(text.first(date + 1));
    }

    /*! For a rule whose list, limit or layout the error does not state. It is no proof, because the consumer may have
        become stricter. */
    [[nodiscard]] bool resemblesHealthy(Token value) const
    {
        if (m_violation.rule == Rule::Type || m_violation.rule == Rule::Invalid || !healthyProfile())
            return false;
        const FieldProfile *healthy = healthyProfile()->at(pointerpattern::of(m_document, m_document.pointerOf(value)));
        if (!healthy)
            return false;
        const QByteArray json = m_document.value(value).toByteArray();
        const QByteArrayList accepted = healthy->values.keys();
        const auto anyAccepted = [&](const auto &reaches) {
            const auto measure = [](const QByteArray &each) {
                return each.startsWith('"') ? double(textOfValue(each).size()) : each.toDouble();
            };
            return !m_document.isContainer(value) && std::ranges::any_of(accepted, [&](const QByteArray &each) {
                return each != "null" && reaches(measure(each), measure(json));
            });
        };
        const auto shapeOf = [](QByteArray each) {
            std::ranges::replace_if(each, [](char c) { return c >= '0' && c <= '9'; }, '0');
            return each;
        };
        switch (m_violation.rule) {
        case Rule::TooLarge:
        case Rule::TooLong:
            return anyAccepted(std::ranges::greater_equal());
        case Rule::TooSmall:
        case Rule::TooShort:
            return anyAccepted(std::ranges::less_equal());
        case Rule::Format:
        case Rule::Pattern:
            return std::ranges::contains(accepted, shapeOf(json), shapeOf);
        default:
            return accepted.contains(json);
        }
    }

    [[nodiscard]] Outcome ofAbsent(const QString &pointer) const
    {
        const QString name = withoutStyle(pointerpattern::nameOf(pointer));
        const auto isAlsoMissing = [&name](const PayloadFault &fault) {
            return fault.violation.rule == Rule::Missing && withoutStyle(pointerpattern::nameOf(fault.field)) == name;
        };
        // The error may give a name without its parents, or as the consumer's code spells it.
        const auto spelt = findMisplacedMember(m_document, pointer, nullptr);
        const bool hasMember = spelt || (m_violation.isPathPartial && namedValues().isCertain);
        if (const PayloadProfile *profile = hasMember ? healthyProfile() : nullptr; profile
            && !profile->at(pointerpattern::of(m_document, pointer))
            && std::ranges::none_of(differencesFrom(*profile, m_document), isAlsoMissing))
            return Outcome::Kept;
        const QString wanted = pointerpattern::nameOf(pointer);
        if (spelt && !wanted.isEmpty() && wanted.front().isUpper()) { // a property of a Go or C# class
            const bool ignoresCase = m_error.contains(u"not found in JSON")
                && pointerpattern::nameOf(*spelt).compare(wanted, Qt::CaseInsensitive) == 0;
            if (ignoresCase || m_error.contains(u"Field validation for"))
                return Outcome::Kept;
            if (m_error.contains(u" field is required") || m_error.contains(u"' must not be empty"))
                return Outcome::Foreign;
        }
        const bool wantsMember = m_violation.rule == Rule::Missing || m_violation.rule == Rule::Empty;
        return wantsMember || m_violation.actual == Type::Null ? Outcome::Broken : Outcome::Untested;
    }

    template <typename Predicate>
    [[nodiscard]] bool anyScalar(const Predicate &matches) const
    {
        for (Token token = 0; token < m_document.count(); ++token) {
            if (m_document.isName(token) || (m_document.beginsValue(token) && !m_document.isContainer(token))) {
                if (matches(token))
                    return true;
            }
        }
        return false;
    }

    //! Also as a part of a string, which may be JSON itself.
    [[nodiscard]] bool mentions(const QString &text) const
    {
        return anyScalar([&, wanted = withoutStyle(text)](Token token) {
            return withoutStyle(valuecheck::textOf(m_document, token)).contains(wanted);
        });
    }

    [[nodiscard]] bool mayHaveRejectedValue() const
    {
        constexpr qsizetype shortestPart = 3;
        const QString &rejected = *m_violation.value;
        return anyScalar([&](Token token) {
            return valuecheck::fitOf(m_violation, m_document, token) == valuecheck::Fit::Exact
                || (rejected.size() >= shortestPart && valuecheck::textOf(m_document, token).contains(rejected));
        });
    }

    [[nodiscard]] Outcome withoutPlace() const
    {
        const Rule rule = m_violation.rule;
        const bool isNamed = m_violation.path && !m_violation.path->isEmpty();
        if (m_document.text().contains(maskmarker::bytes))
            return Outcome::Untested;
        if (rule == Rule::Unknown && isNamed)
            return mentions(m_violation.path->constLast()) ? Outcome::Foreign : Outcome::Kept;
        const auto mayBreak = [this](Token token) {
            return m_document.isString(token) && !m_document.isName(token)
                && ruletest::of(m_violation, m_document.token(token), m_error) != ruletest::Result::Kept;
        };
        if ((rule == Rule::NulCharacter || rule == Rule::TooLong) && !m_violation.path && !anyScalar(mayBreak))
            return Outcome::Kept;
        if (m_violation.expected == Type::Object && m_error.contains(u"into Go value") && m_document.isObject(0))
            return Outcome::Kept;
        if (quotesValue())
            return mayHaveRejectedValue() && !isOfLaterMessage() ? Outcome::Untested : Outcome::Foreign;
        // An optional member is absent. A partial path may be a column that has another name.
        const bool isAbsent = isNamed && !m_violation.isPathPartial && rule != Rule::Missing && rule != Rule::Empty
            && !mentions(m_violation.path->constLast());
        return isAbsent || isOfLaterMessage() ? Outcome::Foreign : Outcome::Untested;
    }

    const Violation &m_violation;
    QStringView m_error;
    const JsonIndex &m_document;
    mutable std::optional<NamedValues> m_named; //!< of every element of an array, and rarely needed
    const ViolationCheck::ProfileSource &m_profile;
};

} // namespace

ViolationCheck ViolationCheck::of(const Violation &violation, QStringView errorText, const JsonIndex &document,
                                  const ProfileSource &profile)
{
    return ViolationChecker(violation, errorText, document, profile).run();
}

} // namespace dlo
