// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/verification/eventid.h"

#include "base/core/needle.h"

#include <algorithm>
#include <array>
#include <ranges>
#include <span>
#include <string_view>

namespace dlo {

namespace {

//! "event_id", "eventId" and "Event-ID" are one name.
bool isNamedOneOf(QByteArrayView name, std::span<const std::string_view> names)
{
    std::array<char, 40> plain{};
    size_t size = 0;
    for (const char c : name.left(plain.size())) {
        plain[size] = asciiLower(c);
        size += plain[size] >= 'a' && plain[size] <= 'z' ? 1 : 0;
    }
    return std::ranges::contains(names, std::string_view(plain.data(), size));
}

constexpr auto eventIdNames
    = std::to_array<std::string_view>({"eventid", "eventuuid", "messageid", "msgid", "idempotencykey",
                                       "deduplicationid", "ceid", "nservicebusmessageid", "rbsmsgid"});
constexpr auto eventMetadataNames
    = std::to_array<std::string_view>({"metadata", "meta", "header", "headers", "envelope", "event"});
constexpr auto generalIdNames = std::to_array<std::string_view>({"id", "uuid", "guid"});

QByteArray eventIdIn(const JsonIndex &json, JsonIndex::Token object, EventIdFields fields, bool isOutermost)
{
    // With its quotes. A shorter "id" is more often that of a business record.
    constexpr qsizetype shortestGenerated = 18;
    QByteArray found;
    json.forEach(object, [&](JsonIndex::Token nameToken, JsonIndex::Token value) {
        const QByteArrayView name = json.token(nameToken);
        if (json.isObject(value) && isOutermost && isNamedOneOf(name, eventMetadataNames)) {
            found = eventIdIn(json, value, fields, false);
        } else if (json.isString(value) || json.kind(value) == JsonTokenKind::Number) {
            const QByteArrayView text = json.token(value);
            if ((isNamedOneOf(name, eventIdNames) && text != R"("")")
                || (fields == EventIdFields::Any && isNamedOneOf(name, generalIdNames)
                    && text.size() >= shortestGenerated))
                found = text.toByteArray();
        }
        return found.isEmpty();
    });
    return found;
}

QByteArray eventIdIn(const std::vector<Header> &headers)
{
    const auto header = std::ranges::find_if(
        headers, [](const Header &each) { return isNamedOneOf(each.name.toUtf8(), eventIdNames); });
    return header == headers.end() ? QByteArray() : header->value.value_or(QByteArray());
}

} // namespace

QByteArray eventIdOf(FieldReader &message, EventIdFields fields)
{
    if (const JsonIndex *json = message.decoded() ? message.decoded()->json() : nullptr; json && json->isObject(0)) {
        if (QByteArray id = eventIdIn(*json, 0, fields, true); !id.isEmpty())
            return id;
    }
    if (QByteArray id = eventIdIn(message.letter().headers()); !id.isEmpty())
        return id;
    return eventIdIn(message.packedHeaders());
}

QByteArray eventIdOf(const std::vector<Header> &headers, const std::vector<BodyLayer> &layers)
{
    for (const BodyLayer &layer : layers | std::views::reverse) {
        const auto json = JsonIndex::of(layer.text.size() <= JsonIndex::maxText ? layer.text : QByteArray());
        if (!json || !json->isObject(0))
            continue;
        if (QByteArray id = eventIdIn(*json, 0, EventIdFields::Explicit, true); !id.isEmpty())
            return id;
    }
    QByteArray id = eventIdIn(headers);
    id.detach(); // it may point into a block of messages
    return id;
}

} // namespace dlo
