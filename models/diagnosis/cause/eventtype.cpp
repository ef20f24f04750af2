// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "diagnosis/cause/eventtype.h"

#include "diagnosis/cause/payloadstrings.h"
#include "diagnosis/fieldrole.h"

#include <algorithm>
#include <array>

using namespace Qt::StringLiterals;

namespace dlo {

bool looksLikeEventType(QByteArrayView text)
{
    constexpr qsizetype longest = 150;
    constexpr qsizetype mostSpaces = 5;
    const auto isDigit = [](char c) { return c >= '0' && c <= '9'; };
    const auto areDigits = [&](char first, char second) { return isDigit(first) && isDigit(second); };
    return !text.isEmpty() && text.size() <= longest && text.count(' ') <= mostSpaces && !text.contains('@')
        && std::ranges::count_if(text, isDigit) <= 2 && std::ranges::adjacent_find(text, areDigits) == text.end();
}

QString eventTypeInPayload(QByteArrayView json)
{
    QString type;
    int bestRank = 0;
    forEachPayloadString(json, [&](const PayloadString &each) {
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
            type = QString::fromUtf8(each.text).simplified();
        }
    });
    return type;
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

} // namespace dlo
