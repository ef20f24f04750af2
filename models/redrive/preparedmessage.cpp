// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/preparedmessage.h"

#include "masking/maskmarker.h"
#include "redrive/redriver.h"
#include "redrive/transactionid.h"
#include "brokers/messageidentity.h"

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

void assignIds(PreparedMessage &message, const RedriveRequest &request, const Capabilities &can, const Secret &key)
{
    const DeadLetter &letter = request.letter;
    const OutgoingMessage &content = message.content;
    const PushItem &item = message.item;
    // Two repairs of an encrypted letter have one shared ID. That must not swallow a second one that is wanted, and the
    // broker has to say when it drops one.
    const bool mayShare = letter.protection == Protection::Plain || (can.tellsDuplicates && !request.knowsSentBefore);
    QStringList ids; // the last one is used
    const auto add
        = [&](const DeadLetter &of, QByteArrayView payload, const std::optional<std::vector<Header>> &headers) {
              ids << derivedTransactionId(of, payload, key, headers) << sharedTransactionId(of, payload, headers);
              if (request.ids == IdScheme::PerJournal || !mayShare)
                  ids.swapItemsAt(ids.size() - 2, ids.size() - 1);
          };
    // Only edits count, so stripping failure headers does not change the ID.
    const auto edited = Redriver::changedHeaders(can.headers, {.headers = content.ownHeaders}, request.headers);
    if (letter.protection != Protection::Plain)
        ids.append(legacyTransactionId(letter, item.payload));
    if (const auto &wrapped = request.isUnwrapped ? request.wrappedPayload : request.payload;
        wrapped && (content.isUnwrapped || !content.resetInPayload.isEmpty()))
        add(letter, *wrapped, edited);
    add(letter, item.payload, edited);

    // A FIFO queue deduplicates across its groups, and the row ID of an import says nothing about its headers.
    const bool isOtherSend = request.action == RedriveAction::Push || item.to.partition != item.origin.partition;
    if (isOtherSend && can.deadLetterQueues && can.deduplication != Deduplication::None
        && request.ids == IdScheme::Shared) {
        auto all = item.headers;
        all.push_back({item.to.partition, item.traceId});
        add(letter, item.payload, all);
    }
    if (const QByteArray record = can.numbersPartitions && request.action == RedriveAction::Republish
            ? recordIdentity(letter, content.unedited)
            : QByteArray();
        !record.isEmpty()) {
        const DeadLetter original{.rowId = QString::fromLatin1(record.toHex())};
        add(original, ids.constLast().toLatin1(), std::nullopt);
        message.originPrefix = transactionIdPrefix(original);
    } else if (can.identity == Identity::Weak && request.action == RedriveAction::Republish) {
        message.originPrefix = transactionIdPrefix(letter); // its row ID is the same in every DLQ
    }
    message.item.transactionId = ids.takeLast();
    message.otherTransactionIds = ids;
}

} // namespace

PushItem pushItemOf(const Verdict &verdict, const DeadLetter &letter, QByteArray payload, std::vector<Header> headers)
{
    return {.to = verdict.to,
            .transactionId = verdict.newTransactionId,
            .payload = std::move(payload),
            .headers = std::move(headers),
            .traceId = letter.traceId,
            .isRestore = verdict.action == RedriveAction::Push && verdict.to.queue == letter.address.queue,
            .redrivenFrom = letter.address.queue + u'@' + letter.messageId,
            .origin = letter.origin()};
}

PreparedMessage prepareMessage(const RedriveRequest &request, const Capabilities &can,
                               const Broker::PayloadCheck &check, const Secret &key, const RepublishRules &republish)
{
    PreparedMessage message{.content = republish.messageOf(request)};
    OutgoingMessage &content = message.content;
    applyCopyRules(content.headers, content.ownHeaders, can);
    message.item = pushItemOf(request.verdict(), request.letter, content.payload,
                              headerrules::toSend(can.headers, content.headers));
    if (can.hasExchanges) {
        message.item.origin = republish.originOf(request.letter);
        message.item.route = request.copy.route;
    }
    assignIds(message, request, can, key);
    message.bytes = content.payload.size();
    for (const Header &header : content.headers)
        message.bytes += header.name.size() + header.type.size() + (header.value ? header.value->size() : 0);

    if (content.lacksOriginal) {
        message.refusal = {VerdictCode::NoOriginal};
    } else if (maskmarker::isIntroduced(request.letter, content.payload, content.headers)) {
        message.refusal = {VerdictCode::BrokerRule, maskmarker::refusalCode};
    } else if (const auto refusal = check(content.payload)) {
        message.refusal = {VerdictCode::BrokerRule, refusal->code};
        message.refusalOffset = refusal->offset;
    } else if (const auto problems = headerrules::problems(can.headers, content.headers, content.ownHeaders);
               !problems.empty()) {
        message.refusal = {VerdictCode::BrokerRule, problems.front().code};
    }
    return message;
}

} // namespace dlo
