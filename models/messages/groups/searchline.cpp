// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/groups/searchline.h"

#include "payload/fields/exactstring.h"
#include "base/json/jsonwrite.h"
#include "messages/diagnosis/cause/causekey.h"
#include "messages/search/jsonliteral.h"
#include "messages/search/searchlexer.h"
#include "messages/search/searchnode.h"
#include "messages/search/searchparser.h"

#include <QDateTime>

#include <algorithm>
#include <variant>

using namespace Qt::StringLiterals;

namespace dlo::searchline {

namespace {

//! Nobody sees it in a line, or the line ends there.
bool isHidden(char32_t c)
{
    switch (QChar::category(c)) {
    case QChar::Other_Control:
    case QChar::Other_Format:
    case QChar::Other_Surrogate:
    case QChar::Other_NotAssigned:
    case QChar::Separator_Line:
    case QChar::Separator_Paragraph:
        return true;
    default:
        return false;
    }
}

bool hasHidden(const QString &text)
{
    return std::ranges::any_of(text.toUcs4(), isHidden);
}

bool isPlainWord(const QString &text)
{
    const auto isPlain = [](QChar c) {
        return (c >= u'a' && c <= u'z') || (c >= u'A' && c <= u'Z') || (c >= u'0' && c <= u'9') || c == u'_'
            || c == u'-' || c == u'.';
    };
    return !text.isEmpty() && std::ranges::all_of(text, isPlain);
}

//! \a token: a string of JSON; with escapes for what nobody sees.
QString withEscapes(const QString &token)
{
    if (!hasHidden(token))
        return token;
    QString result;
    for (const char32_t c : token.toUcs4()) {
        const QString character = QString::fromUcs4(&c, 1);
        result += isHidden(c) ? QString::fromLatin1(jsonwrite::unicodeEscapes(character)) : character;
    }
    return result;
}

std::optional<QString> textIs(const QString &place, const QString &sign, const GroupValue &value)
{
    if (!value.isWhole)
        return std::nullopt;
    if (hasHidden(value.text))
        return place + u" ~ "_s + exactly(value.text);
    return place + sign + quoted(value.text);
}

//! The place as it was written, unless a line would read it otherwise.
std::optional<QString> placeOf(const GroupBy &by)
{
    if (!by.field.query())
        return searchline::placeOf(by.field.segments());
    const QString query = by.field.queryText();
    return SearchLexer(query).path().text == query && !hasHidden(query) ? std::optional(query) : std::nullopt;
}

//! Would "=" find another group too, such as the string "17" beside the number?
bool hasLookalike(const LetterGroups &groups, const GroupValue &value)
{
    const QByteArrayList strings = jsonliteral::stringsOf(value.text);
    if (value.kind == GroupValue::Kind::Text && strings.size() == 1)
        return false;
    return groups.untoldGroups > 0 || std::ranges::any_of(groups.groups, [&](const LetterGroup &other) {
               return other.value.kind == GroupValue::Kind::Text && !(other.value == value)
                   && strings.contains(exactstring::quoted(other.value.text.toUtf8()));
           });
}

std::optional<Clause> ofField(const LetterGroups &groups, const GroupValue &value)
{
    using Kind = GroupValue::Kind;
    switch (value.kind) {
    case Kind::NotJson:
        return Clause{.line = u"size:>=0 and not $.."_s};
    case Kind::NoPayload:
        return Clause{.line = u"not size:>=0"_s};
    default:
        break;
    }
    const auto place = placeOf(groups.by);
    if (!place)
        return std::nullopt;
    if (value.kind == Kind::Missing)
        return Clause{.line = u"$.. and not "_s + *place};
    const auto line = valueIs(*place, value, hasLookalike(groups, value));
    if (!line)
        return std::nullopt;
    return Clause{.line = *line, .isExact = groups.untoldGroups == 0 && !groups.hasSeveral()};
}

std::optional<SearchNode::Kind> rootKindOf(QStringView line)
{
    const auto node = SearchParser(line, QDateTime::currentDateTime()).read();
    return node ? std::optional(node->kind) : std::nullopt;
}

//! The terms on both sides of a clause, joined; nothing if the clause is part of one of them.
std::optional<QString> joinedTerms(QStringView before, QStringView after)
{
    if ((!before.isEmpty() && !before.back().isSpace()) || (!after.isEmpty() && !after.front().isSpace()))
        return std::nullopt;
    before = before.trimmed();
    after = after.trimmed();
    if (before.endsWith(u" and", Qt::CaseInsensitive) || before.endsWith(u" &&"))
        before = before.first(before.lastIndexOf(u' ')).trimmed();
    if (after.startsWith(u"and ", Qt::CaseInsensitive) || after.startsWith(u"&& "))
        after = after.sliced(after.indexOf(u' ')).trimmed();
    const bool isCompared = !after.isEmpty() && QStringView(u"=<>!").contains(after.front());
    if (isCompared || !rootKindOf(before) || !rootKindOf(after))
        return std::nullopt;
    if (!before.isEmpty() && !after.isEmpty())
        return before.toString() + u" and "_s + after.toString();
    const QStringView rest = before.isEmpty() ? after : before;
    const bool wasBracketed = rest.startsWith(u'(') && rest.endsWith(u')') // by narrowed()
        && rootKindOf(rest.sliced(1).chopped(1)) == SearchNode::Kind::Or;
    return (wasBracketed ? rest.sliced(1).chopped(1) : rest).toString();
}

Clause ofName(const QString &field, const LetterGroups &groups, const GroupValue &value)
{
    const TextPattern pattern(value.text, TextPattern::Kind::Whole);
    const auto looksTheSame
        = [&](const LetterGroup &other) { return !(other.value == value) && pattern.matches(other.value.text); };
    if (groups.untoldGroups > 0 || std::ranges::any_of(groups.groups, looksTheSame))
        return {.line = field + u":~"_s + exactly(value.text)};
    return {.line = nameIs(field, value.text)};
}

} // namespace

QString quoted(const QString &text)
{
    return SearchLexer::inQuotes(text);
}

QString literally(const QString &text)
{
    constexpr QStringView special = u"\\^$.|?*+()[]{}";
    QString expression;
    for (const char32_t c : text.toUcs4()) {
        if (isHidden(c)) {
            expression += u"\\x{%1}"_s.arg(quint32(c), 0, 16);
            continue;
        }
        if (c < 0x80 && special.contains(QChar(char16_t(c))))
            expression += u'\\';
        expression += QString::fromUcs4(&c, 1);
    }
    return expression;
}

QString exactly(const QString &text)
{
    return quoted(u"(?-i)\\A"_s + literally(text) + u"\\z"_s);
}

QString placeOf(const pointerpath::Segments &segments)
{
    QString pointer = pointerpath::write(segments);
    if (!segments.empty() && SearchLexer(pointer).pointer().text == pointer && !hasHidden(pointer))
        return pointer;
    QString path = u"$"_s;
    for (const QByteArray &segment : segments) {
        const QString name = withEscapes(exactstring::shown(exactstring::quoted(segment)));
        // A number is a member's name or a place in an array.
        path += pointerpath::index(segment) ? u"[%1, %2]"_s.arg(name, QString::fromLatin1(segment))
                                            : u"["_s + name + u"]"_s;
    }
    return path;
}

QString nameIs(const QString &field, const QString &name)
{
    if (name.contains(u'*') || hasHidden(name))
        return field + u":~"_s + exactly(name);
    return field + u":"_s + (isPlainWord(name) ? name : quoted(name));
}

std::optional<QString> valueIs(const QString &place, const GroupValue &value, bool isStrict)
{
    const QString sign = isStrict ? u" === "_s : u" = "_s;
    switch (value.kind) {
    case GroupValue::Kind::Text:
        return textIs(place, sign, value);
    case GroupValue::Kind::Number:
    case GroupValue::Kind::Literal:
        return value.isWhole ? std::optional(place + sign + value.text) : std::nullopt;
    default:
        return std::nullopt;
    }
}

QString ofCause(const QString &cause)
{
    return hasHidden(cause) ? u"cause:~"_s + exactly(cause) : u"cause:="_s + quoted(cause);
}

std::optional<Clause> ofGroup(const LetterGroups &groups, const GroupValue &value)
{
    if (const QString &name = groups.by.field.header(); !name.isEmpty() && value.kind == GroupValue::Kind::Missing)
        return Clause{u"not header:~"_s + quoted(u"(?-i)\\A"_s + literally(name) + u'=')};
    if (const QString &name = groups.by.field.header(); !name.isEmpty())
        return value.isWhole && value.kind == GroupValue::Kind::Text
            ? std::optional(Clause{u"header:~"_s + exactly(name + u'=' + value.text), !groups.hasSeveral()})
            : std::nullopt;
    if (groups.by.kind == GroupBy::Kind::Field)
        return ofField(groups, value);
    if (!value.isWhole)
        return std::nullopt;
    if (groups.by.kind == GroupBy::Kind::Signature)
        return Clause{ofCause(value.kind == GroupValue::Kind::Unknown ? QString(CauseKey::noError) : value.text)};
    return ofName(groups.by.id(), groups, value); // the ID of such a grouping is the name of its search field
}

QString narrowed(const QString &line, const QString &previous, const QString &clause)
{
    const QString before = line.trimmed();
    const QString behind = u" and "_s + previous;
    if (before.isEmpty() || (!previous.isEmpty() && before == previous))
        return clause;
    if (!previous.isEmpty() && before.endsWith(behind))
        return before.chopped(behind.size()) + u" and "_s + clause;
    const auto node = SearchParser(before, QDateTime::currentDateTime()).read();
    if (!node)
        return clause;
    static const QRegularExpression commaSeparated(uR"(\A[\w.@-]++(?:, ?[\w.@-]++)++\z)"_s);
    // A pasted column or array is a list only at the end of a line.
    if (node->list && node->valuesSpan.offset + node->valuesSpan.size == before.size()
        && !QStringView(before).sliced(node->valuesSpan.offset).contains(commaSeparated))
        return node->list->term() + u" and "_s + clause;
    return (node->kind == SearchNode::Kind::Or ? u"("_s + before + u")"_s : before) + u" and "_s + clause;
}

std::optional<QString> without(const QString &line, const QString &clause)
{
    if (clause.isEmpty() || !line.contains(clause)
        || rootKindOf(line).value_or(SearchNode::Kind::Or) == SearchNode::Kind::Or)
        return std::nullopt;
    for (qsizetype at = line.indexOf(clause); at >= 0; at = line.indexOf(clause, at + 1)) {
        if (auto rest = joinedTerms(QStringView(line).first(at), QStringView(line).sliced(at + clause.size())))
            return rest;
    }
    return std::nullopt;
}

const LetterGroup *groupIn(const QString &line, const LetterGroups &groups)
{
    if (line.isEmpty())
        return nullptr;
    // Making a clause compares a group with all others, so it is made only for values that the line spells out.
    const QString unescaped = QString(line).remove(u'\\');
    for (const LetterGroup &group : groups.groups) {
        if (!unescaped.contains(QString(group.value.text).remove(u'\\')))
            continue;
        if (const auto clause = ofGroup(groups, group.value); clause && without(line, clause->line))
            return &group;
    }
    return nullptr;
}

} // namespace dlo::searchline
