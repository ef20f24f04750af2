// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/search/lettersearch.h"

#include "brokers/failures/writerencoding.h"
#include "messages/diagnosis/cause.h"
#include "messages/diagnosis/cause/cachecontext.h"
#include "messages/diagnosis/migration/signatures.h"
#include "messages/search/searchnode.h"
#include "messages/search/searchparser.h"
#include "payload/decode/recordenvelope.h"
#include "payload/fields/decodedmessage.h"
#include "base/json/jsonindex.h"
#include "payload/fields/headerfield.h"
#include "payload/chain/encryptedvalue.h"
#include "messages/list/traceid.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

bool hasPayload(QByteArrayView payload, const TextPattern &pattern)
{
    const auto matches = [&pattern](QByteArrayView bytes) { return pattern.matches(bytes); };
    if (matches(payload))
        return true;
    const auto record = RecordEnvelope::of(payload);
    return record
        && ((record->value && matches(*record->value)) || (record->key && matches(*record->key))
            || std::ranges::any_of(record->headers, [&](const auto &header) { return matches(header.second); }));
}

bool hasQueenOffset(const LetterEntry &letter)
{
    return !letter.group().isEmpty() && !letter.block().sequence(letter.at()).isEmpty();
}

//! Queen leaves a trace ID in the headers.
QString traceOf(const LetterEntry &letter)
{
    return letter.traceId().isEmpty() && hasQueenOffset(letter) ? traceid::of({.headers = letter.headers()})
                                                                : letter.traceId();
}

bool hasId(const LetterEntry &letter, const TextPattern &pattern)
{
    return pattern.matches(letter.transactionId()) || pattern.matches(letter.messageId())
        || pattern.matches(letter.rowId());
}

bool hasHeader(const std::vector<Header> &headers, const TextPattern &pattern)
{
    return std::ranges::any_of(headers, [&pattern](const Header &header) {
        return pattern.matches(header.name) || (header.value && pattern.matches(QByteArrayView(*header.value)));
    });
}

bool hasHeaderLine(std::vector<Header> headers, const TextPattern &pattern)
{
    if (hasHeader(headers, pattern))
        return true;
    if (const auto key = headerValue(headers, routingKeyField))
        headers.push_back({.name = routingKeyField, .value = key});
    return std::ranges::any_of(headers, [&pattern](const Header &header) {
        const QByteArray line = header.name.toUtf8() + '=' + header.value.value_or(QByteArray());
        return pattern.matches(QByteArrayView(line));
    });
}

bool hasError(const LetterEntry &letter, const TextPattern &pattern)
{
    return pattern.matches(letter.error())
        || (!letter.exceptionType().isEmpty() && pattern.matches(letter.exceptionType()));
}

bool hasOutsidePayload(const LetterEntry &letter, const TextPattern &pattern)
{
    return hasError(letter, pattern) || hasId(letter, pattern) || pattern.matches(letter.traceId())
        || pattern.matches(letter.queue()) || pattern.matches(letter.failedGroup())
        || pattern.matches(letter.partition().value_or(QString())) || pattern.matches(letter.partitionId())
        || hasHeader(letter.headers(), pattern);
}

bool hasText(const LetterEntry &letter, SearchField field, const TextPattern &pattern, const MessageDecoder &decoder)
{
    switch (field) {
    case SearchField::Queue:
        return pattern.matches(letter.queue())
            || (!letter.sourceQueue().isEmpty() && pattern.matches(letter.sourceQueue()));
    case SearchField::Group:
        return pattern.matches(letter.failedGroup());
    case SearchField::Partition:
        return pattern.matches(letter.partition().value_or(letter.partitionId()));
    case SearchField::Error:
        return hasError(letter, pattern);
    case SearchField::Header:
        return hasHeaderLine(letter.headers(), pattern);
    case SearchField::Cause:
        if (pattern.kind() == TextPattern::Kind::Exact && pattern.text().startsWith(linkedSignaturePrefix))
            return hasLinkedSignature(letter, pattern.text(), decoder);
        return pattern.matches(failureCauseOf(letter, decoder).key)
            || (pattern.kind() == TextPattern::Kind::Exact && pattern.text().contains(u" [type ")
                && pattern.matches(typedCauseOf(letter, decoder)));
    case SearchField::Id:
        return hasId(letter, pattern);
    case SearchField::Trace:
        return pattern.matches(traceOf(letter));
    case SearchField::Payload:
        return false; // see SearchEvaluation::testText()
    default:
        return hasOutsidePayload(letter, pattern);
    }
}

using SearchMatch = Observation<SearchGap>;

SearchMatch hasNumber(const LetterEntry &letter, SearchField field, const SearchNumbers &numbers)
{
    if (field == SearchField::Size) {
        const auto payload = letter.payload();
        return SearchMatch(payload && numbers.has(payload->size())); // "not size:>=0" finds those without a payload
    }
    const auto retries = letter.retries();
    return retries ? SearchMatch(numbers.has(*retries)) : SearchMatch::unknown(SearchGap::NotReported);
}

SearchMatch hasTime(const LetterEntry &letter, SearchField field, const SearchStretch &typed, const BrokerClock &clock)
{
    const SearchStretch stretch = typed.by(clock);
    const auto at = field == SearchField::Failed ? letter.failureTime()
        : field == SearchField::Expires          ? letter.expiresAt()
                                                 : letter.enqueuedAt();
    if (!at && field != SearchField::Failed && field != SearchField::Expires)
        return SearchMatch::unknown(SearchGap::NotReported);
    if (at || field != SearchField::Failed)
        return SearchMatch(at && stretch.has(*at));
    const auto earliest = letter.failedAt(); // a copied timestamp
    return earliest && stretch.has(*earliest) && stretch.has(clock.now())
        ? SearchMatch(true)
        : SearchMatch::unknown(SearchGap::NotReported);
}

//! Tests one message in three-valued logic. Its payload is decoded once, and only if the stored bytes do not match.
class SearchEvaluation
{
public:
    SearchEvaluation(const LetterEntry &letter, const MessageDecoder &decoder)
        : m_letter(letter)
        , m_decoder(decoder)
        , m_message(letter, decoder)
    { }

    SearchMatch test(const SearchNode &node)
    {
        switch (node.kind) {
        case SearchNode::Kind::And:
            return testOperands(node, Observed::No);
        case SearchNode::Kind::Or:
            return testOperands(node, Observed::Yes);
        case SearchNode::Kind::Not:
            return test(node.operands.front()).negated();
        case SearchNode::Kind::Text:
            return testText(node.field, *node.pattern);
        case SearchNode::Kind::Numbers:
            return hasNumber(m_letter, node.field, node.numbers);
        case SearchNode::Kind::Time:
            return hasTime(m_letter, node.field, node.stretch, m_decoder.clock());
        case SearchNode::Kind::List:
            return testList(node);
        case SearchNode::Kind::Json:
            break;
        }
        // Alone, "$" asks whether the stored bytes are JSON, and "$.." whether they are once decoded.
        if (node.spelled == u'$')
            return SearchMatch(m_message.stored().size() <= JsonIndex::maxText
                               && jsontext::validate(m_message.stored()));
        if (node.spelled == u"$..")
            return SearchMatch(m_message.isJson());
        bool isIncomparable = false;
        if (node.json->holds(m_message, &isIncomparable))
            return SearchMatch(true);
        return isIncomparable || m_message.mayHideFields() ? SearchMatch::unknown(SearchGap::Payload)
                                                           : SearchMatch(false);
    }

private:
    //! Cipher text contains short words by chance, so it is not searched.
    bool isInPlainMembers(const TextPattern &pattern)
    {
        const QByteArray plain = EncryptedValue::plainMembers(m_message.stored());
        return !plain.isEmpty() && hasPayload(plain, pattern);
    }

    //! The stored text is all that there is to search. Finding that out takes longer than a search, so it is cached.
    bool isBareText()
    {
        const auto compute = [this] {
            return quint8(m_message.isPlain() && m_message.text().isValidUtf8()
                          && m_message.decoded()->binaryValues().isEmpty()
                          && m_message.decoded()->unreadFields().isEmpty() && m_message.embedded().texts.isEmpty()
                          && m_message.embedded().isComplete);
        };
        const auto context = cacheContextOf(m_decoder, CacheInput::Message);
        return m_letter.block().bareTexts().get(context, m_letter.at(), compute) != 0;
    }

    SearchMatch testOperands(const SearchNode &node, Observed decisive)
    {
        SearchMatch result(decisive == Observed::No);
        for (const SearchNode &operand : node.operands) {
            const SearchMatch match = test(operand);
            if (match.value() == decisive)
                return match;
            if (match.value() == Observed::Unknown)
                result = match;
        }
        return result;
    }

    SearchMatch testList(const SearchNode &node)
    {
        const ListTest::Outcome outcome = node.list->find(m_message);
        bool isIncomparable = false;
        if (!outcome.hits.empty() || (node.json && node.json->holds(m_message, &isIncomparable))
            || (node.pattern && testText(node.field, *node.pattern).value() == Observed::Yes))
            return SearchMatch(true);
        return outcome.isComplete ? SearchMatch(false) : SearchMatch::unknown(SearchGap::Payload);
    }

    SearchMatch testText(SearchField field, const TextPattern &pattern)
    {
        const bool isFound = hasText(m_letter, field, pattern, m_decoder);
        // Queen 1.x lists partition IDs but no message IDs, later versions list offsets, and neither lists trace IDs.
        if (field == SearchField::Trace && !m_letter.partitionId().isEmpty() && traceOf(m_letter).isEmpty()
            && (m_letter.messageId().isEmpty() || hasQueenOffset(m_letter)))
            return SearchMatch::unknown(SearchGap::NotReported);
        if (!isFound && field == SearchField::Header) {
            if (hasHeaderLine(m_message.packedHeaders(), pattern))
                return SearchMatch(true);
            const bool isLost = pattern.text().contains(u"TypeId", Qt::CaseInsensitive)
                && failures::mayHaveLostType(m_letter.headers());
            return isLost ? SearchMatch::unknown(SearchGap::NotReported) : SearchMatch(false);
        }
        if (isFound || (field != SearchField::Payload && field != SearchField::Anywhere))
            return SearchMatch(isFound);
        const bool isInStored = hasPayload(m_message.stored(), pattern);
        if (!isInStored && isBareText())
            return SearchMatch(false);
        if (m_message.hasChain() ? isInPlainMembers(pattern) : isInStored)
            return SearchMatch(true);
        const bool isPlain = m_message.isPlain();
        if (!isPlain && isInEnvelope(pattern))
            return SearchMatch(true);
        const DecodedMessage *read = m_message.decoded();
        if (!read || !read->text().isValidUtf8())
            return SearchMatch::unknown(SearchGap::Payload);
        const auto isInBytes = [&pattern](const QByteArray &bytes) {
            return pattern.matches(QByteArrayView(QString::fromUtf8(bytes).toUtf8()));
        };
        if ((!isPlain && pattern.matches(QByteArrayView(read->text())))
            || std::ranges::any_of(read->binaryValues(), isInBytes)
            || std::ranges::any_of(m_message.embedded().texts, isInBytes))
            return SearchMatch(true);
        return read->unreadFields().isEmpty() && m_message.embedded().isComplete
            ? SearchMatch(false)
            : SearchMatch::unknown(SearchGap::Payload);
    }

    bool isInEnvelope(const TextPattern &pattern)
    {
        const auto isInLayer = [&](const BodyLayer &layer) {
            return !m_message.isStored(layer) && hasPayload(layer.withoutBody(), pattern);
        };
        const auto isBesideCipherText = [&pattern](const QByteArray &envelope) {
            const QByteArray plain = EncryptedValue::plainMembers(envelope);
            return !plain.isEmpty() && pattern.matches(QByteArrayView(plain));
        };
        const DecodedMessage *read = m_message.decoded();
        return std::ranges::any_of(m_message.envelopes(), isInLayer)
            || (read && std::ranges::any_of(read->envelopes(), isBesideCipherText));
    }

    const LetterEntry &m_letter;
    const MessageDecoder &m_decoder;
    FieldReader m_message;
};

bool usesAny(const SearchNode &node, std::initializer_list<SearchField> fields)
{
    if (node.operands.empty())
        return std::ranges::find(fields, node.field) != fields.end();
    return std::ranges::any_of(node.operands, [fields](const SearchNode &operand) { return usesAny(operand, fields); });
}

bool hasLongList(const SearchNode &node)
{
    return node.valuesSpan.size > LetterSearch::maxText || std::ranges::any_of(node.operands, hasLongList);
}

QString spellOut(const SearchNode &node, const QString &exists)
{
    if (node.operands.empty())
        return node.json && node.json->sign() == SearchSign::None ? exists.arg(node.spelled) : node.spelled;
    QStringList parts;
    for (const SearchNode &operand : node.operands) {
        const QString part = spellOut(operand, exists);
        parts.append(operand.operands.size() > 1 ? u'(' + part + u')' : part);
    }
    if (node.kind == SearchNode::Kind::Not)
        return u"not "_s + parts.front();
    return parts.join(node.kind == SearchNode::Kind::Or ? u" or "_s : u" and "_s);
}

} // namespace

LetterSearch::LetterSearch() = default;

std::expected<LetterSearch, SearchError> LetterSearch::read(const QString &line, const QDateTime &now)
{
    LetterSearch search;
    if (SearchLexer(line).atEnd())
        return search;
    SearchParser parser(line, now);
    auto root = parser.read();
    if (parser.isTooLong())
        return std::unexpected(SearchError{.code = SearchError::Code::TooLong, .offset = maxText});
    if (!root)
        return std::unexpected(root.error());
    search.m_root = std::make_shared<const SearchNode>(*std::move(root));
    search.m_isObvious = parser.isObvious();
    return search;
}

bool LetterSearch::needsPayload() const
{
    return m_root
        && usesAny(*m_root,
                   {SearchField::Anywhere, SearchField::Payload, SearchField::Header, SearchField::Size,
                    SearchField::Cause});
}

bool LetterSearch::needsCauses() const
{
    return m_root && usesAny(*m_root, {SearchField::Cause});
}

QString LetterSearch::spelledOut(const QString &exists) const
{
    return m_root ? spellOut(*m_root, exists) : QString();
}

bool LetterSearch::isQuickFor(const LetterEntry &letter) const
{
    if (m_root && hasLongList(*m_root))
        return false; // the first test builds its hash table
    return needsPayload() ? m_decoder.isQuick(letter) : !m_decoder.hasChain(letter);
}

Observation<SearchGap> LetterSearch::test(const LetterEntry &letter) const
{
    return m_root ? SearchEvaluation(letter, m_decoder).test(*m_root) : SearchMatch(true);
}

} // namespace dlo
