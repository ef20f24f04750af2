// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/json/jsonduplicates.h"

#include "base/json/jsonpieces.h"
#include "base/json/jsonstring.h"

#include <QHash>

#include <algorithm>
#include <optional>
#include <utility>

namespace dlo {

std::vector<JsonRange> duplicateKeys(QStringView text, size_t limit)
{
    std::vector<JsonRange> duplicates;
    // For each open bracket, the first occurrence of each key until it has been reported.
    std::vector<QHash<QByteArray, std::optional<JsonRange>>> open;
    const auto addKey = [&](JsonRange key) {
        const QByteArray name
            = jsonstring::unescape(text.sliced(key.from, key.to - key.from).toUtf8(), jsonstring::LoneSurrogate::Keep);
        const auto known = open.back().find(name);
        if (known == open.back().end()) {
            open.back().insert(name, key);
            return;
        }
        if (const auto first = std::exchange(*known, std::nullopt))
            duplicates.push_back(*first);
        duplicates.push_back(key);
    };
    std::optional<JsonRange> string; // the previous piece, if it was one
    walkJson(text, [&](JsonPiece piece, qsizetype offset, qsizetype size) {
        if (piece == JsonPiece::Open)
            open.emplace_back();
        else if (piece == JsonPiece::Close && !open.empty())
            open.pop_back();
        else if (piece == JsonPiece::Colon && string && !open.empty())
            addKey(*string);
        string.reset();
        if (piece == JsonPiece::String && size >= 2)
            string = JsonRange{.from = offset, .to = offset + size};
        return duplicates.size() < limit;
    });
    std::ranges::sort(duplicates, {}, &JsonRange::from);
    return duplicates;
}

} // namespace dlo
