// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/causes/grouptexts.h"

#include "views/text/sentences.h"
#include "views/text/visibletext.h"

#include <QCoreApplication>
#include <QLocale>

#include <cmath>

using namespace Qt::StringLiterals;

namespace dlo::grouptexts {

namespace {

// Where translators find the texts of this file.
struct Groups
{
    Q_DECLARE_TR_FUNCTIONS(dlo::Groups)
};

QString number(qint64 value)
{
    return QLocale().toString(value);
}

//! A string of a payload that would be taken for something else without its quotes.
bool needsQuotes(const QString &text)
{
    bool isNumber = false;
    text.toDouble(&isNumber);
    return isNumber || text.isEmpty() || text != text.trimmed() || text == "true"_L1 || text == "false"_L1
        || text == "null"_L1 || text.startsWith(u'(');
}

//! Of those that are no text: what there is instead.
QString inBrackets(GroupValue::Kind kind)
{
    switch (kind) {
    case GroupValue::Kind::Object:
        return Groups::tr("(object)");
    case GroupValue::Kind::Array:
        return Groups::tr("(array)");
    case GroupValue::Kind::Missing:
        return Groups::tr("(missing)");
    case GroupValue::Kind::Several:
        return Groups::tr("(multiple values)");
    case GroupValue::Kind::NotJson:
        return Groups::tr("(not JSON)");
    case GroupValue::Kind::NoPayload:
        return Groups::tr("(no payload)");
    default:
        return Groups::tr("(unknown)");
    }
}

bool isText(GroupValue::Kind kind)
{
    return kind == GroupValue::Kind::Text || kind == GroupValue::Kind::Number || kind == GroupValue::Kind::Literal;
}

QString ofPayload(const GroupValue &value)
{
    if (!isText(value.kind))
        return inBrackets(value.kind);
    const QString text = visible(value.text);
    if (value.kind == GroupValue::Kind::Text && needsQuotes(value.text))
        return u'"' + text + u'"';
    return value.isWhole ? text : text + u'…';
}

} // namespace

QString by(const GroupBy &by)
{
    switch (by.kind) {
    case GroupBy::Kind::Signature:
        return Groups::tr("Failure cause");
    case GroupBy::Kind::Queue:
        return Groups::tr("Queue");
    case GroupBy::Kind::Group:
        return Groups::tr("Consumer group");
    case GroupBy::Kind::Partition:
        return Groups::tr("Partition");
    case GroupBy::Kind::Field:
        break;
    }
    return visible(by.field.text());
}

QString value(const GroupBy &by, const GroupValue &value)
{
    if (by.kind == GroupBy::Kind::Field)
        return ofPayload(value);
    if (value.kind == GroupValue::Kind::Unknown && by.kind == GroupBy::Kind::Signature)
        return Groups::tr("(no error text)");
    if (!isText(value.kind))
        return inBrackets(value.kind);
    return by.kind == GroupBy::Kind::Group ? sentences::groupName(value.text) : visible(value.text);
}

QString share(double share)
{
    const double percent = share * 100;
    if (percent > 0 && percent < 1)
        return Groups::tr("< 1%");
    if (percent < 100 && percent > 99)
        return Groups::tr("> 99%");
    return Groups::tr("%1%", "percent").arg(number(std::lround(percent)));
}

QString amount(const LetterGroups &groups)
{
    const auto count = int(qint64(groups.groups.size()) + groups.untoldGroups);
    const QString letters = Groups::tr("%Ln message(s)", nullptr, int(groups.letters));
    QString all = groups.by.kind == GroupBy::Kind::Signature
        ? Groups::tr("%Ln cause(s), %1", "%1 is a count of messages", count).arg(letters)
        : Groups::tr("%Ln value(s), %1", "%1 is a count of messages", count).arg(letters);
    if (groups.untoldGroups == 0)
        return all;
    return Groups::tr("%1 (top %2 shown; %Ln message(s) in the rest)", nullptr, int(groups.untoldLetters))
        .arg(all, number(qint64(groups.groups.size())));
}

} // namespace dlo::grouptexts
