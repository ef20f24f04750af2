// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/masking/maskedmessage.h"

#include "payload/fields/maskmarker.h"
#include "payload/decode/recordenvelope.h"
#include <QRegularExpression>

namespace dlo {

QString MaskedPayload::text(qsizetype longest) const
{
    const QByteArray indented = jsontext::indent(bytes).value_or(bytes);
    QString all = QString::fromUtf8(indented.left(4 * (longest + 1)));
    if (all.size() <= longest)
        return all;
    return all.left(longest - (all[longest].isLowSurrogate() ? 1 : 0)) + u'…';
}

MaskedMessage MaskedMessage::of(const MaskScan &scan, const MessageDecoder &decoder, const MaskedValues &known)
{
    const DeadLetter letter = MessageMasker(scan, known).letter();
    MaskedPayload payload{.state = scan.state(), .bytes = maskmarker::numbered(1), .values = scan.values()};
    if (!scan.isHidden()) {
        const auto decoded = decoder.forPortable().decode(letter);
        // The envelope of a plain text says more than the text.
        const bool isShown = decoded && (startsLikeJson(decoded->text()) || !startsLikeJson(letter.payload.view()));
        payload.bytes = isShown ? decoded->text() : letter.payload.bytes();
        payload.decoders = isShown ? decoded->decoders() : std::vector<DecoderId>();
    }
    return {std::move(payload), letter.headers, letter.error};
}

MaskedMessage maskMessage(const MaskRules &rules, const DeadLetter &letter, const MessageDecoder &decoder)
{
    return MaskedMessage::of(MaskScan(rules, letter, decoder), decoder);
}

QString withoutPrivateData(const QString &text)
{
    return maskMessage(MaskRules::builtIn(), {.error = text}).error;
}

MaskedPayload maskPayload(const MaskRules &rules, const QByteArray &payload, const MaskedValues &known)
{
    return MaskedMessage::of(MaskScan(rules, {.payload = Slice::of(payload)}, {}), {}, known).payload;
}

DeadLetter maskedCopy(const MaskRules &rules, const DeadLetter &letter, const MessageDecoder &decoder)
{
    const MaskScan scan(rules, letter, decoder);
    DeadLetter copy = MessageMasker(scan).letter();
    copy.address = letter.address;
    return copy;
}

ShownMessage::ShownMessage(const LetterEntry &letter, const MessageDecoder &decoder, const MaskRules &rules)
    : m_letter(rules.isEmpty() ? letter : LetterEntry::of(maskedCopy(rules, letter.letter(), decoder)))
    , m_decoder(rules.isEmpty() ? decoder : decoder.forPortable())
{ }

bool isQuickToMask(QByteArrayView payload)
{
    constexpr qsizetype largest = qsizetype(16) * 1024;
    return payload.isEmpty() || (payload.size() <= largest && startsLikeJson(payload) && !RecordEnvelope::of(payload));
}

bool isQuickToMask(const DeadLetter &letter, const MessageDecoder &decoder)
{
    return isQuickToMask(letter.payload.view()) && decoder.isQuick(LetterEntry::of(letter));
}

QString quickMaskedError(const MaskRules &rules, const DeadLetter &letter, const MessageDecoder &decoder)
{
    if (rules.isEmpty() || letter.error.isEmpty())
        return letter.error;
    if (!rules.masksPayloads())
        return maskMessage(rules, {.error = letter.error, .headers = letter.headers}).error;
    return isQuickToMask(letter, decoder) ? maskMessage(rules, letter, decoder).error : QString(maskmarker::text);
}

QString withoutMaskedWords(const QString &derived, const QString &error, const QString &maskedError)
{
    if (error == maskedError)
        return derived;
    static const QRegularExpression word(QStringLiteral("[\\p{L}\\p{N}]+"));
    const QSet<QString> masked = foldedWordsOf(error).subtract(foldedWordsOf(maskedError));
    QString result;
    qsizetype done = 0;
    bool followsMasked = false; // several words in a row are one value
    for (const auto &match : word.globalMatch(derived)) {
        const bool isMasked = masked.contains(match.captured().toCaseFolded());
        if (!isMasked || !followsMasked)
            result += derived.sliced(done, match.capturedStart() - done)
                + (isMasked ? QString(maskmarker::text) : match.captured());
        followsMasked = isMasked;
        done = match.capturedEnd();
    }
    return result + derived.sliced(done);
}

} // namespace dlo
