// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/diagnosis/misplacedmember.h"

#include "payload/fields/plainwords.h"
#include "payload/fields/pointerpattern.h"
#include "messages/diagnosis/fieldrole.h"
#include "messages/diagnosis/fieldwalk.h"
#include "messages/diagnosis/valueform.h"

#include <QRegularExpression>

namespace dlo {

namespace {

//! "cust" for "customer", or "qty" for "quantity".
bool abbreviates(const QString &brief, const QString &word)
{
    if (brief.size() < 3 || brief.size() + 3 > word.size() || brief.front() != word.front())
        return false;
    static const QRegularExpression vowel(QStringLiteral(".[aeiou]"));
    qsizetype matched = 0;
    for (const QChar letter : word)
        matched += matched < brief.size() && letter == brief[matched] ? 1 : 0;
    return (brief.size() <= 4 && word.startsWith(brief)) || (matched == brief.size() && !brief.contains(vowel));
}

//! The part of \a field up to its last "*".
QStringView elementOf(const QString &field)
{
    return QStringView(field).first(field.lastIndexOf(u"/*/") + 1);
}

} // namespace

bool namesAreAlike(const QString &a, const QString &b)
{
    constexpr qsizetype shortestWithSlip = 6;
    if (withoutStyle(a) == withoutStyle(b))
        return true;
    const QStringList first = fieldrole::wordsOf(a);
    const QStringList second = fieldrole::wordsOf(b);
    return first != second && std::ranges::equal(first, second, [](const QString &x, const QString &y) {
               return x == y || abbreviates(x, y) || abbreviates(y, x)
                   || (std::min(x.size(), y.size()) >= shortestWithSlip && differsByOneLetter(x, y));
           });
}

std::optional<QString> findMisplacedMember(const JsonIndex &document, const QString &wanted,
                                           const PayloadProfile *profile)
{
    using pointerpattern::nameOf;
    using pointerpattern::parentOf;
    const QString field = pointerpattern::of(document, wanted);
    const QString parent = parentOf(field);
    const QString name = nameOf(field);
    const QString plainName = withoutStyle(name);
    const FieldProfile *expected = profile && profile->isOfHealthy() ? profile->at(field) : nullptr;
    const auto isIt = [&](const FieldValue &part) {
        const QString place = parentOf(part.field);
        const QString plain = withoutStyle(part.name);
        if (place == parent && plain == plainName)
            return true;
        if (!expected || !profile->isForeign(part.field) || elementOf(part.field) != elementOf(field))
            return false;
        const QByteArrayView value = document.token(part.value);
        const Violation::Format format = expected->usualFormat(90);
        if (!valueform::hasType(value, expected->usualType(90))
            || (format != Violation::Format::Any && valueform::formatOf(value) != format))
            return false;
        if (place == parent)
            return namesAreAlike(part.name, name);
        // Only up or down: the postcode of another address is not this one, nor is the ID of another object.
        const bool isSameName = plain == plainName && plain != u"id" && plain != u"name" && plain != u"type";
        if (parent.startsWith(place + u'/'))
            return isSameName || plain == withoutStyle(nameOf(parent)) + plainName;
        return place.startsWith(parent + u'/') && (isSameName || withoutStyle(nameOf(place)) + plain == plainName);
    };
    QStringList fields;
    for (const FieldValue &part : fieldValues(document)) {
        if (!part.name.isEmpty() && part.field != field && !fields.contains(part.field) && isIt(part))
            fields += part.field;
    }
    if (fields.size() != 1)
        return std::nullopt;
    // In the same array element as the missing one.
    const qsizetype levels = elementOf(field).count(u'/');
    const QString pointer = wanted.section(u'/', 0, levels) + u'/' + fields.constFirst().section(u'/', levels + 1);
    return pointerpattern::values(document, pointer).size() == 1 ? std::optional(pointer) : std::nullopt;
}

} // namespace dlo
