// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/preparedmessage.h"

#include "base/core/messagememo.h"
#include "brokers/failures/failureformats.h"
#include "brokers/restore.h"
#include "payload/fields/headerchanges.h"
#include "payload/fields/maskmarker.h"
#include "redrive/redriver.h"
#include "redrive/recordtime.h"
#include "redrive/transactionid.h"
#include "journal/entries/recordorigin.h"
#include "payload/chain/decoderchain.h"
#include "payload/fields/decodedmessage.h"
#include "redrive/changerefusal.h"
#include "payload/chain/encryptedvalue.h"
#include "payload/chain/decryption.h"
#include "payload/fields/changedpaths.h"
#include "payload/fields/headerfield.h"
#include "redrive/verification/copymatcher.h"

#include <algorithm>
#include <QRegularExpression>
#include <QStringDecoder>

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

//! Percent-encoded JSON Pointers and header places, separated by commas. "*" is the whole payload.
constexpr QLatin1StringView changedHeader("x-dlo-changed");

//! False if there is no room for it.
bool addTextHeader(OutgoingMessage &content, QLatin1StringView name, const QByteArray &value, const HeaderRules &rules)
{
    const auto text = std::ranges::find(rules.types, HeaderForm::Text, &HeaderType::form);
    const QString type = text != rules.types.end() ? text->name
        : rules.types.empty()                      ? QString()
                                                   : rules.types.front().name;
    auto headers = content.headers;
    headers.push_back({name, type, value});
    if (!headerrules::problems(rules, headers, content.ownHeaders).empty())
        return false;
    content.headers = std::move(headers);
    return true;
}

//! So that the copy itself tells every data folder where it must not be changed again.
void recordChange(OutgoingMessage &content, const QByteArrayList &paths, const HeaderRules &rules)
{
    constexpr qsizetype longestRecord = 200; // bytes
    QByteArrayList encoded;
    for (const QByteArrayList all = recordedChanges(content.headers) + paths; const QByteArray &path : all) {
        if (const QByteArray each = path.isEmpty() ? QByteArray("*") : path.toPercentEncoding("/*:");
            !encoded.contains(each))
            encoded += each;
    }
    if (encoded.join(',').size() > longestRecord) {
        encoded.removeIf([](const QByteArray &each) { return !isHeaderPlace(each); });
        encoded.prepend("*");
    }
    std::erase_if(content.headers, [](const Header &header) { return header.name == changedHeader; });
    addTextHeader(content, changedHeader, encoded.join(','), rules);
}

//! Nothing tells it from an earlier or later message with the same content.
bool isAnonymous(const DeadLetter &letter, const RepublishRules &rules)
{
    return letter.messageId.isEmpty() && letter.transactionId.isEmpty() && !letter.enqueuedAt && !letter.failureTime()
        && CopyMatcher::identityOf(letter, rules.reading().read(letter.headers, letter.payload.view())).id() == 0;
}

//! A broker or a wrapper may have told the source and error, which a copy in a DLQ would then lack.
void keepFailureData(OutgoingMessage &content, const DeadLetter &letter, const Capabilities &can,
                     const FailureRules &rules)
{
    const Failure stated = rules.read(headerrules::toSend(can.headers, content.headers), content.payload);
    const auto add = [&](QLatin1StringView name, const QString &value) {
        if (!value.isEmpty() && !addTextHeader(content, name, value.toUtf8(), can.headers))
            content.losesFailureData = true;
    };
    if (stated.sourceQueue.isEmpty() && !stated.route && stated.position.value_or(OriginPosition()).topic.isEmpty())
        add(failures::keptSourceHeader, letter.sourceQueue);
    if (stated.error.isEmpty() && stated.history.empty() && letter.protection == Protection::Plain)
        add(failures::keptErrorHeader, letter.error);
}

void setCodecHeaders(std::vector<Header> &headers, const HeaderValues &values, const HeaderRules &rules)
{
    for (const auto &[name, value] : values.asKeyValueRange()) {
        if (const auto last = std::ranges::find(headers.rbegin(), headers.rend(), name, &Header::name);
            last != headers.rend())
            last->value = value;
        else
            headers.push_back({name, rules.types.empty() ? QString() : rules.types.front().name, value});
    }
}

QSet<QString> encryptedPlacesOf(const DecoderStack &stack)
{
    static const QRegularExpression index(QStringLiteral(R"(/\d+(?=/|$))"));
    const auto outermost
        = std::ranges::find_if(stack.layers(), [](const auto &layer) { return layer.decoded.isDecrypted; });
    if (outermost == stack.layers().end())
        return {};
    QStringList fields = outermost->decoded.decryptedFields;
    fields.replaceInStrings(index, QString());
    return fields.isEmpty() ? QSet{QString()} : QSet(fields.cbegin(), fields.cend());
}

//! The user has put readable text in place of the encrypted bytes themselves.
bool replacesCipherText(const OutgoingMessage &content, const SchemaContext &context)
{
    if (context.chain->settings().has(DecoderId::Codec) || EncryptedValue::mayBeIn(content.payload)
        || !decodedText(content.payload))
        return false;
    const auto before = DecodedMessage::configured(content.unedited, context);
    return before && before->isDecrypted();
}

//! Decodes the outgoing payload as its consumer will, for what the encrypted bytes do not show.
LetterRefusal applyDecoders(OutgoingMessage &content, const RedriveRequest &request, const Capabilities &can,
                            const RepublishRules &rules)
{
    const bool wantsPlainText = request.copy.sendsPlainText;
    if ((content.payload == content.unedited && !wantsPlainText) || request.letter.protection == Protection::Envelope)
        return {};
    DeadLetter original = request.letter;
    original.payload = Slice::of(content.unedited.isEmpty() ? content.payload : content.unedited);
    original.headers = content.ownHeaders;
    const SchemaContext context = rules.decoder().contextOf(original);
    if (!context.chain)
        return wantsPlainText ? letterRefusalOf({.code = Refusal::Code::NotDecrypted}) : LetterRefusal();
    const auto decoded = DecodedMessage::configured(content.payload, context);
    if (!(decoded && decoded->isDecrypted()) && replacesCipherText(content, context)) {
        content.plainText = content.payload;
        content.isSentDecrypted = true;
        return {};
    }
    if (!decoded) // an edit of the stored bytes need not fit the built-in decoders
        return wantsPlainText || context.chain->settings().has(DecoderId::Codec) ? letterRefusalOf(decoded.error())
                                                                                 : LetterRefusal();
    if (decoded->isDecrypted())
        content.plainText = *decoded->outer().plainText();
    if (wantsPlainText && (!content.plainText || !decoded->encryptedFields().isEmpty()))
        return letterRefusalOf({.code = Refusal::Code::NotDecrypted});
    content.isSentDecrypted = wantsPlainText;
    if (content.isSentDecrypted) {
        const auto plain = decoded->withoutEncryption();
        if (!plain)
            return letterRefusalOf({.code = Refusal::Code::NotEncodable});
        if (std::ranges::any_of(decoded->envelopes(), EncryptedValue::hasPlainMembers))
            return letterRefusalOf(
                {.code = Refusal::Code::DecoderFailed,
                 .detail = Decryption::tr("Plain text would lose the fields beside the cipher text.")});
        content.payload = *plain;
    } else {
        content.encryptedPlaces = encryptedPlacesOf(decoded->outer());
        for (const auto &layer : decoded->outer().layers())
            setCodecHeaders(content.headers, layer.decoded.newHeaders, can.headers);
    }
    if (!maskmarker::isIntroduced({}, decoded->text(), {}))
        return {};
    const auto before = DecodedMessage::configured(content.unedited, context);
    original.payload = Slice::of(before ? before->text() : QByteArray());
    return maskmarker::isIntroduced(original, decoded->text(), {})
        ? LetterRefusal{VerdictCode::BrokerRule, maskmarker::refusalCode}
        : LetterRefusal();
}

//! A mapping reads the stored bytes, so it cannot take such a wrapper apart.
bool isEncodedWrapper(DeadLetter letter, const RepublishRules &rules)
{
    const QByteArray stored = letter.payload.bytes();
    const auto encoding = QStringConverter::encodingForData(stored, u'{');
    const auto text = encoding ? QString(QStringDecoder(*encoding).decode(stored)).toUtf8()
                               : decodedText(stored, rules.decoder().contextOf(letter));
    if (!text || *text == letter.payload.view())
        return false;
    letter.payload = Slice::of(*text);
    return rules.decoder().originalOf(letter).has_value();
}

void assignIds(PreparedMessage &message, const DeadLetter &letter, const QByteArray &sent,
               const RedriveRequest &request, const Capabilities &can, const Secret &key)
{
    const OutgoingMessage &content = message.content;
    const PushItem &item = message.item;
    // Two repairs of an encrypted letter have one shared ID. That must not swallow a second one that is wanted, and the
    // broker has to say when it drops one.
    const bool mayShare
        = letter.protection == Protection::Plain || (can.tellsDuplicates && !request.overrides.sendsAgain());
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
        ids.append(legacyTransactionId(letter, sent));
    if (const auto &wrapped = request.isUnwrapped ? request.wrappedPayload : request.payload;
        wrapped && (content.isUnwrapped || !content.resetInPayload.isEmpty()))
        add(letter, *wrapped, edited);
    add(letter, sent, edited);

    // A FIFO queue deduplicates across its groups, and the row ID of an import says nothing about its headers.
    const bool isOtherSend = request.action == RedriveAction::Push || item.to.partition != item.origin.partition;
    if (isOtherSend && can.deadLetterQueues && can.deduplication != Deduplication::None
        && request.ids == IdScheme::Shared) {
        auto all = content.plainText ? edited.value_or(content.ownHeaders) : item.headers; // a codec may set a nonce
        all.push_back({item.to.partition, item.traceId});
        add(letter, sent, all);
    }
    if (const QString record
        = can.numbersPartitions && !item.isRestore ? recordorigin::nameOf(letter, content.unedited) : QString();
        !record.isEmpty()) {
        add({.rowId = record}, ids.constLast().toLatin1(), std::nullopt);
        message.originPrefix = recordorigin::positionOf(ids.constLast());
    } else if (can.numbersPartitions && !item.isRestore && letter.isLogRecord() && !ids.constLast().isEmpty()) {
        ids.append(ids.constLast() + recordtime::suffixOf(letter));
    } else if (can.identity == Identity::Weak && !item.isRestore) {
        message.originPrefix = transactionIdPrefix(letter); // its row ID is the same in every DLQ
    }
    // An import of plain payloads has no source, and may name a live queue as its own.
    if (can.deadLetterQueues && item.isRestore && !request.isParking
        && (request.copy.restores || !letter.sourceQueue.isEmpty()))
        ids.append(restoreIdPrefix + ids.constLast().section(u'-', 1));
    message.item.transactionId = ids.takeLast();
    message.otherTransactionIds = ids;
}

void noteRepeatableChange(PreparedMessage &message, const RedriveRequest &request, const Capabilities &can,
                          const RepublishRules &rules)
{
    QByteArrayList paths;
    if (request.changedTwice)
        paths = changedPaths(request.payload, *request.changedTwice,
                             rules.decoder().contextOf(request.letter, request.destination().queue));
    message.alteredAgain = paths + request.headersChangedTwice;
    // The names in an encrypted payload are secret too.
    const bool isSecret
        = message.content.plainText || request.hasDecryptedValues || request.letter.protection != Protection::Plain;
    if (isSecret && !paths.isEmpty())
        paths = {QByteArray()};
    if (!message.alteredAgain.isEmpty() && can.deadLetterQueues && can.headers.carried)
        recordChange(message.content, paths + request.headersChangedTwice, can.headers);
}

} // namespace

QByteArrayList recordedChanges(const std::vector<Header> &headers)
{
    const auto value = headerValue(headers, changedHeader);
    QByteArrayList paths = value ? value->split(',') : QByteArrayList();
    for (QByteArray &path : paths)
        path = path == "*" ? QByteArray() : QByteArray::fromPercentEncoding(path);
    return paths;
}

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
    const MessageMemo memo;
    PreparedMessage message{.content = republish.messageOf(request)};
    OutgoingMessage &content = message.content;
    message.refusal = applyDecoders(content, request, can, republish);
    applyCopyRules(content.headers, content.ownHeaders, can);
    noteRepeatableChange(message, request, can, republish);
    message.mayRecur = request.followsDecisions && can.identity == Identity::Weak && request.removes()
        && isAnonymous(request.letter, republish);
    if (request.staysDeadLetter() && can.deadLetterQueues && can.headers.carried)
        keepFailureData(content, request.letter, can, republish.reading());
    message.item = pushItemOf(request.verdict(), request.letter, content.payload,
                              headerrules::toSend(can.headers, content.headers));
    message.item.isRestore = request.staysDeadLetter();
    if (can.hasExchanges) {
        message.item.origin = republish.originOf(request.letter);
        message.item.route = request.copy.route;
    }
    if (content.plainText) { // each encryption gives other bytes, but it is the same send
        DeadLetter decrypted = request.letter;
        decrypted.protection = Protection::DecryptedHere;
        assignIds(message, decrypted, *content.plainText, request, can, key);
    } else {
        assignIds(message, request.letter, content.payload, request, can, key);
    }
    if (republish.keys().hasChosenId(request.letter.transactionId)) { // an earlier attempt may have chosen otherwise
        message.otherTransactionIds += request.letter.transactionId;
        if (republish.keys().keepsId(request.letter, message.item.to))
            message.otherTransactionIds.last().swap(message.item.transactionId);
    }
    message.bytes = content.payload.size();
    for (const Header &header : content.headers)
        message.bytes += header.name.size() + header.type.size() + (header.value ? header.value->size() : 0);

    if (message.isRefused())
        return message;
    const bool mayBeMapped = !content.isUnwrapped && !message.item.isRestore && !republish.mappingDigest().isEmpty();
    if (content.lacksOriginal || (mayBeMapped && isEncodedWrapper(request.letter, republish))) {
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
