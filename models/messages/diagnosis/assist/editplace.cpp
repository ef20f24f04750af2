// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/diagnosis/assist/editplace.h"

#include "base/json/jsonpieces.h"
#include "payload/fields/plainwords.h"

#include <utility>

namespace dlo {

namespace {

struct EditToken
{
    JsonPiece piece = JsonPiece::Comma;
    JsonRange range = {};

    [[nodiscard]] bool isScalar() const { return piece == JsonPiece::String || piece == JsonPiece::Other; }
    [[nodiscard]] QStringView in(QStringView text) const { return text.sliced(range.from, range.to - range.from); }
};

struct OpenContainer
{
    bool isObject = false;
    QString field = {};
    QStringList names = {};
};

//! Follows the tokens of a text, which need not be valid.
class ContainerStack
{
public:
    std::vector<OpenContainer> open;

    void add(QStringView text, const EditToken &previous, const EditToken &token)
    {
        if (token.piece == JsonPiece::Open)
            open.push_back({.isObject = text[token.range.from] == u'{', .field = valueField()});
        else if (token.piece == JsonPiece::Close && !open.empty())
            open.pop_back();
        else if (token.piece == JsonPiece::Colon && previous.piece == JsonPiece::String && !open.empty())
            open.back().names += textOfValue(previous.in(text).toUtf8());
    }

    [[nodiscard]] QString valueField() const
    {
        if (open.empty())
            return {};
        const OpenContainer &inner = open.back();
        const bool isNamed = inner.isObject && !inner.names.isEmpty();
        return inner.field + jsonpointer::step(isNamed ? inner.names.constLast() : QStringLiteral("*"));
    }
};

//! A string without its closing quote runs to the end of the line, which may hold more than the user has typed.
EditToken cutAtCursor(QStringView text, EditToken token, qsizetype position)
{
    const QStringView whole = token.in(text);
    if (token.piece == JsonPiece::String && (whole.size() < 2 || !whole.endsWith(u'"')))
        token.range.to = position;
    return token;
}

} // namespace

EditPlace EditPlace::at(QStringView text, qsizetype position)
{
    ContainerStack stack;
    EditToken previous;
    EditToken current{.range = {position, position}};
    walkJson(text, [&](JsonPiece piece, qsizetype from, qsizetype size) {
        const EditToken token{piece, {from, from + size}};
        // In front of a name, a new member is meant. In front of a value, that value is.
        const bool isValue = previous.piece == JsonPiece::Colon || stack.open.empty() || !stack.open.back().isObject;
        if (token.isScalar() && position <= token.range.to && (from < position || (from == position && isValue)))
            current = cutAtCursor(text, token, position);
        if (from >= position || current.isScalar())
            return false;
        stack.add(text, std::exchange(previous, token), token);
        return true;
    });
    if (stack.open.empty())
        return {};

    const bool isName = stack.open.back().isObject && previous.piece != JsonPiece::Colon;
    EditPlace place{.kind = isName ? Kind::Name : Kind::Value,
                    .field = isName ? stack.open.back().field : stack.valueField(),
                    .token = current.range,
                    .typed = text.sliced(current.range.from, position - current.range.from).toString().remove(u'"')};
    if (previous.isScalar() || previous.piece == JsonPiece::Close)
        place.missingComma = previous.range.to;

    const QStringView rest = text.sliced(current.range.to);
    const size_t depth = stack.open.size();
    bool isFirst = true;
    previous = {};
    walkJson(rest, [&](JsonPiece piece, qsizetype from, qsizetype size) {
        const EditToken token{piece, {from, from + size}};
        if (std::exchange(isFirst, false)) {
            place.hasColon = piece == JsonPiece::Colon;
            place.needsCommaAfter = token.isScalar() || piece == JsonPiece::Open;
        }
        if (piece == JsonPiece::Close && stack.open.size() == depth)
            return false;
        stack.add(rest, std::exchange(previous, token), token);
        return isName;
    });
    place.siblings = stack.open[depth - 1].names;
    // Between a name and its colon, nothing fits.
    return place.hasColon && (!isName || !current.isScalar()) ? EditPlace() : place;
}

} // namespace dlo
