// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/list/statedredrive.h"

#include "payload/fields/headerfield.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

std::optional<StatedRedrive> StatedRedrive::of(const DeadLetter &letter, const MaskRules &masks)
{
    constexpr qsizetype longestStatedText = 400; // bytes; anyone can write these headers
    constexpr EpochMs latest = 253'402'300'799'000; // the end of the year 9999
    // A broker's client also finds the count and the ID in a wrapped message.
    const auto text = [&](const QString &header, const QString &otherwise = {}) {
        if (masks.masksHeader(header))
            return QString();
        const auto value = headerValue(letter.headers, header);
        return value ? QString::fromUtf8(value->left(longestStatedText)) : otherwise.left(longestStatedText);
    };
    // Without headers, the transaction ID shows it: "fix-" is this program's republish and "dlq:" a broker's replay.
    const bool isByBroker = letter.transactionId.startsWith("dlq:"_L1);
    const bool hasRedriveId = isByBroker || letter.transactionId.startsWith("fix-"_L1);
    const int count = text(u"x-dlo-redrives"_s, QString::number(letter.redrives)).toInt();
    const EpochMs at = text(u"x-dlo-redriven-at"_s).toLongLong();
    // A restore from the trash has an ID too. Where copies have headers, only the count tells the two apart.
    if (count <= 0 && (!hasRedriveId || headerValue(letter.headers, u"x-dlo-redrive-id"_s)))
        return std::nullopt;
    return StatedRedrive{.count = std::max(count, 1),
                         .isByBroker = isByBroker,
                         .at = at > 0 && at <= latest ? std::optional(at) : std::nullopt,
                         .from = text(u"x-dlo-redriven-from"_s),
                         .id = text(u"x-dlo-redrive-id"_s, hasRedriveId ? letter.transactionId : QString())};
}

} // namespace dlo
