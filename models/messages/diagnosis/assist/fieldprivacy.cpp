// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/diagnosis/assist/fieldprivacy.h"

#include "messages/diagnosis/fieldrole.h"
#include "payload/fields/plainwords.h"
#include "payload/fields/pointerpattern.h"
#include "payload/masking/maskrules.h"

#include <QRegularExpression>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo::fieldprivacy {

namespace {

//! The field's name says that it holds an enumeration. "teamLead" does not, and "statusCode" does.
bool holdsEnumeration(const QString &field)
{
    static const QStringList nouns
        = u"status state type kind category class level priority severity mode method channel currency locale language "
          "environment tier plan format encoding protocol unit stage phase carrier provider platform direction result "
          "visibility version"_s.split(u' ');
    QStringList words = fieldrole::wordsOf(pointerpattern::nameOf(field));
    if (words.size() > 1 && words.constLast() == u"code")
        words.removeLast();
    return fieldrole::isEventType(field) || (!words.isEmpty() && nouns.contains(words.constLast()));
}

//! Even a word of an enumeration says something about a person there.
bool concernsAPerson(const QString &field)
{
    static const QStringList topics
        = u"address home birth age gender sex sexual marital civil family religion religious ethnic ethnicity race "
          "citizenship nationality immigration residence political union criminal employment income salary patient "
          "medical clinical health diagnosis disease disability hiv covid blood pregnancy pregnant vaccination smoking "
          "smoker"_s.split(u' ');
    static const QStringList residents
        = u"customer user person contact recipient buyer billing shipping location"_s.split(u' ');
    const QStringList words = fieldrole::wordsOf(field);
    const auto hasOneOf
        = [&words](const QStringList &list) { return std::ranges::find_first_of(words, list) != words.end(); };
    return hasOneOf(topics) || (words.endsWith(u"state"_s) && hasOneOf(residents));
}

} // namespace

bool isPrivate(const QString &field, const QString &text)
{
    static const MaskRules personal = MaskRules::suspicious();
    return fieldrole::isIdentifier(field) || concernsAPerson(field)
        || personal.ruleForName(pointerpattern::nameOf(field), text);
}

bool isPublicWord(const QString &field, const QByteArray &json)
{
    static const QRegularExpression properName(uR"(\p{Lu}\p{Ll}+ \p{Lu})"_s);
    const QString text = textOfValue(json);
    return holdsEnumeration(field) && !fieldrole::isIndividual(field, json) && !text.contains(properName)
        && !isPrivate(field, text);
}

bool isNamedLikeMap(const QString &field)
{
    static const QRegularExpression collection(uR"(\A(?:by|per|for|to|map|dict|index|acl|.*[^su]s)\z)"_s);
    return !field.endsWith(u"/*") && !fieldrole::wordsOf(pointerpattern::nameOf(field)).filter(collection).isEmpty();
}

} // namespace dlo::fieldprivacy
