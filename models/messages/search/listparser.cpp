// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/search/listparser.h"

#include "messages/search/fieldproposal.h"
#include "messages/search/jsonliteral.h"
#include "messages/search/lettersearch.h"
#include "messages/search/valuelist.h"

#include <QRegularExpression>

#include <ranges>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

constexpr qsizetype maxLiteral = 500; //!< characters of a list that may also be meant as one text

//! Whether \a error shows that the text is a list, so that no other reading should be tried.
bool refusesList(const SearchError &error)
{
    return error.code == SearchError::Code::TooManyValues || error.code == SearchError::Code::RoundedValue;
}

QString abbreviated(const ListTest &list)
{
    QStringList shown;
    for (const QString &value : list.values().firstValues())
        shown.append(SearchLexer::inQuotes(value));
    if (list.values().count() > shown.size())
        shown.append(u"…"_s);
    return u"%1 in (%2)"_s.arg(list.scope().text(), shown.join(u", "));
}

//! "queue in (a, b)" is "queue:a,b".
SearchNode anyOfNames(SearchField field, const QString &prefix, const QStringList &names)
{
    SearchNode node{.kind = SearchNode::Kind::Or};
    for (const QString &name : names) {
        node.operands.push_back({.kind = SearchNode::Kind::Text,
                                 .field = field,
                                 .pattern = TextPattern(name, TextPattern::Kind::Whole),
                                 .spelled = prefix + SearchLexer::inQuotes(name)});
    }
    return node;
}

} // namespace

ListParser::ListParser(QStringView line, qsizetype from)
    : m_line(line)
    , m_lexer(line)
    , m_from(from)
{
    m_lexer.seek(from);
}

ListParser::Read ListParser::readTerm(bool followsWord)
{
    if (m_lexer.atJson())
        return readAfterPath();
    if (const auto name = m_lexer.fieldName())
        return readAfterField(*searchFieldOf(name->text), name->text.toLower() + u':');
    if (Read named = readAfterName(followsWord))
        return named;
    *this = ListParser(m_line, m_from);
    return readCommas(!followsWord);
}

bool ListParser::takeIn()
{
    SearchLexer ahead = m_lexer;
    const bool isNegated = ahead.takeWord(u"not");
    if (!ahead.takeWord(u"in") || !ahead.take(u"("))
        return false;
    m_lexer = ahead;
    m_isNegated = isNegated;
    return true;
}

ListParser::Read ListParser::readAfterPath()
{
    const auto path = FieldPath::parse((m_lexer.isNext(u'/') ? m_lexer.pointer() : m_lexer.path()).text);
    if (!path)
        return std::nullopt;
    m_scope = ListScope::ofPath(*path);
    if (takeIn())
        return readBracketed();
    const SearchSign sign = m_lexer.takeWord(u"in") ? SearchSign::Equal : m_lexer.sign();
    if (sign != SearchSign::Equal && sign != SearchSign::NotEqual)
        return std::nullopt;
    m_isNegated = sign == SearchSign::NotEqual;
    return m_lexer.take(u"(") ? readBracketed() : readCommas(true);
}

ListParser::Read ListParser::readAfterField(SearchField field, const QString &prefix)
{
    const bool hasLabels = field == SearchField::Header || field == SearchField::Payload;
    if (!hasLabels && !isListField(field))
        return std::nullopt;
    if (field == SearchField::Queue || field == SearchField::Group)
        m_nameField = field;
    m_scope = ListScope::ofField(prefix);
    if (m_lexer.takeAdjacent(u"(") || takeIn())
        return readBracketed();
    const qsizetype from = m_lexer.offset();
    if (const auto label = m_lexer.value(SearchLexer::Comma::Ends); hasLabels && label && takeIn()) {
        m_scope = ListScope::ofField(prefix + label->text);
        return readBracketed();
    }
    m_lexer.seek(from);
    return m_nameField || field == SearchField::Header ? std::nullopt : readCommas(true);
}

ListParser::Read ListParser::readAfterName(bool followsWord)
{
    static const QRegularExpression name(uR"((?i)\A[\p{L}_][\p{L}\p{N}_.-]*+(?=\s++(?:not\s++)?in\s*+\())"_s);
    const QString word = name.matchView(m_line.mid(m_from, maxLiteral)).captured();
    if (word.isEmpty())
        return std::nullopt;
    m_lexer.seek(m_from + word.size());
    const bool isAny = word.compare(u"any", Qt::CaseInsensitive) == 0;
    m_mayBeProse = followsWord && !isAny;
    if (const auto field = searchFieldOf(word); isField(word) && field != SearchField::Id)
        return readAfterField(*field, word.toLower() + u':');
    m_scope = ListScope::ofHeader(isAny ? QString() : word);
    return takeIn() ? readBracketed() : std::nullopt;
}

ListParser::Read ListParser::readBracketed()
{
    const qsizetype from = m_lexer.offset();
    const auto values = ValueSet::scan(m_line, from, ValueSet::Syntax::Bracketed);
    if (!values)
        return m_mayBeProse && !refusesList(values.error()) ? Read() : Read(std::unexpected(values.error()));
    const qsizetype size = (*values)->text().size();
    if (m_nameField && size > LetterSearch::maxText)
        return std::nullopt;
    m_lexer.seek(from + size + 1);
    m_isObvious = !m_mayBeProse;
    // "timeout in (handler)" is more likely the text of an error.
    const bool mayBeText = m_mayBeProse || (m_scope.kind == ListScope::Kind::Name && !isIdentifierName(m_scope.name));
    return finish(*values, {from, size},
                  mayBeText && m_scope.kind == ListScope::Kind::Name ? m_line.first(end()).sliced(m_from)
                                                                     : QStringView());
}

bool ListParser::isCommaList(const QString &text) const
{
    static const QRegularExpression longNumbers(uR"(\A\d{4,},\d{4,}\z)"_s);
    if (m_scope.kind == ListScope::Kind::Path) {
        return !jsonliteral::withoutCommas(text.left(maxLiteral)) || isIdentifierName(m_scope.name)
            || text.contains(longNumbers);
    }
    // A short "id:a,b" matches parts of IDs.
    if (m_scope.kind == ListScope::Kind::Part && m_scope.name != u"payload:")
        return m_line.size() > LetterSearch::maxText && text.size() > maxLiteral;
    return ValueList::isList(text);
}

ListParser::Read ListParser::readCommas(bool allowsSpaces)
{
    if (m_lexer.atEnd())
        return std::nullopt;
    const qsizetype from = m_lexer.offset();
    const QStringView start = m_line.mid(from, maxLiteral);
    if (m_scope.kind != ListScope::Kind::Any && (start.trimmed().contains(u'\n') || start.startsWith(u'['))) {
        if (Read pasted = readPasted())
            return pasted;
    }
    const QStringView word = start.left(start.indexOf(u' '));
    if (!word.contains(u',') && !m_lexer.atQuote())
        return std::nullopt;
    if (!allowsSpaces && word.endsWith(u','))
        return std::nullopt;
    const auto values = ValueSet::scan(m_line, from, ValueSet::Syntax::Commas);
    if (!values)
        return refusesList(values.error()) ? Read(std::unexpected(values.error())) : Read();
    const QString &text = (*values)->text();
    if ((*values)->count() < 2 || !isCommaList(text))
        return std::nullopt;
    m_lexer.seek(from + text.size());
    m_isObvious = false;
    return finish(*values, {from, text.size()}, QStringView(text).trimmed());
}

ListParser::Read ListParser::readPasted()
{
    const qsizetype from = m_lexer.offset();
    const QStringView text = m_line.sliced(from);
    if (!ValueList::isList(text))
        return std::nullopt;
    // Further terms may follow a list with commas.
    if (const auto start = ValueSet::scan(m_line, from, ValueSet::Syntax::Commas); start
        && (*start)->text().size() > maxLiteral && !text.contains(u'\n') && !text.startsWith(u'[')
        && !text.sliced((*start)->text().size()).trimmed().isEmpty())
        return std::nullopt;
    const auto list = ValueList::parse(text.toString(), m_scope.path.text());
    if (!list)
        return std::unexpected(list.error());
    if (m_scope.kind == ListScope::Kind::Any)
        m_scope = ListScope::ofHeader(list->header);
    m_lexer.seek(m_line.size());
    m_isObvious = false;
    return finish(ValueSet::of(list->values), {from, text.size()}, text.trimmed());
}

SearchNode ListParser::finish(const ValueSet::Pointer &values, SearchSpan span, QStringView literal)
{
    using Kind = SearchNode::Kind;
    const bool isJson = m_scope.kind == ListScope::Kind::Path && m_scope.path.header().isEmpty();
    SearchNode node{.kind = Kind::List,
                    .field = m_scope.name == u"payload:" ? SearchField::Payload : SearchField::Anywhere,
                    .list = ListTest(m_scope, values),
                    .termSpan = {m_from, end() - m_from},
                    .valuesSpan = span,
                    .isNegatedList = m_isNegated};
    node.spelled = abbreviated(*node.list);
    if (m_nameField) {
        node = anyOfNames(*m_nameField, m_scope.name, values->values());
    } else if (!literal.isEmpty() && literal.size() <= maxLiteral && !literal.contains(u'\n')) {
        if (isJson)
            node.json.emplace(m_scope.path, SearchSign::Equal, jsonliteral::stringsOf(literal.toString()),
                              std::nullopt);
        else
            node.pattern.emplace(literal.toString(), TextPattern::Kind::Contains);
    }
    if (!m_isNegated)
        return node;
    SearchNode negation{.kind = Kind::Not, .operands = {node}};
    if (!isJson)
        return negation;
    // As with "!=", the field must exist.
    const SearchNode exists{.kind = Kind::Json,
                            .field = SearchField::Payload,
                            .json = JsonTest(m_scope.path, SearchSign::None, {}, std::nullopt),
                            .spelled = m_scope.name};
    return {.kind = Kind::And, .operands = {exists, negation}};
}

std::vector<const SearchNode *> listsIn(const SearchNode *root)
{
    std::vector<const SearchNode *> lists;
    if (!root)
        return lists;
    if (root->list)
        lists.push_back(root);
    for (const SearchNode &operand : root->operands)
        std::ranges::copy(listsIn(&operand), std::back_inserter(lists));
    return lists;
}

} // namespace dlo
