// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/diagnosis/assist/fieldadvisor.h"

#include "messages/diagnosis/assist/fieldprivacy.h"
#include "messages/diagnosis/fieldrole.h"
#include "messages/diagnosis/payloadprofile.h"
#include "messages/diagnosis/valueform.h"
#include "payload/fields/exactstring.h"
#include "payload/fields/plainwords.h"
#include "payload/fields/pointerpattern.h"

#include <QDateTime>

#include <cmath>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

QString quotedJson(const QString &text)
{
    return QString::fromUtf8(exactstring::quoted(text.toUtf8()));
}

Completion &completionFor(std::vector<Completion> &all, const QString &json)
{
    const auto found = std::ranges::find(all, json, &Completion::json);
    return found != all.end() ? *found : all.emplace_back(Completion{.json = json});
}

//! The names of its members may be data, if its name says so or they vary widely.
bool mayBeMap(const PayloadProfile &profile, const QString &field)
{
    if (fieldprivacy::isNamedLikeMap(field))
        return true;
    const FieldProfile &object = *profile.at(field);
    qint64 members = 0;
    for (const QString &name : object.members)
        members += profile.at(field + jsonpointer::step(name))->count;
    constexpr qint64 optionalMembers = 2;
    return object.members.size() > 2 * members / std::max(object.countOf(Violation::Type::Object), 1) + optionalMembers;
}

//! All its members have one type, as in a map. Only those that every object has are then known to be fields.
bool isUniform(const PayloadProfile &profile, const QString &field)
{
    QSet<Violation::Type> types;
    for (const QString &name : profile.at(field)->members)
        types += profile.at(field + jsonpointer::step(name))->usualType(1);
    types.remove(Violation::Type::Any);
    return !field.isEmpty() && types.size() <= 1;
}

double roundedToOneDigit(double number, bool isUpper)
{
    if (number == 0)
        return 0;
    const double unit = std::pow(10, std::floor(std::log10(std::abs(number))));
    return unit * (isUpper ? std::ceil(number / unit) : std::floor(number / unit));
}

} // namespace

FieldAdvisor::FieldAdvisor(const Diagnosis &diagnosis, Expectations expected, const QByteArray &payload,
                           const MaskRules &masks)
    : m_expected(std::move(expected))
    , m_masks(masks)
{
    std::ranges::copy_if(diagnosis.faults, std::back_inserter(m_faults),
                         [](const PayloadFault &fault) { return fault.basis == PayloadFault::Basis::Error; });
    if (const auto document = JsonIndex::of(payload).or_else([](const JsonError &) { return JsonIndex::of("{}"); })) {
        m_healthy = m_expected.sampledFor(*document);
        m_declared = m_expected.declaredFor(*document);
    }
    if (m_healthy && !m_healthy->isOfHealthy())
        m_healthy = nullptr;
}

const FieldProfile *FieldAdvisor::healthyAt(const QString &field) const
{
    return m_healthy ? m_healthy->at(field) : nullptr;
}

const FieldProfile *FieldAdvisor::declaredAt(const QString &field) const
{
    return m_declared ? m_declared->at(field) : nullptr;
}

bool FieldAdvisor::isPrivate(const QString &field, const QString &text) const
{
    return fieldprivacy::isPrivate(field, text) || m_masks.mayMask(field, false)
        || m_masks.ruleForName(pointerpattern::nameOf(field), text);
}

std::vector<Completion> FieldAdvisor::completionsAt(const EditPlace &place) const
{
    if (place.kind == EditPlace::Kind::None)
        return {};
    auto all = place.kind == EditPlace::Kind::Name ? membersOf(place.field) : valuesOf(place.field);
    if (place.kind == EditPlace::Kind::Name) {
        for (const QString &sibling : place.siblings)
            std::erase_if(all, [json = quotedJson(sibling)](const Completion &each) { return each.json == json; });
    }
    std::ranges::stable_sort(all, std::ranges::greater(), [](const Completion &each) {
        return std::tuple(each.isInError, each.isRequired, each.healthy);
    });
    return all;
}

std::vector<Completion> FieldAdvisor::membersOf(const QString &field) const
{
    std::vector<Completion> all;
    for (const PayloadFault &fault : m_faults) {
        if (fault.field.isEmpty() || pointerpattern::parentOf(fault.field) != field)
            continue;
        if (fault.violation.rule == Violation::Rule::Missing)
            completionFor(all, quotedJson(pointerpattern::nameOf(fault.field))).isInError = true;
        for (const QString &name :
             fault.violation.rule == Violation::Rule::Unknown ? fault.violation.allowed : QStringList())
            completionFor(all, quotedJson(name)).isInError = true;
    }
    const FieldProfile *declared = declaredAt(field);
    for (const QString &name : declared ? declared->members : QStringList()) {
        Completion &member = completionFor(all, quotedJson(name));
        member.isInSchema = true;
        member.isRequired = declaredAt(field + jsonpointer::step(name))->messages >= FieldProfile::many;
    }
    const FieldProfile *healthy = healthyAt(field);
    if (!healthy || mayBeMap(*m_healthy, field) || (declared && declared->isClosed))
        return all;
    const bool needsAll = isUniform(*m_healthy, field);
    for (const QString &name : healthy->members) {
        const QString own = field + jsonpointer::step(name);
        if (healthyAt(own)->messages < FieldProfile::fewest || m_healthy->isForeign(own)
            || (needsAll && !m_healthy->isRequired(own)) || fieldrole::isIndividual(u"/"_s, quotedJson(name).toUtf8()))
            continue;
        Completion &member = completionFor(all, quotedJson(name));
        member.healthy = healthyAt(own)->count;
        member.outOf = healthy->countOf(Violation::Type::Object);
    }
    return all;
}

std::vector<Completion> FieldAdvisor::valuesOf(const QString &field) const
{
    std::vector<Completion> all;
    const FieldProfile *declared = declaredAt(field);
    for (const PayloadFault &fault : m_faults) {
        if (fault.field != field || fault.violation.rule != Violation::Rule::NotAllowed)
            continue;
        // An error does not say whether its values are strings.
        const FieldProfile *known = declared ? declared : healthyAt(field);
        const Violation::Type usual = known ? known->usualType(90) : Violation::Type::Any;
        const bool areNumbers = valueform::isNumeric(usual == Violation::Type::Any ? fault.violation.actual : usual);
        for (const QString &value : fault.violation.allowed)
            completionFor(all, areNumbers && valueform::isNumber(value.toUtf8()) ? value : quotedJson(value)).isInError
                = true;
    }
    if (declared) {
        for (const QByteArray &value : declared->values.keys()) {
            if (!isPrivate(field, textOfValue(value))) // the schema may have been made from samples
                completionFor(all, QString::fromUtf8(value)).isInSchema = true;
        }
    }
    const bool isClosed = !all.empty(); // Healthy messages may be older than the rule.
    if (declared && !isClosed && declared->types.contains(Violation::Type::Boolean))
        all = {{.json = u"true"_s, .isInSchema = true}, {.json = u"false"_s, .isInSchema = true}};
    for (const Completion &seen : healthyValuesOf(field)) {
        if (isClosed && !std::ranges::contains(all, seen.json, &Completion::json))
            continue;
        Completion &value = completionFor(all, seen.json);
        value.healthy = seen.healthy;
        value.outOf = seen.outOf;
    }
    return all;
}

//! That a value repeats does not make it harmless, because one customer may have sent every sample.
std::vector<Completion> FieldAdvisor::healthyValuesOf(const QString &field) const
{
    const FieldProfile *profile = healthyAt(field);
    if (!profile)
        return {};
    const FieldProfile *declared = declaredAt(field);
    std::vector<Completion> values;
    for (const auto &[json, times] : profile->values.asKeyValueRange()) {
        const QString text = textOfValue(json);
        const bool isWord = times >= FieldProfile::fewest && fieldprivacy::isPublicWord(field, json);
        const bool isDeclared = declared && declared->values.contains(json);
        if ((isWord || isDeclared || valueform::typeOf(json) == Violation::Type::Boolean) && !isPrivate(field, text))
            values.push_back({.json = QString::fromUtf8(json), .healthy = times, .outOf = profile->count});
    }
    std::ranges::stable_sort(values, std::ranges::greater(), &Completion::healthy);
    return values;
}

std::optional<FieldSummary> FieldAdvisor::summaryOf(const QString &field) const
{
    constexpr int nearlyAll = 90; // percent
    const FieldProfile *profile = healthyAt(field);
    if (!profile)
        return m_healthy ? std::optional(FieldSummary()) : std::nullopt;
    FieldSummary summary{.count = profile->count,
                         .values = healthyValuesOf(field),
                         .type = profile->usualType(nearlyAll),
                         .format = profile->usualFormat(nearlyAll)};
    if (valueform::isNumeric(summary.type) && (fieldrole::isIdentifier(field) || fieldrole::isMoney(field)))
        summary.format = Violation::Format::Any; // it only looks like a Unix time
    if (!valueform::isNumeric(summary.type) || summary.format != Violation::Format::Any)
        return summary;
    for (const QByteArray &json : profile->values.keys()) {
        if (!valueform::isNumber(json) || isPrivate(field, QString::fromLatin1(json)))
            continue;
        const double least = roundedToOneDigit(json.toDouble(), false);
        const double most = roundedToOneDigit(json.toDouble(), true);
        const auto [from, to] = summary.range.value_or(std::pair(least, most));
        summary.range = {std::min(from, least), std::max(to, most)};
    }
    return summary;
}

std::optional<qint64> FieldAdvisor::timeIn(const QString &field, const QByteArray &json)
{
    const QString text = textOfValue(json);
    if (valueform::formatOf(json) == Violation::Format::DateTime) {
        const QDateTime time = QDateTime::fromString(text, Qt::ISODateWithMs);
        return time.isValid() ? std::optional(time.toMSecsSinceEpoch()) : std::nullopt;
    }
    if (fieldrole::isIdentifier(field) || fieldrole::isMoney(field))
        return std::nullopt;
    for (const double perSecond : {1.0, 1e3, 1e6, 1e9}) {
        const double seconds = text.toDouble() / perSecond;
        if (valueform::formatOf(QByteArray::number(seconds, 'f')) == Violation::Format::EpochSeconds)
            return std::llround(seconds * 1000);
    }
    return std::nullopt;
}

} // namespace dlo
