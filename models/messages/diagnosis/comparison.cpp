// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/diagnosis/comparison.h"

#include "payload/fields/plainwords.h"
#include "payload/fields/pointerpath.h"
#include "messages/diagnosis/fieldrole.h"
#include "messages/diagnosis/fieldwalk.h"
#include "messages/diagnosis/misplacedmember.h"
#include "messages/diagnosis/valueform.h"
#include "base/json/jsonpointer.h"

namespace dlo {

namespace {

class ProfileComparison
{
public:
    ProfileComparison(const PayloadProfile &profile, const JsonIndex &document)
        : m_profile(profile)
        , m_document(document)
        , m_isSchema(profile.source() == Expectations::Source::Schema)
    { }

    std::vector<PayloadFault> run()
    {
        const auto parts = fieldValues(m_document);
        for (const FieldValue &part : parts) {
            const FieldProfile *expected = m_profile.at(part.field);
            if (m_places >= mostPlaces)
                break;
            if (!expected)
                checkUnknown(part, parts[part.parent].field);
            else if (hasUsualType(part, *expected) && m_profile.isOfHealthy())
                checkContent(part, *expected);
        }
        QStringList misplaced;
        for (const PayloadFault &fault : m_faults)
            misplaced += fault.foundAt.value_or(QString());
        std::erase_if(m_faults, [&](const PayloadFault &fault) {
            return fault.violation.rule == Rule::Unknown && misplaced.contains(fault.pointers.constFirst());
        });
        if (std::ranges::contains(m_faults, Basis::Comparison, &PayloadFault::basis))
            std::erase_if(m_faults, [](const PayloadFault &fault) { return fault.basis == Basis::Hint; });
        // An optional member can look required in a small sample.
        std::ranges::sort(m_faults, {}, [](const PayloadFault &fault) {
            return std::tuple(fault.violation.actual == Type::Null
                                  || (fault.violation.rule == Rule::Missing && !fault.foundAt),
                              fault.field, fault.violation.rule);
        });
        return std::move(m_faults);
    }

private:
    using Basis = PayloadFault::Basis;
    using Rule = Violation::Rule;
    using Type = Violation::Type;
    static constexpr int mostPlaces = 100;
    static constexpr int usual = 90; // percent

    void add(const FieldValue &part, Violation violation, Basis basis = Basis::Comparison)
    {
        ++m_places;
        violation.actual = valueform::typeOf(m_document.token(part.value));
        addFault(m_faults,
                 {.basis = basis,
                  .violation = std::move(violation),
                  .field = part.field,
                  .pointers = {m_document.pointerOf(part.value)}});
    }

    bool hasUsualType(const FieldValue &part, const FieldProfile &expected)
    {
        Type type = expected.usualType(m_profile.isOfHealthy() ? usual : 51);
        if (!m_profile.isOfHealthy() && type == Type::Integer)
            type = Type::Number;
        // Most dead letters may have the fault, and quotes are added by mistake more often than they are lost.
        if (!m_profile.isOfHealthy() && expected.types.size() > 1 && (type == Type::String || type == Type::Any)
            && !fieldrole::mayHaveLeadingZeros(part.field)) {
            for (const Type other : {Type::Boolean, Type::Number, Type::Array, Type::Object})
                type = expected.types.contains(Type::String) && expected.countOf(other) >= FieldProfile::fewest ? other
                                                                                                                : type;
        }
        if (valueform::hasType(m_document.token(part.value), type))
            return true;
        if (!m_document.isNull(part.value)
            || (m_profile.isOfHealthy() && expected.count >= FieldProfile::many
                && expected.nonNull() == expected.count))
            add(part, {.rule = Rule::Type, .expected = type});
        return false;
    }

    void checkUnknown(const FieldValue &part, const QString &parentField)
    {
        const FieldProfile *parent = m_profile.at(parentField);
        if (!parent || part.name.isEmpty() || !m_profile.isOfHealthy() || parent->members.isEmpty())
            return;
        const auto isRequired
            = [&](const QString &name) { return m_profile.isRequired(parentField + jsonpointer::step(name)); };
        if (parent->isClosed)
            add(part, {.rule = Rule::Unknown, .allowed = parent->members});
        else if (!m_isSchema && parent->messages >= FieldProfile::many
                 && std::ranges::all_of(parent->members, isRequired))
            add(part, {.rule = Rule::Unknown}, Basis::Hint);
    }

    void checkMembers(const FieldValue &object, const FieldProfile &expected)
    {
        for (const QString &name : expected.members) {
            const QString step = jsonpointer::step(name);
            if (m_places >= mostPlaces || !m_profile.isRequired(object.field + step)
                || pointerpath::find(m_document, std::array{name.toUtf8()}, object.value))
                continue;
            ++m_places;
            const QString pointer = m_document.pointerOf(object.value) + step;
            addFault(m_faults,
                     {.basis = Basis::Comparison,
                      .violation = {.rule = Rule::Missing},
                      .field = object.field + step,
                      .pointers = {pointer},
                      .foundAt = findMisplacedMember(m_document, pointer, &m_profile)});
        }
    }

    void checkContent(const FieldValue &part, const FieldProfile &expected)
    {
        if (m_document.isObject(part.value))
            checkMembers(part, expected);
        if (m_document.isContainer(part.value) || m_document.isNull(part.value)
            || expected.count < FieldProfile::fewest)
            return;
        const QByteArrayView json = m_document.token(part.value);
        if (expected.values.value(json.toByteArray()) * 100 > expected.count * (100 - usual))
            return;
        const QString text = textOfValue(json);
        const Violation::Format format = expected.usualFormat(usual);
        const bool isLarge = expected.count >= FieldProfile::many;
        if (text.contains(QChar::Null))
            add(part, {.rule = Rule::NulCharacter});
        else if (const QStringView core = withoutPadding(text);
                 expected.padded == 0 && !core.isEmpty() && core.size() < text.size())
            add(part, {.rule = Rule::WhiteSpace}, core.contains(u' ') ? Basis::Hint : Basis::Comparison);
        else if (format != Violation::Format::Any && valueform::formatOf(json) != format)
            add(part, {.rule = Rule::Format, .format = format});
        else if (const auto broken = expected.brokenLimit(json))
            add(part, *broken);
        else if (expected.values.contains(json.toByteArray()))
            return;
        else if (!m_isSchema && isLarge && text.size() > 1 && text.front() == u'0' && valueform::isPlaceholder(json)
                 && m_document.isString(part.value) && fieldrole::isIdentifier(part.field))
            add(part, {.rule = Rule::Empty});
        else if (!m_isSchema && isLarge && withoutPadding(text).isEmpty())
            add(part, {.rule = Rule::Empty}, Basis::Hint);
        else
            checkNewValue(part, text, expected);
    }

    void checkNewValue(const FieldValue &part, const QString &text, const FieldProfile &expected)
    {
        const QStringList known = expected.enumeration();
        if (known.contains(text))
            return;
        const QString all = known.join(QString());
        const bool isRestyled = std::ranges::contains(known, withoutStyle(text),
                                                      [](const QString &value) { return withoutStyle(value); });
        const bool hasOtherCase
            = known.size() > 1 && all.isUpper() != all.isLower() && !(all.isUpper() ? text.isUpper() : text.isLower());
        const bool isLarge = expected.count >= FieldProfile::many;
        if (isRestyled || hasOtherCase || (expected.isClosed && !expected.values.isEmpty())
            || (isLarge && expected.constant() && fieldrole::isVersion(part.field)))
            add(part, {.rule = Rule::NotAllowed});
        else if (m_isSchema && expected.longest > 0 && text.toUcs4().size() > expected.longest)
            add(part, {.rule = Rule::TooLong, .limit = QString::number(expected.longest)});
        else if (isLarge && expected.longest > 0
                 && text.size() > expected.longest + std::max<qsizetype>(expected.longest / 2, 20))
            add(part, {.rule = Rule::TooLong}, Basis::Hint);
        else if (isLarge && !known.isEmpty() && known.size() * 5 <= expected.count
                 && !fieldrole::isIndividual(part.field, m_document.token(part.value)))
            add(part, {.rule = Rule::NotAllowed}, Basis::Hint);
    }

    const PayloadProfile &m_profile;
    const JsonIndex &m_document;
    bool m_isSchema;
    int m_places = 0;
    std::vector<PayloadFault> m_faults;
};

} // namespace

std::vector<PayloadFault> differencesFrom(const PayloadProfile &profile, const JsonIndex &document)
{
    return ProfileComparison(profile, document).run();
}

void addFault(std::vector<PayloadFault> &faults, PayloadFault fault)
{
    const auto same = std::ranges::find_if(faults, [&fault](const PayloadFault &other) {
        return other.field == fault.field && other.violation.rule == fault.violation.rule;
    });
    if (same == faults.end()) {
        faults.push_back(std::move(fault));
    } else if (!same->pointers.contains(fault.pointers.value(0))) {
        same->pointers += fault.pointers;
    }
}

} // namespace dlo
