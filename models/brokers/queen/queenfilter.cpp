// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/queen/queenfilter.h"

#include "json/jsonindex.h"
#include "json/jsonstring.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace dlo::queen::filter {

namespace {

//! The places and values of the members and headers with each of \a names, or with such a word in their name.
QHash<QString, QByteArrayList> valuesNamed(const QByteArray &payload, const std::vector<Header> &headers,
                                           const QSet<QString> &names)
{
    QHash<QString, QByteArrayList> values;
    for (const QString &name : namesIn(u"data payload"_s) & names)
        values[name].append(payload);
    for (const Header &header : headers) {
        for (const QString &name : namesIn(header.name + u" headers"_s) & names)
            values[name].append(header.name.toUtf8() + ' ' + header.value.value_or(QByteArray()));
    }
    const auto json = JsonIndex::of(payload);
    for (JsonIndex::Token token = 0; json && token < json->count(); ++token) {
        if (!json->isName(token))
            continue;
        const auto member = jsonstring::unescape(json->token(token), jsonstring::LoneSurrogate::Replace);
        for (const QString &name : namesIn(QString::fromUtf8(member)) & names)
            values[name].append(json->pointerOf(token + 2).toUtf8().append(' ').append(json->value(token + 2)));
    }
    return values;
}

} // namespace

QSet<QString> namesIn(const QString &condition)
{
    static const QRegularExpression word(uR"(\w++(?!\.\D))"_s, QRegularExpression::UseUnicodePropertiesOption);
    QSet<QString> names;
    for (const auto &match : word.globalMatch(condition))
        names.insert(match.captured().toLower());
    return names;
}

QSet<QString> changedNames(const PreviewedPush &push, const QSet<QString> &names)
{
    const auto before = valuesNamed(push.unedited, push.original, names);
    const auto after = valuesNamed(push.item.payload, push.item.headers, names);
    QSet<QString> changed = names;
    changed.removeIf([&](const QString &name) { return before.value(name) == after.value(name); });
    return changed;
}

} // namespace dlo::queen::filter
