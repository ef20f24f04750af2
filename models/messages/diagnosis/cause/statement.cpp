// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/diagnosis/cause/statement.h"

#include <QRegularExpression>
#include <QStringList>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

//! Also in Python's notation, and inside a quoted string.
bool startsJsonObject(QStringView text)
{
    const QStringView inner = text.sliced(1).left(40).trimmed();
    return inner.startsWith(u'"') || inner.startsWith(u'\'') || inner.startsWith(u"\\\"");
}

//! A body may have been cut off.
qsizetype objectLength(QStringView text)
{
    int depth = 0;
    for (qsizetype at = 0; at < text.size(); ++at) {
        depth += text[at] == u'{' ? 1 : text[at] == u'}' ? -1 : 0;
        if (depth == 0)
            return at + 1;
    }
    return text.size();
}

QString summaryOfBody(QStringView body)
{
    constexpr qsizetype mostMembers = 5;
    static const QRegularExpression member(
        uR"((["'])(_*+(?:error|err|exception|decline|status|reason)?_?(?:code|type|message|msg|description)|errors?)"
        uR"(|status|reason|title|detail)\\?\1\s*+:\s*+\[?(?:(\d{1,6})\b|(\\?["'])(.{0,300}?)(?<!\\)\4))"_s,
        QRegularExpression::CaseInsensitiveOption);
    QStringList members;
    for (const QRegularExpressionMatch &match : member.globalMatchView(body)) {
        const QString text = match.captured(2) + ": "_L1 + match.captured(3) + match.captured(5);
        if (members.size() < mostMembers && !members.contains(text))
            members += text;
    }
    return u'{' + (members.isEmpty() ? u"…"_s : members.join(", "_L1)) + u'}';
}

QString withoutBodies(QStringView text)
{
    for (const auto page : {"<!DOCTYPE"_L1, "<html"_L1}) {
        if (const qsizetype at = text.contains(u'<') ? text.indexOf(page, 0, Qt::CaseInsensitive) : -1; at > 0)
            text.truncate(at);
    }
    QString result;
    for (qsizetype at = text.indexOf(u'{'); at >= 0; at = text.indexOf(u'{')) {
        const QStringView rest = text.sliced(at);
        const qsizetype length = startsJsonObject(rest) ? objectLength(rest) : 1;
        result += text.first(at);
        result += length == 1 ? u"{"_s : summaryOfBody(rest.first(length));
        text = rest.sliced(length);
    }
    return result.append(text);
}

bool introducesReason(QStringView line)
{
    return QStringView(u":[{(<").contains(line.back()) || line.endsWith(u" in") || !line.contains(u' ');
}

} // namespace

QString statementOf(QStringView exception)
{
    constexpr qsizetype longestException = 8000;
    constexpr qsizetype mostLines = 12;
    static const QRegularExpression code(
        uR"(\b(?:status(?:.?code)?|error.?code|sql.?state|errno|HTTP(?:/[\d.]++)?)\W{1,4}+(?=[A-Z]*+\d)\w{1,8}+\b)"
        uR"(|\bORA-\d{5})"_s,
        QRegularExpression::CaseInsensitiveOption);
    QString text = exception.trimmed().left(longestException).toString();
    if (!text.isValidUtf16())
        text = QString::fromUtf8(text.toUtf8());
    text = withoutBodies(text);
    text.replace("  is not a"_L1, " '' is not a"_L1); // the rejected value was empty
    const QStringView first = QStringView(text).left(text.indexOf(u'\n')).trimmed();
    if (first.size() == text.size() || first.isEmpty())
        return text.simplified();
    if (introducesReason(first))
        return text.split(u'\n', Qt::SkipEmptyParts).mid(0, mostLines).join(u' ').simplified();
    const auto found = code.match(text);
    return (found.capturedStart() < first.size() ? first.toString() : u"%1 (%2)"_s.arg(first, found.captured()))
        .simplified();
}

} // namespace dlo
