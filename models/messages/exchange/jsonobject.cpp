// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/exchange/jsonobject.h"

#include "base/json/jsoncheck.h"
#include "base/json/jsonstring.h"
#include "base/json/jsontext.h"
#include "base/json/utf8.h"

#include <algorithm>

namespace dlo {

namespace {

using LineCode = LineProblem::Code;

//! Letters have two levels; what a later version adds may have some more.
constexpr int deepest = 64;

bool isJsonString(QByteArrayView value)
{
    return value.size() >= 2 && value.startsWith('"');
}

//! Unit by unit: an unpaired surrogate and a byte order mark are preserved.
std::optional<QString> fromJsonString(QByteArrayView value)
{
    if (!isJsonString(value))
        return std::nullopt;
    QString out;
    jsonstring::forEachPart(
        jsonstring::content(value), [&](QByteArrayView plain) { out += utf8::toString(plain); },
        [&](jsonstring::Escape escape) { out += QChar::fromUcs4(escape.code); });
    return out;
}

std::optional<QByteArray> fromBase64(QByteArrayView value)
{
    const auto text = jsonvalue::bytes(value);
    if (!text)
        return std::nullopt;
    auto result = QByteArray::fromBase64Encoding(*text, QByteArray::AbortOnBase64DecodingErrors);
    return result ? std::optional(std::move(*result)) : std::nullopt;
}

std::optional<QString> fromUtf16(QByteArrayView value)
{
    const auto units = fromBase64(value);
    if (!units || units->size() % 2 != 0)
        return std::nullopt;
    QString text;
    text.reserve(units->size() / 2);
    for (qsizetype at = 0; at < units->size(); at += 2)
        text += QChar(uchar(units->at(at)), uchar(units->at(at + 1)));
    return text;
}

//! The member \a name, or the one whose name has \a suffix and which is written otherwise; not both.
template <typename T, typename Read, typename ReadOther>
std::optional<T> oneOf(JsonObject &members, QByteArrayView name, Read read, QByteArrayView suffix, ReadOther readOther)
{
    const auto value = members.given(name);
    const auto other = members.given(name.toByteArray().append(suffix));
    if (!value && !other)
        return std::nullopt;
    auto result = other ? readOther(*other) : read(*value);
    if (result && !(value && other))
        return result;
    members.note(LineCode::WrongMember, name);
    return std::nullopt;
}

} // namespace

namespace jsonvalue {

std::optional<QByteArray> bytes(QByteArrayView value)
{
    if (!isJsonString(value))
        return std::nullopt;
    auto out = jsonstring::unescape(value, jsonstring::LoneSurrogate::Keep);
    return jsonstring::firstKeptSurrogate(out) < 0 ? std::optional(std::move(out)) : std::nullopt;
}

std::optional<std::vector<QByteArrayView>> elements(QByteArrayView value, size_t most)
{
    if (!value.startsWith('['))
        return std::nullopt;
    std::vector<QByteArrayView> out;
    jsontext::forEachChild(value, [&](QByteArrayView /*name*/, QByteArrayView element) {
        if (out.size() <= most)
            out.push_back(element);
    });
    return out.size() <= most ? std::optional(std::move(out)) : std::nullopt;
}

} // namespace jsonvalue

std::expected<JsonObject, LineProblem> JsonObject::read(QByteArrayView text)
{
    JsonObject object;
    std::optional<LineProblem> problem;
    if (!text.trimmed().startsWith('{'))
        problem = {.code = LineCode::NotALetter};
    const auto add = [&](QByteArrayView token, QByteArrayView value) {
        if (problem)
            return;
        auto name = jsonvalue::bytes(token).value_or(QByteArray());
        if (object.m_members.size() == mostMembers)
            problem = {.code = LineCode::TooManyMembers};
        else if (object.find(name))
            problem = {.code = LineCode::DuplicateMember, .member = QString::fromUtf8(name.left(100))};
        else
            object.m_members.push_back({std::move(name), value});
    };
    if (!jsontext::forEachChild(text, add, deepest))
        problem = {.code = LineCode::NotJson, .at = jsoncheck::check(text, deepest).offset};
    if (problem)
        return std::unexpected(std::move(*problem));
    return object;
}

std::optional<QByteArrayView> JsonObject::find(QByteArrayView name) const
{
    const auto found = std::ranges::find_if(m_members, [name](const Member &member) { return member.name == name; });
    return found == m_members.end() ? std::nullopt : std::optional(found->value);
}

std::optional<QByteArray> JsonObject::firstBut(std::span<const QByteArrayView> names) const
{
    for (const Member &member : m_members) {
        const auto isIt = [&member](QByteArrayView name) {
            return member.name == name || member.name == name.toByteArray().append("Utf16Base64");
        };
        if (std::ranges::none_of(names, isIt))
            return member.name;
    }
    return std::nullopt;
}

void JsonObject::note(LineCode code, QByteArrayView name)
{
    if (!m_problem)
        m_problem = LineProblem{.code = code, .member = QString::fromUtf8(name)};
}

std::optional<QByteArrayView> JsonObject::given(QByteArrayView name) const
{
    const auto value = find(name);
    return value && *value != "null" ? value : std::nullopt;
}

std::optional<QString> JsonObject::optionalText(QByteArrayView name)
{
    return oneOf<QString>(*this, name, fromJsonString, "Utf16Base64", fromUtf16);
}

std::optional<QByteArray> JsonObject::bytes(QByteArrayView name)
{
    return oneOf<QByteArray>(*this, name, jsonvalue::bytes, "Base64", fromBase64);
}

std::optional<qint64> JsonObject::integer(QByteArrayView name, qint64 least, qint64 most)
{
    const auto value = given(name);
    if (!value)
        return std::nullopt;
    bool ok = false;
    const qint64 number = value->toLongLong(&ok);
    if (ok && number >= least && number <= most)
        return number;
    note(LineCode::WrongMember, name);
    return std::nullopt;
}

std::optional<double> JsonObject::real(QByteArrayView name, double least, double most)
{
    const auto value = given(name);
    if (!value)
        return std::nullopt;
    bool ok = false;
    const double number = value->toDouble(&ok);
    if (ok && number >= least && number <= most)
        return number;
    note(LineCode::WrongMember, name);
    return std::nullopt;
}

std::optional<bool> JsonObject::flag(QByteArrayView name)
{
    const auto value = given(name);
    if (!value)
        return std::nullopt;
    if (*value == "true" || *value == "false")
        return *value == "true";
    note(LineCode::WrongMember, name);
    return std::nullopt;
}

void JsonObject::require(QByteArrayView name, QByteArrayView other)
{
    if (!find(name) && (other.isEmpty() || !find(other)))
        note(LineCode::MissingMember, name);
}

} // namespace dlo
