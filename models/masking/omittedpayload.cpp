// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "masking/omittedpayload.h"

#include "content/chain/decoderchain.h"
#include "content/maskmarker.h"
#include "masking/messagemasker.h"
#include "masking/privatedata.h"
#include "masking/redaction.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace dlo {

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

QString OmittedPayload::removedFrom(const QString &error) const
{
    if (m_values.isEmpty() && m_bytes.isEmpty())
        return error;
    return redact(error, [this](const QString &reading) {
        if (m_bytes.isEmpty())
            return m_values.find(reading, MaskedValues::Reach::Failure);
        MaskedValues quoted;
        for (const QString &word : foldedWordsOf(reading)) {
            if (word.size() >= MaskedValues::shortestDistinct && m_bytes.contains(word.toUtf8()))
                quoted.add(word);
        }
        return quoted.find(reading, MaskedValues::Reach::Failure);
    });
}

DeadLetter OmittedPayload::removedFrom(DeadLetter letter) const
{
    if (m_values.isEmpty() && m_bytes.isEmpty())
        return letter;
    for (Header &header : letter.headers) {
        const QString text = QString::fromUtf8(header.value.value_or(QByteArray()));
        if (!privatedata::isFailureText(privatedata::normalised(header.name))
            && (letter.error.isEmpty() || !text.contains(letter.error)))
            continue;
        if (const QString masked = removedFrom(text); masked != text)
            header.value = masked.toUtf8();
    }
    letter.error = removedFrom(letter.error);
    return letter;
}

} // namespace dlo
