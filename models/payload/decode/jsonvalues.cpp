// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/decode/jsonvalues.h"

#include "base/json/jsonstring.h"

#include <charconv>

namespace dlo::codec {

std::expected<JsonValues, DecodeProblem> JsonValues::parse(QByteArrayView text)
{
    auto index = ofView(text);
    if (!index) {
        return problem(Code::NotJson, index.error().offset);
    }
    if (const auto lone = jsonstring::firstLoneSurrogate(text); lone >= 0) {
        return problem(Code::BadValue, lone);
    }
    return JsonValues(std::move(*index));
}

QByteArray JsonValues::string(Index i) const
{
    return jsonstring::unescape(token(i), jsonstring::LoneSurrogate::Keep);
}

std::vector<JsonValues::Index> JsonValues::children(Index i) const
{
    std::vector<Index> result;
    forEach(i, [&](Index name, Index /*value*/) {
        result.push_back(name);
        return true;
    });
    return result;
}

std::optional<JsonValues::Index> JsonValues::member(Index object, QByteArrayView key) const
{
    std::optional<Index> found;
    forEach(object, [&](Index name, Index value) {
        if (name != value && string(name) == key) {
            found = value;
        }
        return !found;
    });
    return found;
}

std::optional<QByteArray> JsonValues::memberString(Index object, QByteArrayView key) const
{
    const auto value = member(object, key);
    return value && isString(*value) ? std::optional(string(*value)) : std::nullopt;
}

std::optional<qint64> JsonValues::integer(Index i) const
{
    qint64 value = 0;
    const auto digits = token(i);
    const auto [stop, error] = std::from_chars(digits.begin(), digits.end(), value);
    return error == std::errc() && stop == digits.end() ? std::optional(value) : std::nullopt;
}

} // namespace dlo::codec
