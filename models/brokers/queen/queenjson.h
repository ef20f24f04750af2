// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/jsonread.h"

namespace dlo::queen {

using namespace jsonread;

//! For a name that a user chose, which may be written with escapes. A value of no kind if it is absent.
[[nodiscard]] inline JsonValue memberNamed(const JsonValue &object, const QString &name)
{
    JsonValue found;
    for (const auto &[key, value] : JsonMembers(object).inOrder()) {
        if (key == name)
            found = value;
    }
    return found;
}

//! Small enough for sums, for milliseconds and for a JSON number.
[[nodiscard]] inline std::optional<qint64> boundedCount(const JsonMembers &members, QByteArrayView key)
{
    constexpr qint64 largest = qint64(1) << 44;
    const auto count = members.count(key);
    return count < largest ? count : std::nullopt;
}

//! A queue's options, in a response of GET /api/v1/resources/queues/:queue or /api/v1/status/queues/:queue.
[[nodiscard]] inline JsonMembers optionsIn(JsonMembers response)
{
    return response.has("options") ? response.object("options") : response.object("queue").object("config");
}

} // namespace dlo::queen
