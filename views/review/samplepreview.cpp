// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/review/samplepreview.h"

#include "payload/fields/decodedmessage.h"
#include "payload/fields/headerchanges.h"
#include "payload/decode/registrycodec.h"
#include "redrive/plan/messagechange.h"

namespace dlo {

SamplePreview previewOf(const DeadLetter &letter, const std::optional<Change> &change,
                        const Broker::PayloadCheck &check, const RepublishRules &rules, bool keepsRetryState)
{
    using Trouble = SamplePreview::Trouble;
    if (!letter.payload.isPresent())
        return {.trouble = Trouble::NotTold};
    if (letter.protection == Protection::Envelope)
        return {.trouble = Trouble::Closed};
    const auto original = rules.decoder().originalOf(letter);
    const auto before = original ? original->payload : letter.payload.bytes();
    SamplePreview preview{.sent = before, .wrapper = original ? letter.payload.bytes() : QByteArray()};
    const DeadLetter message = withOriginal(letter, original);
    const SchemaContext schemas = rules.changeContextOf(message);
    std::optional<std::vector<Header>> headers;
    std::vector<DecoderId> decoders;
    if (change) {
        auto changed = applyChange(*change, message, rules);
        if (!changed)
            return {.trouble = Trouble::DoesNotApply, .refusal = std::move(changed.error())};
        preview.isChanged = !changed->unchanged;
        preview.places = changed->places;
        decoders = changed->decoders;
        preview.sent = std::move(changed->bytes);
        headers = std::move(changed->headers);
    }
    if (headers) {
        const QStringList names = changedHeaderNames(message.headers, *headers);
        preview.headersBefore = headersNamed(message.headers, names);
        preview.headersAfter = headersNamed(*headers, names);
    }
    auto request = RedriveRequest::republish(letter, preview.sent, letter.home(), true, false, headers);
    request.isUnwrapped = original.has_value();
    request.copy.keepsRetryState = keepsRetryState;
    preview.sent = rules.messageOf(request).payload;
    preview.isChanged = preview.isChanged || preview.sent != before;
    preview.brokerRefusal = check ? check(preview.sent) : std::nullopt;
    preview.trouble = preview.brokerRefusal ? Trouble::BrokerRefuses : Trouble::None;
    if (change && change->changesPayloads() && (!decoders.empty() || DecodedMessage::isConfigured(before, schemas))) {
        const auto decodedBefore = change->decoded(before, decoders, schemas);
        const auto decodedAfter = change->decoded(preview.sent, decoders, schemas);
        preview.isDecoded = decodedBefore && decodedAfter;
        if (decodedBefore && decodedAfter)
            preview.comparison = payloadtext::compare(decodedBefore->text(), decodedAfter->text());
        preview.isRewritten = preview.isChanged && decodedBefore && decodedBefore->rewrites();
    }
    if (!preview.isDecoded)
        preview.comparison = payloadtext::compare(before, preview.sent);
    return preview;
}

} // namespace dlo
