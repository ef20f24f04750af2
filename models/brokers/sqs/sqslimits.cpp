// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/sqs/sqslimits.h"

#include "brokers/sqs/sqswire.h"
#include "brokers/sqs/sqsmd5.h"
#include "base/json/utf8.h"
#include "base/core/errorcode.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo::sqs {

namespace {

constexpr qsizetype longestType = 256;
constexpr qsizetype longestToken = 128;

//! Of ASCII, what is no character that a message may have.
bool isForbiddenByte(uchar c)
{
    return c < 0x20 && c != '\t' && c != '\n' && c != '\r';
}

//! U+FFFE and U+FFFF, which are EF BF BE and EF BF BF.
bool isNonCharacter(QByteArrayView character)
{
    return character.startsWith("\xEF\xBF") && uchar(character[2]) >= 0xBE;
}

std::optional<Broker::Refusal> characterRefusal(QByteArrayView text)
{
    for (qsizetype at = 0; at < text.size();) {
        const auto c = uchar(text[at]);
        if (c >= 0x20 && c < 0x80) {
            ++at;
            continue;
        }
        const auto length = utf8::sequenceLength(text.data() + at, text.data() + text.size());
        if (length == 0)
            return Broker::Refusal{.code = codeName(ErrorCode::InvalidUtf8), .offset = at};
        if (c == 0)
            return Broker::Refusal{.code = codeName(ErrorCode::NulCharacter), .offset = at};
        if (isForbiddenByte(c) || (length == 3 && isNonCharacter(text.sliced(at, length))))
            return Broker::Refusal{.code = codeName(ErrorCode::CharacterNotAllowed), .offset = at};
        at += length;
    }
    return std::nullopt;
}

HeaderRules attributeRules()
{
    HeaderRules rules;
    rules.carried = true;
    rules.ordered = false;
    rules.duplicates = false;
    rules.nulls = false;
    rules.empties = false;
    rules.names = HeaderNames::AsciiDotted;
    rules.types = {{.name = u"String"_s, .form = HeaderForm::Text, .takesLabel = true},
                   {.name = u"Number"_s, .form = HeaderForm::Number, .takesLabel = true},
                   {.name = u"Binary"_s, .form = HeaderForm::Bytes, .takesLabel = true}};
    rules.reserved = {u"AWS.*"_s, u"Amazon.*"_s};
    rules.reservedInAnyCase = true;
    rules.mostHeaders = 10;
    rules.longestName = 256;
    rules.mostBytes = longestMessage;
    return rules;
}

//! A message that this program sends again.
CopyRules rulesOfPushes()
{
    CopyRules rules{.perRequest = mostPerCall};
    rules.setForNewMessage();
    rules.set(Trait::TransactionId, Fate::New, FateReason::DeduplicationId);
    rules.set(Trait::TraceId, Fate::Kept, FateReason::BytesKept);
    rules.set(Trait::Producer, Fate::New, FateReason::OwnSender);
    return rules;
}

//! A message that a move task moves is a new one (section 2.6); what is not written down there stays unknown.
CopyRules rulesOfMoves()
{
    CopyRules rules;
    rules.set(Trait::MessageId, Fate::New, FateReason::BrokerMakesIt);
    rules.set(Trait::Payload, Fate::Kept, FateReason::BytesKept);
    rules.set(Trait::Headers, Fate::Kept, FateReason::BytesKept);
    rules.set(Trait::EnqueuedAt, Fate::New, FateReason::TimeOfArrival);
    rules.set(Trait::Position, Fate::New, FateReason::EndOfPartition);
    return rules;
}

} // namespace

std::optional<Broker::Refusal> payloadRefusal(QByteArrayView payload, qint64 longest)
{
    if (payload.isEmpty())
        return Broker::Refusal{.code = codeName(ErrorCode::EmptyPayload), .offset = 0};
    if (auto refusal = characterRefusal(payload))
        return refusal;
    if (payload.size() > longest)
        return Broker::Refusal{.code = codeName(ErrorCode::TooLarge), .offset = std::max<qint64>(longest, 0)};
    return std::nullopt;
}

std::optional<HeaderProblem> attributeProblem(const std::vector<Header> &attributes)
{
    for (int row = 0; const auto &attribute : attributes) {
        if (attribute.type.toUtf8().size() > longestType)
            return HeaderProblem{.code = codeName(ErrorCode::HeaderTypeUnknown), .row = row};
        if (!isBinaryType(attribute.type) && characterRefusal(attribute.value.value_or(QByteArray())))
            return HeaderProblem{.code = codeName(ErrorCode::HeaderValueNotText), .row = row};
        ++row;
    }
    return std::nullopt;
}

qint64 sizeOf(const std::vector<Header> &attributes)
{
    qint64 bytes = 0;
    for (const auto &attribute : attributes)
        bytes += attribute.name.toUtf8().size() + attribute.type.toUtf8().size()
            + attribute.value.value_or(QByteArray()).size();
    return bytes;
}

bool isToken(const QString &text)
{
    return !text.isEmpty() && text.size() <= longestToken
        && std::ranges::all_of(text, [](QChar c) { return c > u' ' && c <= u'~'; });
}

Capabilities sqsCapabilities()
{
    Capabilities can;
    can.abilities.fill({Reason::None});
    // There are no groups of consumers, and the broker moves all of a queue or nothing: replays of one are MoveAll's.
    for (const auto ability :
         {Ability::ListGroups, Ability::Replay, Ability::ReplayElsewhere, Ability::GroupDepth, Ability::DecryptOnRead})
        can.set(ability, Reason::NotOfThisBroker);
    can.headers = attributeRules();
    can.pushed = rulesOfPushes();
    can.replayed = rulesOfMoves();
    can.reading = ReadEffect::Received;
    can.deadLetterQueues = true;
    can.removesByReceipt = true;
    can.settlement = Settlement::Delete;
    can.deletesPerRequest = mostPerCall;
    can.identity = Identity::Strong;
    can.deduplication = Deduplication::Window; // of FIFO queues only
    can.tellsDuplicates = false;
    can.purgeSeconds = 60;
    can.depthLagSeconds = 90; // "a minute or more" (brokers-http.md)
    // Queues encrypted at rest are decrypted without a word; the attributes tell which they are, a message does not.
    can.marksDecrypted = false;
    return can;
}

} // namespace dlo::sqs
