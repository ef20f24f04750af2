// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/json/jsonfields.h"

#include "base/json/jsonpointer.h"
#include "base/json/jsonstring.h"
#include "base/json/jsonindex.h"

namespace dlo {

namespace {

JsonField::Type fieldTypeOf(const JsonIndex &json, JsonIndex::Token value)
{
    using enum JsonField::Type;
    if (json.isContainer(value))
        return json.isArray(value) ? EmptyArray : EmptyObject;
    if (json.kind(value) == JsonTokenKind::Literal)
        return json.isNull(value) ? Null : Boolean;
    return json.isString(value) ? Text : Number;
}

QString shownFieldValue(QByteArrayView value)
{
    constexpr qsizetype mostBytes = 4 * JsonFields::maxShown; // four bytes make a character at most
    const QString shown = QString::fromUtf8(value.left(mostBytes));
    const bool isCut = value.size() > mostBytes || shown.size() > JsonFields::maxShown;
    return isCut ? QString(shown.left(JsonFields::maxShown) + u'…') : shown;
}

//! Calls visit(pointer, value) for each value that holds no others, in the order of the text.
template <typename Visit>
void forEachLeaf(const JsonIndex &json, Visit visit)
{
    struct Container
    {
        bool isArray;
        qsizetype pointerSize; //!< up to and without the place in this container
        qsizetype index = 0;
    };
    std::vector<Container> open;
    QString pointer;
    const auto stepTo = [&](const QString &name) {
        pointer.truncate(open.back().pointerSize);
        pointer += jsonpointer::step(name);
    };
    for (JsonIndex::Token token = 0; token < json.count(); ++token) {
        if (closesContainer(json.kind(token))) {
            open.pop_back();
        } else if (json.isName(token)) {
            stepTo(QString::fromUtf8(jsonstring::unescape(json.token(token), jsonstring::LoneSurrogate::Replace)));
        } else if (json.beginsValue(token)) {
            if (!open.empty() && open.back().isArray)
                stepTo(QString::number(open.back().index++));
            if (!json.isContainer(token) || json.isEmpty(token))
                visit(pointer, token);
            if (json.isContainer(token))
                open.push_back({json.isArray(token), pointer.size()});
        }
    }
}

} // namespace

JsonFields JsonFields::of(const QByteArray &text, const QString &filter)
{
    const auto json = JsonIndex::of(text);
    if (!json)
        return {.text = text, .error = json.error()};
    JsonFields result{.text = text};
    qsizetype bytes = 0;
    forEachLeaf(*json, [&](const QString &pointer, JsonIndex::Token token) {
        const QByteArrayView value = json->value(token);
        ++result.total;
        if (!filter.isEmpty() && !pointer.contains(filter, Qt::CaseInsensitive)
            && !QString::fromUtf8(value).contains(filter, Qt::CaseInsensitive))
            return;
        ++result.matching;
        if (std::ssize(result.fields) >= maxFields || bytes >= maxBytes)
            return;
        const QString shown = shownFieldValue(value);
        bytes += 2 * (pointer.size() + shown.size());
        result.fields.push_back({.pointer = pointer,
                                 .type = fieldTypeOf(*json, token),
                                 .value = shown,
                                 .offset = json->begin(token),
                                 .size = value.size()});
    });
    return result;
}

} // namespace dlo
