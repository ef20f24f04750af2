// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/search/searchsuggestion.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

using Kind = SearchContext::Kind;

QStringList fieldNames()
{
    QStringList names;
    for (const SearchFieldName &field : searchFieldNames) {
        if (field.field != SearchField::Signature)
            names.append(QStringView(field.name).toString() + u':');
    }
    return names;
}

QStringList times(const QDate &today, bool ahead)
{
    const auto day = [&today](int later) { return today.addDays(later).toString(u"yyyy-MM-dd"); };
    if (ahead)
        return {u"today"_s, u"tomorrow"_s, u"1h"_s, u"24h"_s, u"7d"_s, u".."_s + day(7)};
    return {u"today"_s,       u"yesterday"_s, u"15m"_s, u"1h"_s, u"24h"_s, u"7d"_s, day(-1) + u".."_s + day(0),
            day(-7) + u".."_s};
}

QStringList values(SearchField field, const SearchVocabulary &vocabulary, const QDate &today)
{
    switch (field) {
    case SearchField::Queue:
        return vocabulary.queues;
    case SearchField::Group:
        return vocabulary.groups;
    case SearchField::Partition:
        return vocabulary.partitions;
    case SearchField::Error:
    case SearchField::Cause:
        return vocabulary.causes;
    case SearchField::Failed:
    case SearchField::Enqueued:
        return times(today, false);
    case SearchField::Expires:
        return times(today, true);
    case SearchField::Size:
        return {u">1kB"_s, u">100kB"_s, u">1MB"_s, u"<1kB"_s};
    case SearchField::Retries:
        return {u"0"_s, u">=1"_s, u">=3"_s, u"1..3"_s};
    default:
        return {};
    }
}

//! Those that have what was typed: first those that begin with it.
QStringList fitting(const QStringList &words, const QString &typed, bool inside)
{
    QStringList first;
    QStringList then;
    for (const QString &word : words) {
        if (word.startsWith(typed, Qt::CaseInsensitive))
            first.append(word);
        else if (inside && word.contains(typed, Qt::CaseInsensitive))
            then.append(word);
    }
    return first + then;
}

QStringList places(const SearchVocabulary &vocabulary, Kind kind)
{
    QStringList result;
    for (const auto &place : vocabulary.places) {
        if (const QString &text = kind == Kind::Path ? place.path : place.pointer; !text.isEmpty())
            result.append(text);
    }
    return result;
}

} // namespace

std::vector<SearchSuggestion> SearchSuggestion::of(const SearchContext &context, const SearchVocabulary &vocabulary,
                                                   const QDate &today, bool asked)
{
    std::vector<SearchSuggestion> result;
    const auto add = [&](const QString &text, const QString &meant, qsizetype from) {
        const bool there = context.typed == meant && context.from == from;
        if (result.size() < most && !there)
            result.push_back({.text = text, .from = from, .size = context.from + context.size - from});
    };
    switch (context.kind) {
    case Kind::Nothing:
        break;
    case Kind::Term:
        if (!context.typed.isEmpty() || asked) {
            for (const QString &name : fitting(fieldNames(), context.typed, false))
                add(name, name, context.from);
        }
        break;
    case Kind::Pointer:
    case Kind::Path:
        for (const QString &place : fitting(places(vocabulary, context.kind), context.typed, true))
            add(place, place, context.from);
        break;
    case Kind::Value:
        // "error:" looks for any part of an error, and what errors have in common is the cause.
        const bool renames = context.field == SearchField::Error;
        for (const QString &value : fitting(values(context.field, vocabulary, today), context.typed, true)) {
            const QString text = isNumberField(context.field) ? value : SearchContext::written(value);
            add(renames ? u"cause:"_s + text : text, value, renames ? context.termFrom : context.from);
        }
        break;
    }
    return result;
}

} // namespace dlo
