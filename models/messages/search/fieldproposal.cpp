// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/search/fieldproposal.h"

#include <QRegularExpression>
#include <QStringList>

#include <algorithm>
#include <tuple>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

const QStringList &identifierSuffixes()
{
    static const QStringList suffixes
        = u"identifier reference nummer number uuid guid code key num ref id no nr"_s.split(u' ');
    return suffixes;
}

//! The names along a path, in lower case and without punctuation or array indexes.
QStringList foldedSegments(QStringView field)
{
    for (const QStringView prefix : {QStringView(u"header:"), QStringView(u"payload:"), QStringView(u"x-")}) {
        if (field.size() > prefix.size() && field.startsWith(prefix, Qt::CaseInsensitive))
            field = field.sliced(prefix.size());
    }
    QStringList segments{QString()};
    for (const QChar c : field) {
        if (c.isLetterOrNumber())
            segments.back() += c.toLower();
        else if (c == u'/' || c == u'.' || c == u'[')
            segments.append(QString());
    }
    segments.removeIf(
        [](const QString &name) { return std::ranges::all_of(name, [](QChar c) { return c.isDigit(); }); });
    return segments;
}

//! "order id" for "/orderId" and "ORDER_ID".
QString spacedName(QString field)
{
    static const QRegularExpression boundary(uR"((?<=\p{Ll})(?=\p{Lu})|[^\p{L}\p{N}#]+)"_s);
    return field.replace(boundary, u" "_s).trimmed().toLower();
}

} // namespace

bool isQuantityName(const QString &field)
{
    static const QRegularExpression quantity(
        uR"((?:\b(?:amount|price|total|sum|cents|quantity|qty|count|offset|size|length|weight|retries|attempts?|version|)"
        uR"(priority|timestamp|betrag|preis|menge)|\Aheader .*\b(?:partition|mode))\z)"_s);
    return spacedName(field).contains(quantity);
}

QString fieldKey(const QString &field)
{
    // Avro unions and DynamoDB items wrap a value in the name of its type.
    static const QStringList types = u"string long int s n"_s.split(u' ');
    static const QStringList wrappers = u"data payload body detail message after value object"_s.split(u' ');
    if (field == u"id:")
        return u"messageid"_s;
    QStringList segments = foldedSegments(field);
    if (segments.size() > 1 && types.contains(segments.back()))
        segments.removeLast();
    if (segments.isEmpty())
        return {};
    QString name = segments.takeLast();
    if (name.endsWith(u"ids") || name.endsWith(u"numbers") || name.endsWith(u"nummern"))
        name.chop(1);
    if (!segments.isEmpty() && identifierSuffixes().contains(name) && !wrappers.contains(segments.back()))
        name.prepend(segments.back());
    return name;
}

QString fieldSubject(const QString &field)
{
    QString key = fieldKey(field);
    const auto suffix
        = std::ranges::find_if(identifierSuffixes(), [&key](const QString &end) { return key.endsWith(end); });
    if (suffix != identifierSuffixes().end())
        key.chop(suffix->size());
    if (key.endsWith(u's'))
        key.chop(1);
    return key;
}

bool isIdentifierName(const QString &field)
{
    static const QRegularExpression identifier(
        uR"((?:\b(?:order|customer|user|message|transaction|invoice)?(?:%1|sku)s?|nummern?|\p{L}{5}nr|#)\z)"_s.arg(
            identifierSuffixes().join(u'|')));
    return spacedName(field).contains(identifier);
}

int fieldPreference(const QString &field)
{
    if (isQuantityName(field))
        return 0;
    const bool isInPayload = field.startsWith(u'/') || field.startsWith(u'$');
    return (isInPayload ? 3 : 1) + (isIdentifierName(field) ? 1 : 0);
}

QString proposeField(const QString &header, const std::vector<FieldTally> &tallies)
{
    enum class Evidence : std::uint8_t
    {
        None,
        Values,
        NameOnly,
        SubjectAndValues,
        NameAndValues,
    };
    const QString key = fieldKey(header);
    const QString subject = fieldSubject(header);
    const auto evidenceFor = [&](const FieldTally &tally) {
        // A header such as "ID" does not say whose ID it is.
        if (!subject.isEmpty() && fieldKey(tally.field) == key)
            return tally.values > 0 ? Evidence::NameAndValues : Evidence::NameOnly;
        if (!subject.isEmpty() && fieldSubject(tally.field) == subject)
            return tally.values > 0 ? Evidence::SubjectAndValues : Evidence::NameOnly;
        return tally.values == 0 || isQuantityName(tally.field) ? Evidence::None : Evidence::Values;
    };
    const auto best = std::ranges::max_element(tallies, {}, [&](const FieldTally &tally) {
        return std::tuple(evidenceFor(tally), tally.values, fieldPreference(tally.field), -tally.field.size());
    });
    return best == tallies.end() || evidenceFor(*best) == Evidence::None ? QString() : best->field;
}

} // namespace dlo
