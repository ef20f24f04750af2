// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/diagnosis/cause/eventtype.h"

#include "messages/diagnosis/cause/payloadstrings.h"
#include "messages/diagnosis/fieldrole.h"

#include <algorithm>
#include <array>
#include <span>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

struct TypePlace
{
    QByteArrayView member;
    QByteArrayView sign; //!< the text must contain it too
    int depth = 1;
    QByteArrayView outerMember = {};
};

//! In order of precedence.
constexpr std::array typePlaces{
    TypePlace{"type", "specversion"}, // CloudEvents
    TypePlace{"detail-type", "source"}, // EventBridge
    TypePlace{"messageType", "urn:message:", 2, "messageType"}, // MassTransit; the class is before its interfaces
    TypePlace{"eventName", "eventSource", 3, "Records"}, // S3, DynamoDB
    TypePlace{"op", "source", 2, "payload"}, // Debezium, with schemas
    TypePlace{"task", "kwargs"}, // Celery, protocol 1
    TypePlace{"actor_name", "queue_name"}, // Dramatiq
    TypePlace{"displayName", "maxTries"}, // Laravel
    TypePlace{"displayName", "CallQueuedHandler"},
    TypePlace{"job_class", "job_id"}, // Active Job
    TypePlace{"wrapped", "jid"}, // Active Job in Sidekiq
    TypePlace{"class", "args"}, // Sidekiq, Resque
    TypePlace{"jobtype", "jid"}, // Faktory
    TypePlace{"notificationType", "\"mail\""}, // SES
};

//! In a known place, a name with digits is no ID.
QString conventionalType(QByteArrayView text)
{
    constexpr qsizetype longest = 150;
    QString type = QString::fromUtf8(text).simplified().remove("urn:message:"_L1);
    return type.size() <= longest ? type.replace(" ["_L1, "["_L1) : QString(); // see CauseKey::parse()
}

} // namespace

bool looksLikeEventType(QByteArrayView text)
{
    constexpr qsizetype longest = 150;
    constexpr qsizetype mostSpaces = 5;
    const auto isDigit = [](char c) { return c >= '0' && c <= '9'; };
    const auto areDigits = [&](char first, char second) { return isDigit(first) && isDigit(second); };
    return !text.isEmpty() && text.size() <= longest && text.count(' ') <= mostSpaces && !text.contains('@')
        && std::ranges::count_if(text, isDigit) <= 2 && std::ranges::adjacent_find(text, areDigits) == text.end();
}

PayloadTypes PayloadTypes::of(QByteArrayView json)
{
    PayloadTypes types;
    int bestRank = 0;
    std::span<const TypePlace> betterPlaces = typePlaces;
    forEachPayloadString(json, [&](const PayloadString &each) {
        const auto isHere = [&](const TypePlace &place) {
            return place.depth == each.depth && place.member == each.member
                && (place.depth == 1 || place.outerMember == each.outerMember) && json.contains(place.sign);
        };
        if (const auto place = each.isName ? betterPlaces.end() : std::ranges::find_if(betterPlaces, isHere);
            place != betterPlaces.end()) {
            types.conventional = conventionalType(each.text);
            betterPlaces = {betterPlaces.begin(), place};
        }
        const bool isInEnvelope = each.depth == 1
            || (each.depth == 2 && (each.outerMember.startsWith("meta") || each.outerMember.startsWith("header")));
        if (each.isName || !isInEnvelope || !fieldrole::isEventTypeName(each.member) || !looksLikeEventType(each.text)
            || each.text == "Notification") // the envelope of SNS
            return;
        const QLatin1StringView name(each.member);
        const int rank = 1 + int(name.contains("type"_L1, Qt::CaseInsensitive))
            + 2 * int(name.contains("event"_L1, Qt::CaseInsensitive));
        if (rank > bestRank) {
            bestRank = rank;
            types.named = QString::fromUtf8(each.text).simplified();
        }
    });
    return types;
}

QString eventCodeInPayload(QByteArrayView json)
{
    constexpr qsizetype longest = 150;
    QString code;
    forEachPayloadString(json, [&](const PayloadString &each) {
        const QByteArrayView name = each.isName ? each.text : each.member;
        if (!code.isEmpty() || each.depth != 1 || !QLatin1StringView(name).contains("type"_L1, Qt::CaseInsensitive)
            || !fieldrole::isEventTypeName(name))
            return;
        QByteArrayView value = each.text;
        if (each.isName) {
            value = each.rest.sliced(1).left(longest).trimmed();
            value = {value.begin(), std::ranges::find_if(value, [](char c) { return c < '0' || c > '9'; })};
        }
        if (value.size() <= longest && !value.contains('@') && value != "Notification")
            code = QString::fromUtf8(value).simplified();
    });
    return code;
}

QString eventTypeInHeaders(const std::vector<Header> &headers)
{
    static constexpr std::array names{"type"_L1,       "ce_type"_L1,    "ce-type"_L1,     "cloudEvents_type"_L1,
                                      "eventType"_L1,  "event_type"_L1, "event-type"_L1,  "x-event-type"_L1,
                                      "__TypeId__"_L1, "task"_L1,       "messageType"_L1, "rbs2-msg-type"_L1};
    for (const Header &header : headers) {
        const auto isName
            = [&header](QLatin1StringView name) { return header.name.compare(name, Qt::CaseInsensitive) == 0; };
        if (header.value && std::ranges::any_of(names, isName) && looksLikeEventType(*header.value))
            return QString::fromUtf8(*header.value).simplified();
    }
    return {};
}

QString conventionalTypeInHeaders(const std::vector<Header> &headers)
{
    static constexpr std::array names{"ce_type"_L1,
                                      "ce-type"_L1,
                                      "cloudEvents_type"_L1,
                                      "cloudEvents:type"_L1,
                                      "NServiceBus.EnclosedMessageTypes"_L1,
                                      "MT-MessageType"_L1,
                                      "rbs2-msg-type"_L1,
                                      "cap-msg-name"_L1,
                                      "__TypeId__"_L1,
                                      "JavaType"_L1};
    const bool isCelery = std::ranges::contains(headers, "lang"_L1, &Header::name);
    QString other;
    for (const Header &header : headers) {
        const QByteArray value = header.value.value_or(QByteArray());
        // .NET lists the interfaces after a semicolon, and names the assembly and its version after a comma.
        if (std::ranges::contains(names, header.name) || (isCelery && header.name == "task"_L1))
            return conventionalType(value.split(';').constFirst().split(',').constFirst());
        const bool isOfEvent = header.name.contains("event"_L1, Qt::CaseInsensitive)
            || header.name.contains("type"_L1, Qt::CaseInsensitive);
        if (other.isEmpty() && isOfEvent && fieldrole::isEventTypeName(header.name.toUtf8())
            && looksLikeEventType(value))
            other = QString::fromUtf8(value).simplified();
    }
    return other;
}

} // namespace dlo
