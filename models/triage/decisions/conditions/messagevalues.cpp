// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/decisions/conditions/messagevalues.h"

#include "brokers/failures/deathhistory.h"
#include "brokers/failures/retrystate.h"
#include "payload/fields/exactstring.h"
#include "payload/fields/headerfield.h"
#include "payload/fields/messagepart.h"
#include "payload/fields/plainwords.h"
#include "messages/diagnosis/cause.h"
#include "messages/diagnosis/cause/failurereading.h"
#include "messages/diagnosis/readablepayload.h"
#include "base/json/jsonpointer.h"
#include "payload/masking/privatedata.h"
#include "triage/decisions/conditions/valuerole.h"
#include "redrive/plan/messagechange.h"

#include <QRegularExpression>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

using ValuesByField = QMap<QString, QByteArrayList>;

//! The fields in which frameworks count retries.
const QSet<QString> &retryFields()
{
    static const QSet<QString> fields = [] {
        QSet<QString> all;
        for (const failures::Format &format : failures::builtInFormats()) {
            for (const failures::Reset &reset : format.resets) {
                const failures::Source &at = reset.source;
                all += at.header.isEmpty() ? at.pointer : QString(MessageValues::header + at.header + at.pointer);
            }
        }
        return all;
    }();
    return fields;
}

//! Bytes that are no text are compared in hexadecimal.
QByteArray textAsJson(const QByteArray &text)
{
    const bool isNumber
        = !text.isEmpty() && (text[0] == '-' || QChar::isDigit(uchar(text[0]))) && jsontext::validate(text);
    return isNumber ? text : exactstring::quoted(text.isValidUtf8() ? text : text.toHex());
}

//! Dates, decimals and addresses stay in one piece.
QStringList wordsIn(const QString &text)
{
    static const QRegularExpression word(uR"((?:(?<![\p{L}\d])-(?=\d))?[\p{L}\d_]++(?:[-.:@+][\p{L}\d_]++)*+)"_s);
    QStringList words;
    for (const auto &match : word.globalMatch(text))
        words += match.captured();
    return words;
}

//! As in an object that maps IDs or addresses to something.
bool isValueAsName(const QString &name)
{
    constexpr qsizetype longestName = 64;
    return name.size() > longestName || name.indexOf(u'@') > 0 || name.contains(u' ')
        || std::ranges::count_if(name, [](QChar c) { return c.isDigit(); }) >= 3;
}

bool isTraceMember(const QString &name, QByteArrayView value)
{
    return value.contains("\\n") && privatedata::isFailureText(privatedata::normalised(name));
}

void addJsonValues(ValuesByField &fields, const QString &field, const MessagePart &part, JsonIndex::Token value,
                   int levels = 64)
{
    if (!part.json || retryFields().contains(field))
        return;
    const JsonIndex &json = *part.json;
    if (const MessagePart *inner = json.isString(value) ? part.at(value) : nullptr; inner && levels > 0)
        return addJsonValues(fields, field, *inner, 0, levels - 1);
    if (!json.isContainer(value) || json.isEmpty(value) || levels == 0) {
        fields[field.isEmpty() ? QString(MessageValues::text) : field] += json.value(value).toByteArray();
        return;
    }
    json.forEach(value, [&](JsonIndex::Token nameToken, JsonIndex::Token child) {
        const QString name = nameToken == child ? u"*"_s : textOfValue(json.token(nameToken));
        if (!json.isString(child) || !isTraceMember(name, json.token(child)))
            addJsonValues(fields, field + jsonpointer::step(isValueAsName(name) ? u"*"_s : name), part, child,
                          levels - 1);
        return true;
    });
}

void addPayloadValues(ValuesByField &fields, const QByteArray &payload)
{
    if (const MessagePart part = MessagePart::of(payload); part.json)
        return addJsonValues(fields, {}, part, 0);
    QByteArrayList &values = fields[MessageValues::text];
    for (const QString &word : payload.isValidUtf8() ? wordsIn(QString::fromUtf8(payload)) : QStringList())
        values += textAsJson(word.toUtf8());
    if (values.isEmpty())
        values += textAsJson(payload);
}

void addEnvelopeValues(ValuesByField &fields, const QByteArray &stored, const QByteArray &payload)
{
    MessagePart outer = stored == payload ? MessagePart() : MessagePart::of(stored);
    if (!outer.json || outer.json->text() == payload)
        return;
    ValuesByField all;
    for (MessagePart &inner : outer.nested) // the payload
        inner.json.reset();
    addJsonValues(all, {}, outer, 0);
    for (const auto &[field, values] : std::as_const(all).asKeyValueRange()) {
        const QByteArray &json = values.front();
        if (valuerole::formOf(json) == u"text" && valuerole::of(field, json) == Condition::Role::Kind)
            fields[MessageValues::envelope + field] = values;
    }
}

void addHeaderValues(ValuesByField &fields, const DeadLetter &letter, const MessageDecoder &decoder)
{
    const FailureRules rules = decoder.settings().failures.value_or(FailureRules());
    const QStringList bookkeeping = FailureRules().strippedHeaders(letter.headers)
        + rules.strippedHeaders(letter.headers) + failures::ownRetryCounters(letter.headers);
    const auto describesDelivery = [&decoder](const Header &header) {
        return std::ranges::any_of(decoder.settings().headerTypes,
                                   [&](const HeaderType &type) { return type.readOnly && type.name == header.type; });
    };
    for (const Header &header : letter.headers) {
        const QString field = MessageValues::header + header.name;
        if (bookkeeping.contains(header.name) || header.name.startsWith(u"x-dlo-") || describesDelivery(header)
            || failures::isDeadLetteringHeader(header.name) || retryFields().contains(field))
            continue;
        const QByteArray value = header.value.value_or(QByteArray());
        if (const MessagePart part = startsLikeJson(value) ? MessagePart::of(value) : MessagePart(); part.json)
            addJsonValues(fields, field, part, 0);
        else
            fields[field] += header.value ? textAsJson(value) : "null"_ba;
    }
    const auto route = rules.read(letter.headers, {}).route;
    if (const auto key = route ? route->routingKey.toUtf8() : headerValue(letter.headers, routingKeyField))
        fields[MessageValues::header + routingKeyField] = {textAsJson(*key)};
}

void addErrorValues(ValuesByField &fields, const LetterEntry &letter, const MessageDecoder &decoder)
{
    const FailureCause &cause = failureCauseOf(letter, decoder);
    const FailureReading reading = FailureReading::of(letter, decoder);
    const QStringList inCause = wordsIn(CauseKey::parse(cause.key).statement);
    // A broken rule is named in other words than the validator's.
    const QStringList constant = cause.isRule ? wordsIn(reading.maskedStatement) : inCause;
    QString previous;
    for (const QString &word : wordsIn(reading.statement)) {
        if (!constant.contains(word))
            fields[MessageValues::error + previous] += textAsJson(word.toUtf8());
        else
            previous = inCause.contains(word) ? word : QString();
    }
}

} // namespace

MessageValues MessageValues::ofPayload(const DeadLetter &letter, const MessageDecoder &decoder)
{
    const auto payload = letter.payload.isPresent() ? readPayload(letter, decoder) : std::nullopt;
    MessageValues values{.isDecrypted = payload ? payload->isDecrypted : letter.protection != Protection::Plain};
    if (letter.payload.isPresent())
        addPayloadValues(values.fields, payload ? payload->text : letter.payload.bytes());
    if (payload && !payload->isDecrypted)
        addEnvelopeValues(values.fields, letter.payload.bytes(), payload->text);
    return values;
}

std::optional<MessageValues> MessageValues::afterFix(const LetterEntry &letter, const Change &fix,
                                                     const RepublishRules &rules)
{
    DeadLetter fixed = rules.decoder().unwrapped(letter.letter());
    const auto changed = applyChange(fix, fixed, rules);
    if (!changed)
        return std::nullopt;
    fixed.payload = Slice::of(changed->bytes);
    MessageValues values = ofPayload(fixed, rules.decoder());
    if (changed->headers) {
        fixed.headers = *changed->headers;
        addHeaderValues(values.fields, fixed, rules.decoder());
    }
    return values;
}

MessageValues MessageValues::withRemoved(const LetterEntry &letter, const Change &fix,
                                         const RepublishRules &rules) const
{
    MessageValues all = *this;
    const bool hasArray = std::ranges::any_of(fields, [](const QByteArrayList &values) { return values.size() > 1; });
    const auto result = hasArray && !fix.isNone() ? afterFix(letter, fix, rules) : std::nullopt;
    if (!result)
        return all;
    for (const auto &[field, after] : result->fields.asKeyValueRange()) {
        QByteArrayList lost = fields.value(field);
        const bool isPart = after.size() < lost.size()
            && std::ranges::all_of(after, [&lost](const QByteArray &kept) { return lost.removeOne(kept); });
        if (isPart)
            all.fields.insert(removed + field, lost);
    }
    return all;
}

MessageValues MessageValues::of(const LetterEntry &letter, const MessageDecoder &decoder)
{
    const DeadLetter whole = letter.letter();
    MessageValues values = ofPayload(whole, decoder);
    addHeaderValues(values.fields, decoder.unwrapped(whole), decoder);
    addErrorValues(values.fields, letter, decoder);
    return values;
}

} // namespace dlo
