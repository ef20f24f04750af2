// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "letters/search/searchparser.h"

#include "change/exactstring.h"
#include "json/jsonindex.h"
#include "change/jsonpath/parser.h"
#include "letters/search/lettersearch.h"
#include "letters/search/searchnumbers.h"

#include <algorithm>
#include <utility>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

bool isNumberField(SearchField field)
{
    return field == SearchField::Size || field == SearchField::Retries;
}

bool isTimeField(SearchField field)
{
    return field == SearchField::Failed || field == SearchField::Enqueued || field == SearchField::Expires;
}

//! Names are looked for as a whole, so that "queue:orders" is not "orders-eu" too; "*" stands for the rest.
bool isNameField(SearchField field)
{
    return field == SearchField::Queue || field == SearchField::Group || field == SearchField::Partition;
}

bool isJsonNumber(QByteArrayView text)
{
    const auto index = JsonIndex::of(text.toByteArray());
    return index && index->count() == 1 && index->kind(0) == JsonTokenKind::Number;
}

//! What is compared with: in quotes a string, and so is every word that is not a number, true, false or null.
QByteArray literalOf(const SearchLexer::Piece &piece)
{
    const QByteArray bytes = piece.text.toUtf8();
    const bool literal = bytes == "true" || bytes == "false" || bytes == "null" || isJsonNumber(bytes);
    return !piece.quoted && literal ? bytes : exactstring::quoted(bytes);
}

} // namespace

std::unexpected<SearchError> SearchParser::fail(Code code, const Piece &piece)
{
    return std::unexpected(SearchError{.code = code, .offset = piece.offset, .size = piece.size});
}

std::unexpected<SearchError> SearchParser::failHere(Code code)
{
    const bool end = m_lexer.atEnd();
    return std::unexpected(SearchError{.code = code, .offset = m_lexer.offset(), .size = end ? 0 : 1});
}

SearchParser::Read SearchParser::read()
{
    if (m_lexer.atEnd())
        return SearchNode{};
    auto node = either();
    if (node && !m_lexer.atEnd())
        return failHere(Code::UnexpectedBracket);
    return node;
}

bool SearchParser::atTermEnd()
{
    return m_lexer.atEnd() || m_lexer.isNext(u')');
}

SearchParser::Read SearchParser::either()
{
    auto first = all();
    if (!first)
        return first;
    SearchNode node{.kind = SearchNode::Kind::Or};
    node.operands.push_back(std::move(*first));
    while (m_lexer.takeWord(u"or")) {
        auto next = all();
        if (!next)
            return next;
        node.operands.push_back(std::move(*next));
    }
    return node.operands.size() == 1 ? std::move(node.operands.front()) : std::move(node);
}

SearchParser::Read SearchParser::all()
{
    SearchNode node{.kind = SearchNode::Kind::And};
    bool wanted = true;
    while (wanted || !atTermEnd()) {
        const qsizetype from = m_lexer.offset();
        SearchLexer ahead = m_lexer;
        if (ahead.takeWord(u"or")) {
            if (wanted)
                return failHere(Code::MissingTerm);
            break;
        }
        auto next = negated();
        if (!next)
            return next;
        node.operands.push_back(std::move(*next));
        wanted = m_lexer.takeWord(u"and");
        Q_ASSERT(m_lexer.offset() > from);
    }
    return node.operands.size() == 1 ? std::move(node.operands.front()) : std::move(node);
}

SearchParser::Read SearchParser::negated()
{
    if (atTermEnd()) {
        const bool opened = m_depth > 0 || m_lexer.atEnd();
        return failHere(opened ? Code::MissingTerm : Code::UnexpectedBracket);
    }
    SearchLexer ahead = m_lexer;
    if (ahead.takeWord(u"and"))
        return failHere(Code::MissingTerm);
    if (!m_lexer.takeWord(u"not"))
        return m_lexer.isNext(u'(') ? bracketed() : term();
    if (++m_depth > LetterSearch::maxNesting)
        return failHere(Code::TooDeep);
    auto operand = negated();
    --m_depth;
    if (!operand)
        return operand;
    SearchNode node{.kind = SearchNode::Kind::Not};
    node.operands.push_back(std::move(*operand));
    return node;
}

SearchParser::Read SearchParser::bracketed()
{
    const Piece open{.offset = m_lexer.offset(), .size = 1};
    if (!m_lexer.take(u"("))
        return failHere(Code::MissingTerm);
    if (++m_depth > LetterSearch::maxNesting)
        return fail(Code::TooDeep, open);
    auto node = either();
    --m_depth;
    if (node && !m_lexer.take(u")"))
        return fail(Code::UnclosedBracket, open);
    return node;
}

SearchParser::Read SearchParser::term()
{
    if (m_lexer.isNext(u'/') || m_lexer.isNext(u'$'))
        return jsonTerm();
    if (const auto name = m_lexer.fieldName(isField))
        return fieldTerm(*name);
    return textTerm(SearchField::Anywhere,
                    m_lexer.take(u"~") ? TextPattern::Kind::Expression : TextPattern::Kind::Contains);
}

SearchParser::Read SearchParser::textTerm(SearchField field, TextPattern::Kind kind)
{
    auto piece = m_lexer.value();
    if (!piece)
        return std::unexpected(piece.error());
    SearchNode node{.kind = SearchNode::Kind::Text, .field = field};
    node.pattern.emplace(piece->text, kind);
    if (!node.pattern->isValid()) {
        auto failed = fail(Code::BadExpression, *piece);
        failed.error().reason = node.pattern->reason();
        failed.error().offset += std::min(piece->size, node.pattern->reasonOffset() + (piece->quoted ? 1 : 0));
        failed.error().size = piece->offset + piece->size - failed.error().offset;
        return failed;
    }
    return node;
}

SearchParser::Read SearchParser::fieldTerm(const Piece &name)
{
    const SearchField field = *searchFieldOf(name.text);
    if (!isNumberField(field) && !isTimeField(field)) {
        if (m_lexer.offset() < m_line.size() && m_line[m_lexer.offset()] == u'~' && m_lexer.take(u"~"))
            return textTerm(field, TextPattern::Kind::Expression);
        return textTerm(field, isNameField(field) ? TextPattern::Kind::Whole : TextPattern::Kind::Contains);
    }
    const auto piece = m_lexer.value();
    if (!piece)
        return std::unexpected(piece.error());
    SearchNode node{.field = field};
    if (isTimeField(field)) {
        const auto sense = field == SearchField::Expires ? TimeSense::Ahead : TimeSense::Back;
        const auto stretch = readStretch(piece->text, m_now, sense);
        if (!stretch)
            return fail(Code::BadTime, *piece);
        node.kind = SearchNode::Kind::Time;
        node.stretch = *stretch;
        return node;
    }
    const bool isSize = field == SearchField::Size;
    const auto numbers = readNumbers(piece->text, isSize);
    if (!numbers)
        return fail(isSize ? Code::BadSize : Code::BadNumber, *piece);
    node.kind = SearchNode::Kind::Numbers;
    node.numbers = *numbers;
    return node;
}

std::expected<JsonTest::Place, SearchError> SearchParser::place()
{
    if (m_lexer.isNext(u'/')) {
        const Piece piece = m_lexer.pointer();
        auto segments = pointerpath::parse(piece.text.toUtf8());
        if (!segments)
            return fail(Code::BadPointer, piece);
        return *std::move(segments);
    }
    const Piece piece = m_lexer.path();
    auto query = jsonpath::parse(piece.text.toUtf8());
    if (!query) {
        auto failed = fail(Code::BadPath, piece);
        failed.error().offset += std::clamp<qsizetype>(query.error().offset, 0, piece.size);
        failed.error().size = piece.offset + piece.size - failed.error().offset;
        return failed;
    }
    return *std::move(query);
}

JsonTest::Is SearchParser::comparison()
{
    using Is = JsonTest::Is;
    constexpr std::pair<const char16_t *, Is> written[]
        = {{u"!=", Is::NotEqual}, {u"<=", Is::LessOrEqual}, {u">=", Is::GreaterOrEqual}, {u"==", Is::Equal},
           {u"=", Is::Equal},     {u"<", Is::Less},         {u">", Is::Greater},         {u"~", Is::Like}};
    for (const auto &[text, is] : written) {
        if (m_lexer.take(QStringView(text)))
            return is;
    }
    return Is::There;
}

SearchParser::Read SearchParser::jsonTerm()
{
    auto at = place();
    if (!at)
        return std::unexpected(at.error());
    SearchNode node{.kind = SearchNode::Kind::Json, .field = SearchField::Payload};
    const JsonTest::Is is = comparison();
    if (is == JsonTest::Is::There) {
        node.json.emplace(std::move(*at), is, QByteArray(), std::nullopt);
        return node;
    }
    if (m_lexer.atEnd())
        return failHere(Code::MissingValue);
    if (is == JsonTest::Is::Like) {
        auto like = textTerm(SearchField::Payload, TextPattern::Kind::Expression);
        if (!like)
            return like;
        node.json.emplace(std::move(*at), is, QByteArray(), std::move(like->pattern));
        return node;
    }
    const auto piece = m_lexer.value();
    if (!piece)
        return std::unexpected(piece.error());
    node.json.emplace(std::move(*at), is, literalOf(*piece), std::nullopt);
    return node;
}

} // namespace dlo
