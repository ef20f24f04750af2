// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/verification/eventid.h"

#include <algorithm>
#include <ranges>

namespace dlo {

namespace {

//! "event_id", "eventId" and "Event-ID" are one name.
bool isNamedOneOf(QByteArrayView name, QLatin1StringView names)
{
    constexpr qsizetype longestName = 40;
    QByteArray plain = name.left(longestName).toByteArray().toLower();
    plain.removeIf([](char c) { return c < 'a' || c > 'z'; });
    return std::ranges::contains(names.tokenize(QLatin1Char(' ')), QLatin1StringView(plain));
}

constexpr QLatin1StringView eventIdNames("eventid eventuuid messageid msgid idempotencykey deduplicationid ceid "
                                         "nservicebusmessageid rbsmsgid");

QByteArray eventIdIn(const JsonIndex &json, JsonIndex::Token object, EventIdFields fields, bool isOutermost)
{
    // With its quotes. A shorter "id" is more often that of a business record.
    constexpr qsizetype shortestGenerated = 18;
    QByteArray found;
    json.forEach(object, [&](JsonIndex::Token nameToken, JsonIndex::Token value) {
        const QByteArrayView name = json.token(nameToken);
        if (json.isObject(value) && isOutermost
            && isNamedOneOf(name, QLatin1StringView("metadata meta header headers envelope event"))) {
            found = eventIdIn(json, value, fields, false);
        } else if (json.isString(value) || json.kind(value) == JsonTokenKind::Number) {
            const QByteArrayView text = json.token(value);
            if ((isNamedOneOf(name, eventIdNames) && text != R"("")")
                || (fields == EventIdFields::Any && isNamedOneOf(name, QLatin1StringView("id uuid guid"))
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
