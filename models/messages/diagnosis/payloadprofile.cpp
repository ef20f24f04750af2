// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/diagnosis/payloadprofile.h"

#include "payload/fields/exactstring.h"
#include "payload/fields/jsondecimal.h"
#include "payload/fields/maskmarker.h"
#include "payload/fields/plainwords.h"
#include "payload/fields/pointerpattern.h"
#include "messages/diagnosis/fieldrole.h"
#include "messages/diagnosis/fieldwalk.h"
#include "messages/diagnosis/valueform.h"

#include <QSet>

namespace dlo {

namespace {

QByteArray withPlainEscapes(QByteArrayView json)
{
    return json.startsWith('"') ? exactstring::quoted(exactstring::unescape(json)) : json.toByteArray();
}

bool valuesHardlyRepeat(const FieldProfile &field)
{
    int distinct = 0;
    int all = 0;
    for (const auto &[value, times] : field.values.asKeyValueRange()) {
        if (!valueform::isPlaceholder(value)) {
            ++distinct;
            all += times;
        }
    }
    return all >= FieldProfile::many && distinct * 10 >= all * 9;
}

} // namespace

int FieldProfile::countOf(Violation::Type type) const
{
    return types.value(type) + (type == Violation::Type::Number ? types.value(Violation::Type::Integer) : 0);
}

Violation::Type FieldProfile::usualType(int percent) const
{
    using enum Violation::Type;
    for (const Violation::Type type : {String, Number, Object, Array, Boolean}) {
        if (countOf(type) >= fewest && countOf(type) * 100 >= nonNull() * percent)
            return type == Number && !types.contains(Number) && countOf(Integer) >= many ? Integer : type;
    }
    return Any;
}

Violation::Format FieldProfile::usualFormat(int percent) const
{
    for (const auto &[format, times] : formats.asKeyValueRange()) {
        if (times >= fewest && times * 100 >= nonNull() * percent)
            return format;
    }
    return Violation::Format::Any;
}

QStringList FieldProfile::enumeration() const
{
    QStringList texts;
    int strings = 0;
    for (const auto &[value, times] : values.asKeyValueRange()) {
        if (value.startsWith('"')) {
            texts += textOfValue(value);
            strings += times;
        }
    }
    return isClosed || (strings >= fewest && texts.size() * 2 <= strings) ? texts : QStringList();
}

std::optional<QByteArray> FieldProfile::constant() const
{
    return values.size() == 1 && values.first() == count ? std::optional(values.firstKey()) : std::nullopt;
}

std::optional<Violation> FieldProfile::brokenLimit(QByteArrayView json) const
{
    const auto isBelow = [](QByteArrayView a, QByteArrayView b) {
        return valueform::isNumeric(valueform::typeOf(a)) && valueform::isNumeric(valueform::typeOf(b))
            && std::is_lt(jsondecimal::compare(a, b));
    };
    if (isBelow(json, minimum))
        return Violation{.rule = Violation::Rule::TooSmall, .limit = QString::fromLatin1(minimum)};
    if (isBelow(maximum, json))
        return Violation{.rule = Violation::Rule::TooLarge, .limit = QString::fromLatin1(maximum)};
    if (json.startsWith('"') && !pattern.pattern().isEmpty() && pattern.isValid()) {
        if (const auto match = pattern.match(textOfValue(json)); match.isValid() && !match.hasMatch())
            return Violation{.rule = Violation::Rule::Pattern, .limit = pattern.pattern()};
    }
    return std::nullopt;
}

PayloadProfile::PayloadProfile(Expectations::Source source, Fields fields)
    : m_source(source)
    , m_fields(std::move(fields))
{ }

void PayloadProfile::add(const JsonIndex &document, bool wasQuoted)
{
    constexpr qsizetype longestValue = 200;
    constexpr qsizetype mostFields = 20'000; // names may be data
    m_quoted += wasQuoted ? 1 : 0;
    const auto parts = fieldValues(document);
    QSet<QString> seen;
    for (const FieldValue &part : parts) {
        if (!m_fields.contains(part.field)) {
            if (m_fields.size() >= mostFields)
                continue;
            if (!part.name.isEmpty())
                m_fields[parts[part.parent].field].members += part.name;
        }
        FieldProfile &field = m_fields[part.field];
        const QByteArrayView json = document.token(part.value);
        ++field.count;
        field.messages += seen.contains(part.field) ? 0 : 1;
        seen.insert(part.field);
        if (json.contains(maskmarker::bytes))
            continue;
        ++field.types[valueform::typeOf(json)];
        if (document.isContainer(part.value) || document.isNull(part.value))
            continue;
        ++field.formats[valueform::formatOf(json)];
        if (json.size() <= longestValue)
            ++field.values[withPlainEscapes(json)];
        if (document.isString(part.value)) {
            const QString text = textOfValue(json);
            field.padded += withoutPadding(text).size() < text.size() ? 1 : 0;
            field.longest = std::max(field.longest, text.toUcs4().size());
        }
    }
}

int PayloadProfile::messages() const
{
    const FieldProfile *root = at({});
    return root ? root->messages : 0;
}

const FieldProfile *PayloadProfile::at(const QString &field) const
{
    const auto found = m_fields.constFind(field);
    return found == m_fields.cend() ? nullptr : &*found;
}

bool PayloadProfile::isRequired(const QString &field) const
{
    constexpr int fewestMessages = 5;
    const FieldProfile *own = at(field);
    const FieldProfile *parent = at(pointerpattern::parentOf(field));
    return own && parent && own->messages >= fewestMessages && own->count >= parent->countOf(Violation::Type::Object);
}

bool PayloadProfile::isForeign(const QString &field) const
{
    const FieldProfile *own = at(field);
    return !own || (m_source == Expectations::Source::Processed && own->messages * 20 <= messages());
}

bool isIndividualValue(const QString &field, QByteArrayView value, const PayloadProfile *profile)
{
    const FieldProfile *known = profile ? profile->at(field) : nullptr;
    if (known && !valueform::isPlaceholder(value)) {
        const int times = known->values.value(withPlainEscapes(value));
        // One customer may have sent all of the samples.
        if (profile->isOfHealthy() && times >= FieldProfile::fewest && times * 5 >= known->count
            && !fieldrole::isIdentifier(field))
            return false;
        if (!known->isClosed && valuesHardlyRepeat(*known))
            return true;
    }
    return fieldrole::isIndividual(field, value);
}

} // namespace dlo
