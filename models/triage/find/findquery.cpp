// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/find/findquery.h"

#include "payload/fields/maskmarker.h"
#include "base/core/typedvalue.h"
#include "triage/find/matchlocator.h"
#include "triage/find/valueindex.h"
#include "messages/search/fieldproposal.h"
#include "messages/search/lettersearch.h"
#include "messages/search/messagefields.h"
#include "messages/search/searchlexer.h"
#include "messages/search/searchnode.h"
#include "payload/masking/messagemasker.h"
#include "triage/find/listfields.h"

#include <QRegularExpression>
#include <QHash>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

//! Removes what a ticket puts around an ID: "#8812", "<ana@example.org>" and "ORD-8812."
QString withoutTicketMarks(QString text)
{
    static const QRegularExpression word(uR"(\A(?=.*[\d@])[<\[`*]*(?:mailto:)?#?(\w[\w@.+-]*\w)[>\]`*]*[.,;:?!]?\z)"_s);
    static const QRegularExpression plainWords(uR"(\A[\p{L}\p{N}#\s-]+\z)"_s);
    static const QRegularExpression numberSign(uR"((?<!\S)#(?=\S*\d))"_s);
    if (const auto match = word.match(text); match.hasMatch())
        return match.captured(1);
    if (text.contains(plainWords))
        text.remove(numberSign);
    return text;
}

struct NamedValue
{
    QString name = {};
    QString value = {};
};

//! Reads "orderId=8812", "Order ID: 8812" or a member that was copied from JSON.
std::optional<NamedValue> namedValueIn(const QString &text)
{
    static const QRegularExpression pair(
        uR"re(\A(?!(?i:not) )(["']?)([\p{L}_][\p{L}\p{N}_.-]*(?: (?i:id|number|no\.?|nr\.?)(?=: ))?)\1\s*(?::|==?)\s*(["']?)#?([\p{L}\p{N}][\p{L}\p{N}_@.+-]*)\3,?\z)re"_s);
    const auto match = pair.match(text);
    if (!match.hasMatch()
        || (match.capturedLength(1) == 0 && (isField(match.capturedView(2)) || SearchLexer(text).fieldName())
            && searchFieldOf(match.capturedView(2)) != SearchField::Id))
        return std::nullopt;
    return NamedValue{match.captured(2), match.captured(4)};
}

Observed testWith(LetterSearch search, const LetterEntry &letter, const MessageDecoder &decoder)
{
    search.setDecoder(decoder);
    return search.test(letter).value();
}

} // namespace

struct FindQuery::Private
{
    QStringList values = {};
    QString header = {};
    QString headerSubject = {};
    std::optional<FieldPath> field = std::nullopt;
    std::optional<ListTest> list = std::nullopt;
    std::optional<ValueIndex> index = std::nullopt; //!< of a list that may be in any field
    bool isFieldNamed = false;
    bool hasShortNumbers = false;
    LetterSearch filter = {};
    QString name = {}; //!< of "orderId=8812"
    LetterSearch namedValue = {};

    [[nodiscard]] static Private ofList(ValueList given, const ListScope &scope)
    {
        const bool hasPath = scope.kind == ListScope::Kind::Path;
        const bool isName = scope.kind == ListScope::Kind::Name;
        const ListTest test(isName ? ListScope() : scope, ValueSet::of(std::move(given.values)));
        Private parts{.values = test.values().values(),
                      .header = isName ? scope.name : given.header,
                      .field = hasPath ? std::optional(scope.path) : std::nullopt,
                      .list = test,
                      .isFieldNamed = isName};
        parts.hasShortNumbers = !std::ranges::all_of(parts.values, isDistinctive);
        if (test.scope().kind == ListScope::Kind::Any) {
            parts.index.emplace(parts.values);
            parts.headerSubject = fieldSubject(parts.header);
        }
        return parts;
    }

    [[nodiscard]] MatchOutcome matchList(FieldReader &message) const
    {
        if (!index)
            return matchInScope(message);
        auto matches = locateValues(list->values(), *index, message);
        const bool isUntested = matches.empty() && !isPayloadReadable(message);
        const QString headerField = fieldWithSubject(message, headerSubject);
        for (FieldMatch &match : matches) {
            if (!headerField.isEmpty() && isDistinctive(values[match.value])
                && isReferenceBeside(match.field, headerField))
                match.isNear = true;
        }
        return {std::move(matches), isUntested, headerField};
    }

    [[nodiscard]] MatchOutcome matchInScope(FieldReader &message) const
    {
        ListTest::Outcome found = list->find(message);
        MatchOutcome outcome{.isUntested = found.hits.empty() && !found.isComplete};
        for (ListTest::Hit &hit : found.hits) {
            outcome.matches.push_back({.value = hit.value,
                                       .field = std::move(hit.field),
                                       .excerpt = values[hit.value],
                                       .isExact = true,
                                       .rank = MatchRank::Exact});
        }
        return outcome;
    }

    [[nodiscard]] MatchOutcome matchFilter(FieldReader &message, const MessageDecoder &decoder) const
    {
        if (filter.isEmpty())
            return {};
        const Observed hasValue = name.isEmpty() ? Observed::No : testWith(namedValue, message.letter(), decoder);
        if (hasValue == Observed::Yes) {
            if (const auto match = locateNamedMatch(name, *namedValue.root(), message))
                return {.matches = {*match}};
        }
        const Observed result = testWith(filter, message.letter(), decoder);
        if (result == Observed::Yes)
            return {.matches = {locateMatch(*filter.root(), message)}};
        return {.isUntested = result == Observed::Unknown || hasValue == Observed::Unknown};
    }

    //! Searches the masked message again, so that an excerpt has only what the message pane would show.
    void mask(std::vector<FieldMatch> &matches, const MaskScan &scan, const MessageDecoder &decoder) const
    {
        MessageMasker masker(scan);
        const LetterEntry masked = LetterEntry::of(masker.letter());
        const MessageDecoder portable = decoder.forPortable();
        FieldReader message(masked, portable);
        const std::vector<FieldMatch> visible = list ? matchList(message).matches
            : name.isEmpty()                         ? std::vector{locateMatch(*filter.root(), message)}
                                                     : matchFilter(message, portable).matches;
        QHash<std::pair<qsizetype, QString>, QString> excerpts;
        for (const FieldMatch &match : visible) {
            // A search opens more kinds of documents inside strings than the masker does.
            const bool isInPayload = !match.field.contains(u':') || match.field.startsWith(u"payload:");
            if (!isInPayload || message.embedded().texts.isEmpty()
                || message.text().contains(QString(match.excerpt).remove(u'…').toUtf8()))
                excerpts.insert({match.value, match.field}, match.excerpt);
        }
        for (FieldMatch &match : matches) {
            if (match.field.isEmpty())
                continue;
            match.excerpt = excerpts.value({match.value, match.field}, maskmarker::text);
            if (!field && match.excerpt == maskmarker::text)
                match.field = masker.text(match.field); // a member's name can be private too
        }
    }
};

FindQuery::FindQuery()
    : FindQuery(Private())
{ }

FindQuery::FindQuery(Private parts)
    : m_private(std::make_shared<const Private>(std::move(parts)))
{ }

std::expected<FindQuery, SearchError> FindQuery::parse(const QString &text, const QDateTime &now)
{
    if (ValueList::isList(text))
        return ValueList::parse(text).transform([](ValueList list) { return ofList(std::move(list), std::nullopt); });
    const QString typed = typedvalue::trimmed(text).toString();
    if (typed.isEmpty())
        return std::unexpected(SearchError{.code = SearchError::Code::MissingValue});
    if (ValueSet::isRounded(typed))
        return std::unexpected(
            SearchError{.code = SearchError::Code::RoundedValue, .size = text.size(), .reason = typed});

    const bool isShort = typed.size() < LetterSearch::maxText / 2;
    const QString bare = isShort ? withoutTicketMarks(typed) : typed;
    auto filter = LetterSearch::read(bare == typed ? text : bare, now);
    Private parsed{.values = {typed}};
    if (const auto pair = isShort ? namedValueIn(bare) : std::nullopt) {
        parsed.name = pair->name;
        parsed.namedValue = *LetterSearch::read(SearchLexer::inQuotes(pair->value), now);
        if (!filter || !isField(pair->name) || !bare.front().isLetter())
            filter = LetterSearch::read(SearchLexer::inQuotes(bare), now);
    }
    if (!filter)
        return std::unexpected(filter.error());
    if (const SearchNode *root = filter->root(); root && root->list)
        return FindQuery(Private::ofList({.values = root->list->values().values()}, root->list->scope()));
    parsed.filter = *std::move(filter);
    return FindQuery(std::move(parsed));
}

FindQuery FindQuery::ofList(ValueList list, const std::optional<FieldPath> &field)
{
    return FindQuery(Private::ofList(std::move(list), field ? ListScope::ofPath(*field) : ListScope()));
}

bool FindQuery::isList() const
{
    return m_private->list.has_value();
}

bool FindQuery::isNamedValue() const
{
    return !m_private->name.isEmpty();
}

const QStringList &FindQuery::values() const
{
    return m_private->values;
}

const QString &FindQuery::header() const
{
    return m_private->header;
}

bool FindQuery::isFieldNamed() const
{
    return m_private->isFieldNamed;
}

const std::optional<FieldPath> &FindQuery::field() const
{
    return m_private->field;
}

bool FindQuery::needsField(qsizetype value) const
{
    return needsField() && (m_private->isFieldNamed || !isDistinctive(values()[value]));
}

bool FindQuery::needsField() const
{
    return !field() && (m_private->isFieldNamed || m_private->hasShortNumbers);
}

MatchOutcome FindQuery::match(const LetterEntry &letter, const MessageDecoder &decoder, const MaskRules &masks) const
{
    FieldReader message(letter, decoder);
    MatchOutcome outcome = isList() ? m_private->matchList(message) : m_private->matchFilter(message, decoder);
    if (outcome.matches.empty())
        return outcome;
    const bool isDecrypted = letter.protection() == Protection::DecryptedHere
        || letter.protection() == Protection::DecryptedByBroker
        || (message.hasChain() && message.decoded() && message.decoded()->isDecrypted());
    for (FieldMatch &match : outcome.matches)
        match.isDecrypted = isDecrypted;
    if (!masks.isEmpty())
        m_private->mask(outcome.matches, MaskScan(masks, letter.letter(), decoder), decoder);
    return outcome;
}

} // namespace dlo
