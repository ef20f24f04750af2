// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/masking/omittedpayload.h"

#include "brokers/failures/deathhistory.h"
#include "payload/chain/decoderchain.h"
#include "payload/chain/encryptedvalue.h"
#include "payload/fields/maskmarker.h"
#include "payload/masking/messagemasker.h"
#include "payload/masking/possiblevalues.h"
#include "payload/masking/privatedata.h"
#include "payload/masking/redaction.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

bool hasCipherText(QByteArrayView payload)
{
    if (!EncryptedValue::mayBeIn(payload))
        return false;
    const auto json = JsonIndex::ofView(payload);
    for (JsonIndex::Token token = 0; json && token < json->count(); ++token) {
        if (EncryptedValue::ofJson(*json, token))
            return true;
    }
    return EncryptedValue::ofJwe(payload.trimmed()).has_value();
}

} // namespace

OmittedPayload::OmittedPayload(const MessagePart &payload)
{
    if (payload.json)
        addValuesOf(payload);
    else
        m_bytes = QString::fromUtf8(payload.stack.bytes()).toCaseFolded().toUtf8();
}

OmittedPayload OmittedPayload::ofDecrypted(const DeadLetter &letter, const MessageDecoder &decoder)
{
    if (letter.protection == Protection::Plain) {
        if (const auto chain = decoder.chainOf(letter); !chain || !chain->mayDecrypt())
            return {};
    }
    const DeadLetter plain = decoder.portable(letter);
    if (plain.protection == Protection::Plain || plain.protection == Protection::Envelope)
        return {};
    return OmittedPayload(MessagePart::of(plain.payload.bytes()));
}

OmittedPayload OmittedPayload::ofEncrypted(const DeadLetter &letter, const MessageDecoder &decoder)
{
    const bool wasDecrypted = letter.protection != Protection::Plain && letter.protection != Protection::Envelope;
    if (const auto chain = decoder.chainOf(letter); chain && chain->mayDecrypt()) {
        const auto decoded = decoder.decode(letter);
        if (decoded && (decoded->isDecrypted() || wasDecrypted))
            return OmittedPayload(MessagePart::of(decoded->text()));
        if (!decoded && !chain->isAutomatic())
            return unknown();
    }
    if (wasDecrypted && letter.payload.isPresent())
        return OmittedPayload(MessagePart::of(letter.payload.bytes()));
    if (wasDecrypted && letter.error.contains(maskmarker::text)) // by a plan, which knew the payload
        return {};
    const bool isEncrypted = letter.protection != Protection::Plain || hasCipherText(letter.payload.view());
    return isEncrypted ? unknown() : OmittedPayload();
}

OmittedPayload OmittedPayload::unknown()
{
    OmittedPayload payload;
    payload.m_isUnknown = true;
    return payload;
}

void OmittedPayload::addValuesOf(const MessagePart &part)
{
    static const QRegularExpression properName(uR"(\p{Lu}\p{Ll}{3,})"_s); // an error may quote only the surname
    const JsonIndex &json = *part.json;
    for (JsonIndex::Token token = 0; token < json.count(); ++token) {
        if (const MessagePart *inner = part.at(token)) {
            addValuesOf(*inner);
            continue;
        }
        const QString value = json.isName(token) ? QString() : MaskScan::scalarText(json, token);
        if (privatedata::isPlaceholder(value) || maskmarker::isMarker(value)
            || (!json.isString(token) && value.size() < MaskedValues::shortestDistinct))
            continue;
        m_values.add(value);
        if (value.contains(u' ')) {
            for (const auto &word : properName.globalMatch(value))
                m_values.add(word.capturedView());
        }
    }
}

std::vector<QStringView> OmittedPayload::find(const QString &error) const
{
    if (m_isUnknown)
        return possiblevalues::find(error);
    if (m_bytes.isEmpty())
        return m_values.find(error, MaskedValues::Reach::Failure);
    MaskedValues quoted;
    for (const QString &word : foldedWordsOf(error)) {
        if (word.size() >= MaskedValues::shortestDistinct && m_bytes.contains(word.toUtf8()))
            quoted.add(word);
    }
    return quoted.find(error, MaskedValues::Reach::Failure);
}

QString OmittedPayload::removedFrom(const QString &error) const
{
    return isEmpty() ? error : redact(error, [this](const QString &reading) { return find(reading); });
}

DeadLetter OmittedPayload::removedFrom(DeadLetter letter) const
{
    if (isEmpty())
        return letter;
    const QString error = removedFrom(letter.error);
    for (Header &header : letter.headers) {
        const QString text = QString::fromUtf8(header.value.value_or(QByteArray()));
        // A restored message needs its codes and its route, which an unknown payload would take along.
        const bool isNamed = privatedata::isFailureText(privatedata::normalised(header.name));
        const bool hasError = !letter.error.isEmpty() && text.contains(letter.error);
        const bool reportsFailure = m_isUnknown
            ? (isNamed && text.contains(u' ')) || (hasError && error != letter.error)
            : isNamed || hasError;
        if (!reportsFailure || header.name == failures::deathHeader)
            continue;
        if (const QString masked = removedFrom(text); masked != text)
            header.value = masked.toUtf8();
    }
    letter.error = error;
    return letter;
}

} // namespace dlo
