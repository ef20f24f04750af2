// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/sendfacts.h"

#include "masking/maskmarker.h"
#include "redrive/redriver.h"
#include "redrive/transactionid.h"

#include <algorithm>

namespace dlo {

namespace {

void applyCopyRules(std::vector<Header> &headers, const std::vector<Header> &own, const Capabilities &can)
{
    if (const QString &type = can.pushed.foreignHeaderType; !type.isEmpty()) {
        for (Header &header : headers) {
            if (!can.headers.type(header.type) && std::ranges::contains(own, header))
                header.type = type;
        }
    }
    if (const auto &row = can.pushed.keepTimeRow; row && !std::ranges::contains(headers, row->name, &Header::name))
        headers.push_back(*row);
}

} // namespace

SendFacts sendFacts(const RedriveRequest &request, const Capabilities &can, const Broker::PayloadCheck &check,
                    const Secret &key, const RepublishRules &republish)
{
    const auto &letter = request.letter;
    OutgoingMessage message = republish.messageOf(request);
    applyCopyRules(message.headers, message.ownHeaders, can);
    const auto &payload = message.payload;
    const HeaderRules &rules = can.headers;
    const auto refusal = check(payload);
    const auto problems = headerrules::problems(rules, message.headers, message.ownHeaders);
    // Only edits count, so stripping failure headers does not change the id.
    const auto changed = Redriver::changedHeaders(rules, {.headers = message.ownHeaders}, request.headers);
    qsizetype bytes = payload.size();
    for (const Header &header : message.headers)
        bytes += header.name.size() + header.type.size() + (header.value ? header.value->size() : 0);
    // Two repairs of an encrypted letter have one shared id. That must not swallow a second one that is wanted, and the
    // broker has to say when it drops one.
    const bool mayShare = letter.protection == Protection::Plain || (can.tellsDuplicates && !request.knowsSentBefore);
    QString id = sharedTransactionId(letter, payload, changed);
    QString other = derivedTransactionId(letter, payload, key, changed);
    if (request.ids == IdScheme::PerJournal || !mayShare)
        std::swap(id, other);
    QStringList others{other};
    if (letter.protection != Protection::Plain)
        others.append(legacyTransactionId(letter, payload));
    if (const auto &wrapped = request.isUnwrapped ? request.wrappedPayload : request.payload;
        wrapped && message.isUnwrapped)
        others << sharedTransactionId(letter, *wrapped, changed)
               << derivedTransactionId(letter, *wrapped, key, changed);
    QString code;
    qsizetype offset = -1;
    if (maskmarker::isIntroduced(letter, payload, message.headers)) {
        code = maskmarker::refusalCode;
    } else if (refusal) {
        code = refusal->code;
        offset = refusal->offset;
    } else if (!problems.empty()) {
        code = problems.front().code;
    }
    return {.transactionId = id,
            .otherTransactionIds = others,
            .refusal = code,
            .refusalOffset = offset,
            .bytes = bytes,
            .message = std::move(message)};
}

} // namespace dlo
