// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/search/searchparser.h"

#include "payload/jsonpath/parser.h"
#include "messages/search/jsonliteral.h"
#include "messages/search/lettersearch.h"
#include "messages/search/listparser.h"
#include "messages/search/searchnumbers.h"

#include <QRegularExpression>

#include <algorithm>
#include <tuple>
#include <utility>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

constexpr int mostWordsInAValue = 12; //!< a range of two times with their zones, or "1 d 2 h 30 min"

SearchNode negationOf(SearchNode operand)
{
    SearchNode node{.kind = SearchNode::Kind::Not};
    node.operands.push_back(std::move(operand));
    return node;
}

//! "queue:"; nothing for Anywhere.
QString prefixOf(SearchField field)
{
    const auto known = std::ranges::find(searchFieldNames, field, &SearchFieldName::field);
    return known == searchFieldNames.end() ? QString() : QStringView(known->name).toString() + u':';
}

bool isOrdering(SearchSign sign)
{
    return sign == SearchSign::Less || sign == SearchSign::LessOrEqual || sign == SearchSign::Greater
        || sign == SearchSign::GreaterOrEqual;
}

//! A mistyped time of day or an unknown zone must not become a search word next to another time than was meant.
bool continuesTime(const QString &word, typedvalue::TimeFault fault)
{
    static const QRegularExpression clock(uR"(\A[+-]?\d+:\d)"_s);
    static const QRegularExpression zone(uR"(\A(?!(?:AND|OR|NOT)\z)[A-Z]{2,5}\z)"_s);
    return clock.match(word).hasMatch() || (fault == typedvalue::TimeFault::UnknownZone && zone.match(word).hasMatch());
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
    if (auto list = ListParser(m_line, 0).readPasted()) {
        m_listLength = m_line.size();
        m_isDoubtful = true;
        return *std::move(list);
    }
    auto node = either();
    if (node && !m_lexer.atEnd())
        return failHere(Code::UnexpectedBracket);
    return node;
}

bool SearchParser::isObvious() const
{
    return !m_isDoubtful && !(m_hasWord && (m_hasOperator || m_hasLonePointer)) && (m_hasOperator || !m_hasLonePointer);
}

bool SearchParser::isTooLong() const
{
    return m_line.size() - m_listLength > LetterSearch::maxText;
}

qsizetype SearchParser::scopeLength()
{
    for (qsizetype length = 0;; length = m_lexer.offset()) {
        SearchLexer ahead = m_lexer;
        const auto name = ahead.fieldName();
        const SearchField field = name ? *searchFieldOf(name->text) : SearchField::Anywhere;
        if (!(isNameField(field) || isNumberField(field) || isTimeField(field)) || ahead.atBreak() || !term())
            return length;
        std::ignore = m_lexer.takeAnd();
    }
}

QString SearchParser::replaced(const Piece &piece, const QString &text) const
{
    return m_line.toString().replace(piece.offset, piece.size, text);
}

bool SearchParser::atTermEnd()
{
    return m_lexer.atEnd() || m_lexer.isNext(u')');
}

SearchParser::Read SearchParser::either()
{
    SearchNode node{.kind = SearchNode::Kind::Or};
    do {
        auto next = all();
        if (!next)
            return next;
        node.operands.push_back(std::move(*next));
    } while (m_lexer.takeOr());
    m_hasOperator |= node.operands.size() > 1;
    return node.operands.size() == 1 ? std::move(node.operands.front()) : std::move(node);
}

SearchParser::Read SearchParser::all()
{
    SearchNode node{.kind = SearchNode::Kind::And};
    bool wanted = true;
    while (wanted || !atTermEnd()) {
        const qsizetype from = m_lexer.offset();
        SearchLexer ahead = m_lexer;
        if (ahead.takeOr()) {
            if (wanted)
                return failHere(Code::MissingTerm);
            break;
        }
        auto next = negated();
        if (!next)
            return next;
        node.operands.push_back(std::move(*next));
        wanted = m_lexer.takeAnd();
        if (wanted)
            m_previous = Previous::Complete;
        Q_ASSERT(m_lexer.offset() > from);
    }
    return node.operands.size() == 1 ? std::move(node.operands.front()) : std::move(node);
}

SearchParser::Read SearchParser::negated()
{
    if (m_lexer.offset() - m_listLength > LetterSearch::maxText)
        return failHere(Code::TooLong);
    if (atTermEnd()) {
        const bool opened = m_depth > 0 || m_lexer.atEnd();
        return failHere(opened ? Code::MissingTerm : Code::UnexpectedBracket);
    }
    SearchLexer ahead = m_lexer;
    if (ahead.takeAnd())
        return failHere(Code::MissingTerm);
    const bool isMinus = m_lexer.takeMinus();
    if (!isMinus && !m_lexer.takeWord(u"not"))
        return m_lexer.isNext(u'(') ? bracketed() : term();
    if (++m_depth > LetterSearch::maxNesting)
        return failHere(Code::TooDeep);
    m_hasOperator = true;
    m_isDoubtful |= isMinus;
    ++m_negations;
    auto operand = negated();
    --m_negations;
    --m_depth;
    return std::move(operand).transform(negationOf);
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
    if (m_lexer.atQuote()) {
        m_previous = Previous::Complete;
        return textTerm(SearchField::Anywhere, TextPattern::Kind::Contains);
    }
    ListParser listParser(m_line, m_lexer.offset());
    if (auto list = listParser.readTerm(m_previous == Previous::Word)) {
        m_listLength += (*list ? listParser.end() : m_line.size()) - m_lexer.offset();
        m_lexer.seek(listParser.end());
        m_isDoubtful |= !listParser.isObvious();
        m_previous = Previous::Complete;
        return *std::move(list);
    }
    SearchLexer ahead = m_lexer;
    const auto withColon = ahead.fieldName();
    const auto name = withColon ? withColon : ahead.comparedName();
    const bool hasField = withColon || (name && isField(name->text));
    if (!hasField && !m_lexer.atJson() && !m_lexer.isNext(u'~'))
        return wordTerm();
    m_isDoubtful |= std::exchange(m_previous, Previous::Complete) == Previous::Word;
    if (hasField) {
        m_lexer = ahead;
        return fieldTerm(*name, withColon.has_value());
    }
    return m_lexer.take(u"~") ? textTerm(SearchField::Anywhere, TextPattern::Kind::Expression) : jsonTerm();
}

SearchParser::Read SearchParser::wordTerm()
{
    if (const auto error = unknownField())
        return std::unexpected(*error);
    static const QRegularExpression looksLikeSyntax(uR"(\A(?:[=<>!&|-]+\z|[=<>!]|[\w.-]+(?::[^/]|[=<>!~].)))"_s);
    const qsizetype from = m_lexer.offset();
    auto node = textTerm(SearchField::Anywhere, TextPattern::Kind::Contains);
    const QStringView word = m_line.sliced(from, m_lexer.offset() - from);
    m_isDoubtful |= m_previous == Previous::OpenValue
        || (node && !word.front().isDigit() && looksLikeSyntax.matchView(word).hasMatch());
    m_previous = Previous::Word;
    m_hasWord = true;
    return node;
}

/*! As text, "amount > 100" would match nearly nothing, and nearly everything when negated. "code=504" and "List<T>" are
   common in errors, so they stay text where they are not negated. */
std::optional<SearchError> SearchParser::unknownField() const
{
    SearchLexer ahead = m_lexer;
    const auto name = ahead.comparedName();
    if (!name)
        return std::nullopt;
    const bool isSpaced = ahead.atBreak();
    const SearchSign sign = ahead.sign();
    if (sign == SearchSign::Like && isSpaced && !ahead.atBreak())
        return std::nullopt; // a word, and then a regular expression
    const bool beforeDigit = ahead.offset() < m_line.size() && m_line[ahead.offset()].isDigit();
    const bool isText = sign == SearchSign::Equal ? !name->text.contains(u'.') && !ahead.atQuote()
                                                  : sign == SearchSign::Like || (isOrdering(sign) && !beforeDigit);
    if (isText && !isSpaced && m_negations == 0)
        return std::nullopt;
    const QString path
        = name->text.contains(u'[') ? u"$."_s + name->text : u'/' + QString(name->text).replace(u'.', u'/');
    return SearchError{
        .code = Code::UnknownField, .offset = name->offset, .size = name->size, .corrected = replaced(*name, path)};
}

SearchParser::Read SearchParser::textTerm(SearchField field, TextPattern::Kind kind)
{
    const bool isExpression = kind == TextPattern::Kind::Expression;
    auto piece
        = m_lexer.value(isListField(field) && !isExpression ? SearchLexer::Comma::Ends : SearchLexer::Comma::IsText);
    if (!piece)
        return std::unexpected(piece.error());
    if (m_lexer.offset() - m_listLength > LetterSearch::maxText)
        return fail(Code::TooLong, *piece);
    SearchNode node{.kind = SearchNode::Kind::Text, .field = field};
    node.pattern.emplace(piece->text, kind);
    if (!node.pattern->isValid()) {
        auto failed = fail(Code::BadExpression, *piece);
        failed.error().reason = node.pattern->reason();
        failed.error().offset += std::min(piece->size, node.pattern->reasonOffset() + (piece->quoted ? 1 : 0));
        failed.error().size = piece->offset + piece->size - failed.error().offset;
        return failed;
    }
    node.spelled = prefixOf(field)
        + (isExpression                           ? u"~"_s
               : kind == TextPattern::Kind::Exact ? u"="_s
                                                  : QString())
        + SearchLexer::inQuotes(piece->text);
    if (!piece->quoted && field != SearchField::Anywhere && !isNameField(field))
        m_previous = Previous::OpenValue;
    return node;
}

//! Skips white space before a value, unless an operator or another field follows, which means that it was left out.
bool SearchParser::findValue()
{
    if (!m_lexer.atBreak())
        return true;
    SearchLexer ahead = m_lexer;
    if (ahead.atEnd() || ahead.takeAnd() || ahead.takeOr() || ahead.takeWord(u"not") || ahead.fieldName())
        return false;
    m_lexer = ahead;
    m_isDoubtful = true;
    return true;
}

SearchParser::Read SearchParser::fieldTerm(const Piece &name, bool hasColon)
{
    const SearchField field = *searchFieldOf(name.text);
    if (field == SearchField::Signature)
        return fail(Code::SignatureTerm, name);
    const bool isMeasure = isNumberField(field) || isTimeField(field);
    const auto missing = [this] { return fail(Code::MissingValue, {.offset = m_lexer.offset()}); };
    if (!findValue())
        return missing();
    if (field == SearchField::Cause && m_lexer.takeAdjacent(u"="))
        return textTerm(field, TextPattern::Kind::Exact);
    const qsizetype from = m_lexer.offset();
    SearchSign sign = SearchSign::None;
    if (!hasColon || isMeasure || isNameField(field)) {
        sign = m_lexer.sign();
        if (sign == SearchSign::None && m_lexer.takeAdjacent(u"!"))
            sign = SearchSign::NotEqual;
    } else if (m_lexer.takeAdjacent(u"~")) {
        sign = SearchSign::Like;
    }
    const bool isNegated = sign == SearchSign::NotEqual || sign == SearchSign::NotSame;
    m_isDoubtful |= !hasColon || isNegated;
    if (!isMeasure && isOrdering(sign))
        return fail(Code::BadComparison, {.offset = from, .size = m_lexer.offset() - from});
    if (!findValue() && !isMeasure)
        return missing();
    auto node = isMeasure          ? measureTerm(field, sign, from)
        : sign == SearchSign::Like ? textTerm(field, TextPattern::Kind::Expression)
                                   : listTerm(field);
    return isNegated ? std::move(node).transform(negationOf) : std::move(node);
}

SearchParser::Read SearchParser::listTerm(SearchField field)
{
    SearchNode node{.kind = SearchNode::Kind::Or};
    for (;;) {
        auto next = textTerm(field, isNameField(field) ? TextPattern::Kind::Whole : TextPattern::Kind::Contains);
        if (!next)
            return next;
        node.operands.push_back(std::move(*next));
        if (!isListField(field) || !m_lexer.takeAdjacent(u","))
            return node.operands.size() == 1 ? std::move(node.operands.front()) : std::move(node);
        m_isDoubtful = true;
        if (!findValue())
            return fail(Code::MissingValue, {.offset = m_lexer.offset()});
    }
}

std::optional<SearchNode> SearchParser::measured(SearchField field, const QString &text) const
{
    SearchNode node{.field = field};
    node.spelled = prefixOf(field) + (text.contains(u' ') ? SearchLexer::inQuotes(text) : text);
    if (isTimeField(field)) {
        const auto stretch
            = readStretch(text, m_now, field == SearchField::Expires ? TimeSense::Ahead : TimeSense::Back);
        if (!stretch)
            return std::nullopt;
        node.kind = SearchNode::Kind::Time;
        node.stretch = *stretch;
        return node;
    }
    const auto numbers = readNumbers(text, field == SearchField::Size);
    if (!numbers)
        return std::nullopt;
    node.kind = SearchNode::Kind::Numbers;
    node.numbers = *numbers;
    return node;
}

std::unexpected<SearchError> SearchParser::badMeasure(SearchField field, const Piece &piece) const
{
    if (!isTimeField(field))
        return fail(field == SearchField::Size ? Code::BadSize : Code::BadNumber, piece);
    const typedvalue::TimeFault fault = stretchFault(piece.text, m_now);
    return fail(fault == typedvalue::TimeFault::AmbiguousDate     ? Code::AmbiguousDate
                    : fault == typedvalue::TimeFault::UnknownZone ? Code::UnknownZone
                                                                  : Code::BadTime,
                piece);
}

//! A size or a time may have spaces in it: the longest run of words that is one counts. \a from: where \a sign stands.
SearchParser::Read SearchParser::measureTerm(SearchField field, SearchSign sign, qsizetype from)
{
    Piece whole{.text = isOrdering(sign) ? SearchLexer::spelling(sign).toString() : QString(), .offset = from};
    const auto first = m_lexer.value();
    if (!first && (first.error().code != Code::MissingValue || sign == SearchSign::None))
        return std::unexpected(first.error());
    whole.text += first ? first->text : QString();
    const bool isQuoted = first && first->quoted;
    if (isQuoted && m_lexer.takeAdjacent(u"..")) {
        const auto second = m_lexer.value();
        if (!second && second.error().code != Code::MissingValue)
            return std::unexpected(second.error());
        whole.text += u".."_s + (second ? second->text : QString());
    }
    whole.size = m_lexer.offset() - from;
    if (sign == SearchSign::Like)
        return badMeasure(field, whole);
    auto node = measured(field, whole.text);
    if (isQuoted)
        return node ? Read(*std::move(node)) : badMeasure(field, whole);

    SearchLexer ahead = m_lexer;
    QString text = whole.text;
    for (int words = 1; words < mostWordsInAValue && ahead.atBreak() && !ahead.atQuote(); ++words) {
        const auto word = ahead.value();
        if (!word)
            break;
        text += u' ' + word->text;
        const bool followsValue = m_line.first(word->offset).sliced(m_lexer.offset()).trimmed().isEmpty();
        if (auto longer = measured(field, text)) {
            node = std::move(longer);
            m_lexer = ahead;
            m_isDoubtful = true;
        } else if (isTimeField(field) && followsValue && continuesTime(word->text, stretchFault(text, m_now))) {
            return badMeasure(field, {.text = text, .offset = from, .size = ahead.offset() - from});
        }
    }
    m_previous = Previous::OpenValue;
    return node ? Read(*std::move(node)) : badMeasure(field, whole);
}

std::expected<FieldPath, SearchError> SearchParser::place()
{
    if (m_lexer.isNext(u'/')) {
        const Piece piece = m_lexer.pointer();
        auto pointer = FieldPath::parse(piece.text);
        if (!pointer)
            return fail(Code::BadPointer, piece);
        return *std::move(pointer);
    }
    const Piece piece = m_lexer.path();
    auto query = FieldPath::parse(piece.text == u"$.." ? u"$"_s : piece.text);
    if (!query) {
        auto failed = fail(Code::BadPath, piece);
        failed.error().offset += std::clamp<qsizetype>(query.error().offset, 0, piece.size);
        failed.error().size = piece.offset + piece.size - failed.error().offset;
        return failed;
    }
    return *std::move(query);
}

SearchParser::Read SearchParser::jsonTerm()
{
    const qsizetype from = m_lexer.offset();
    auto at = place();
    if (!at)
        return std::unexpected(at.error());
    const QString path = m_line.sliced(from, m_lexer.offset() - from).toString();
    const SearchSign sign = m_lexer.sign();
    SearchNode node{.kind = SearchNode::Kind::Json, .field = SearchField::Payload, .spelled = path};
    if (sign == SearchSign::None) {
        m_hasLonePointer |= path.startsWith(u'/');
        m_previous = Previous::OpenValue;
        node.json.emplace(std::move(*at), sign, QByteArrayList(), std::nullopt);
        return node;
    }
    if (m_lexer.atEnd())
        return failHere(Code::MissingValue);
    const QString spelled = path + u' ' + SearchLexer::spelling(sign).toString() + u' ';
    if (sign != SearchSign::Like)
        return jsonComparison(std::move(*at), sign, spelled);
    auto like = textTerm(SearchField::Anywhere, TextPattern::Kind::Expression);
    if (!like)
        return like;
    node.spelled = spelled + like->spelled.sliced(1);
    node.json.emplace(std::move(*at), sign, QByteArrayList(), std::move(like->pattern));
    return node;
}

SearchParser::Read SearchParser::jsonComparison(FieldPath at, SearchSign sign, const QString &spelled)
{
    const auto piece = m_lexer.value();
    if (!piece)
        return std::unexpected(piece.error());
    if (const auto number = piece->quoted ? std::nullopt : jsonliteral::withoutCommas(piece->text)) {
        auto failed = fail(Code::BadDecimal, *piece);
        failed.error().corrected = replaced(*piece, *number);
        return failed;
    }
    QByteArrayList literals = jsonliteral::stringsOf(piece->text);
    const auto token = piece->quoted ? std::nullopt : jsonliteral::tokenOf(piece->text);
    if (token)
        literals.prepend(*token);
    if (!piece->quoted) {
        m_previous = Previous::OpenValue;
        m_isDoubtful |= !token && (isOrdering(sign) || piece->text.contains(u','));
    }
    SearchNode node{.kind = SearchNode::Kind::Json, .field = SearchField::Payload};
    node.spelled = spelled + (token ? piece->text : SearchLexer::inQuotes(piece->text));
    node.json.emplace(std::move(at), sign, std::move(literals), std::nullopt);
    return node;
}

} // namespace dlo
