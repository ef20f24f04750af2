// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "redrive/preflight/changetraces.h"

#include "payload/fields/bodylayers.h"
#include "redrive/verification/copymatcher.h"

#include <QRegularExpression>

#include <algorithm>

namespace dlo {

namespace {

size_t layoutFreeHash(QByteArrayView text)
{
    size_t sum = 0;
    QByteArray member;
    for (const char byte : text) {
        if (QByteArrayView(",{}[]").contains(byte))
            sum += qHash(std::exchange(member, {}), 1);
        else if (uchar(byte) > ' ')
            member += byte;
    }
    return sum + qHash(member, 1);
}

//! A consumer may compress a copy anew. Envelopes stay, because they tell apart tasks with the same arguments.
QByteArray withoutEncodings(QByteArrayView payload)
{
    const std::vector<BodyLayer> layers = layersOf(payload);
    const auto envelope = std::ranges::find_if(layers, &BodyLayer::isEnvelope);
    return envelope == layers.end() ? layers.back().text : envelope->text;
}

//! The text with every whole number alike, and every fraction alike. A serialiser may write 5 as 5.0.
QString withoutDigits(const QByteArray &text)
{
    static const QRegularExpression digits(QStringLiteral(R"(\d+(\.0+(?!\d))?)"));
    return QString::fromLatin1(text).replace(digits, QStringLiteral("0"));
}

//! The change does something only once, such as setting a version or turning a fraction into a whole number.
bool lacksFormOfResult(const RedriveRequest &request, const PreparedMessage &message, const QByteArrayList &changed)
{
    const auto isChangedOnce = [&message](const QByteArray &path) { return !touchesPath(message.alteredAgain, path); };
    if (std::ranges::any_of(changed, isChangedOnce))
        return true;
    const QString result = withoutDigits(request.payload);
    return result != withoutDigits(message.content.unedited)
        && result == withoutDigits(request.changedTwice.value_or(QByteArray()));
}

//! What wrote the message may show only behind the queue's decoders.
bool wouldKeepMarks(DeadLetter letter, const Capabilities &can, const MessageDecoder &decoder)
{
    if (!CopyMatcher::wouldKeepMarks(letter, can))
        return false;
    const auto decoded = DecodedMessage::configured(letter.payload.bytes(), decoder.contextOf(letter));
    if (!decoded || decoded->outer().layers().empty())
        return true;
    letter.payload = Slice::of(decoded->text());
    return CopyMatcher::wouldKeepMarks(letter, can);
}

} // namespace

bool touchesPath(const QByteArrayList &paths, const QByteArray &path)
{
    return std::ranges::any_of(paths, [&path](const QByteArray &other) {
        return other == path || other.startsWith(QByteArray(path + '/')) || path.startsWith(QByteArray(other + '/'));
    });
}

ChangeTraces::Traits ChangeTraces::Traits::of(const DeadLetter &letter, const QByteArray &content,
                                              const RepublishRules &rules)
{
    // Each encryption of a payload has other bytes.
    const auto opened = DecodedMessage::configured(content, rules.decoder().contextOf(letter));
    return {CopyMatcher::identityOf(letter, rules.reading().read(letter.headers, letter.payload.view())).id(),
            content.isEmpty() ? 0 : layoutFreeHash(withoutEncodings(opened ? opened->text() : content))};
}

ChangeTraces ChangeTraces::of(const RedriveRequest &request, const PreparedMessage &message,
                              const QByteArrayList &changed, const Capabilities &can, const RepublishRules &rules)
{
    if (message.alteredAgain.isEmpty())
        return {};
    const QByteArrayList recorded = recordedChanges(message.content.ownHeaders);
    // A copy of a message without room for the record would not have it either.
    const bool isRecorded = !can.deadLetterQueues || !recordedChanges(message.content.headers).isEmpty();
    return {.traits = Traits::of(request.letter, message.content.unedited, rules),
            .recordsChange = std::ranges::any_of(message.alteredAgain, std::bind_front(touchesPath, recorded)),
            .isUntouched = (isRecorded && wouldKeepMarks(request.letter, can, rules.decoder()))
                || lacksFormOfResult(request, message, changed)};
}

} // namespace dlo
