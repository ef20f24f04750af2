// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/diagnosis/cause/causekey.h"

#include "messages/diagnosis/cause/databasemessage.h"

#include <QCryptographicHash>
#include <QRegularExpression>

#include <algorithm>
#include <array>
#include <ranges>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

constexpr std::array<std::pair<QLatin1StringView, QString CauseKey::*>, 3> keyQualifiers{
    {{" [in "_L1, &CauseKey::function}, {" [type "_L1, &CauseKey::eventType}, {" [from "_L1, &CauseKey::source}}};

QString qualifiersOf(const CauseKey &key)
{
    QString text;
    for (const auto &[opening, part] : keyQualifiers) {
        if (!(key.*part).isEmpty())
            text += opening + key.*part + u']';
    }
    return text;
}

//! The end has the larger share, because wrapped errors state their reason last.
QString shortenedInMiddle(const QString &text, qsizetype longest)
{
    if (text.size() <= longest)
        return text;
    qsizetype head = longest * 2 / 5;
    qsizetype tail = text.size() - (longest - head - 1);
    head -= text[head].isLowSurrogate() ? 1 : 0;
    tail += text[tail].isLowSurrogate() ? 1 : 0;
    return text.first(head) + u'…' + text.sliced(tail);
}

//! The name of a constraint stays whole.
QString shortenedTitle(const QString &text, qsizetype longest)
{
    QString shortened = shortenedInMiddle(text, longest);
    const QStringView name = text.size() > longest ? constraintIn(text) : QStringView();
    if (shortened.contains(name))
        return shortened;
    const qsizetype afterQuote = name.end() - QStringView(text).begin() + 1;
    return shortenedInMiddle(text.first(afterQuote) + u'…', longest);
}

bool isDlqAffix(QStringView affix)
{
    static constexpr std::array words{
        "dlq"_L1,   "dlt"_L1,    "dl"_L1,     "dead"_L1, "deadletter"_L1, "deadletters"_L1, "deadletterqueue"_L1,
        "error"_L1, "errors"_L1, "failed"_L1, "xq"_L1};
    QString letters = affix.toString().toLower();
    letters.removeIf([](QChar c) { return c == u'.' || c == u'-' || c == u'_'; });
    return std::ranges::contains(words, letters);
}

} // namespace

CauseKey CauseKey::parse(const QString &key)
{
    CauseKey parts{.statement = key};
    for (const auto &[opening, part] : keyQualifiers | std::views::reverse) {
        const qsizetype at = parts.statement.endsWith(u']') ? parts.statement.lastIndexOf(u" [") : -1;
        if (at > 0 && QStringView(parts.statement).sliced(at).startsWith(opening)) {
            parts.*part = parts.statement.sliced(at + opening.size()).chopped(1);
            parts.statement.truncate(at);
        }
    }
    return parts;
}

QString CauseKey::untyped(const QString &key)
{
    if (!key.endsWith(u']'))
        return key;
    CauseKey parts = parse(key);
    parts.eventType.clear();
    return parts.text();
}

QString CauseKey::text() const
{
    // Groups and filters take 1,024 bytes. The digest keeps causes apart that differ only in what is left out.
    constexpr qsizetype mostBytes = 1000;
    constexpr qsizetype shortened = 300;
    QString whole = statement + qualifiersOf(*this);
    if (whole.size() <= shortened || whole.toUtf8().size() <= mostBytes)
        return whole;
    const QByteArray digest = QCryptographicHash::hash(whole.toUtf8(), QCryptographicHash::Sha256).toHex().first(8);
    return u'#' + QString::fromLatin1(digest) + u' ' + shortenedInMiddle(whole, shortened);
}

QString CauseKey::title(const QString &noErrorText) const
{
    constexpr qsizetype longest = 160;
    static const QRegularExpression exception(
        uR"(\A((?:[\w$]+(?:\.|::|\\))*)([A-Z]\w*(?:Exception|Error|Timeout|Fault)[\w$]*|(?<=[.:\\])[A-Z][\w$]*): (?=\S))"_s);
    const QString qualifiers = shortenedInMiddle(qualifiersOf(*this), longest / 2);
    QString text = statement == noError ? noErrorText : statement;
    if (const auto match = exception.match(statement); match.hasMatch()) {
        const QString package = match.captured(1).count(u'.') > 1 ? QString() : match.captured(1);
        text = u"%1 (%2%3)"_s.arg(statement.sliced(match.capturedEnd()), package, match.captured(2));
    }
    return shortenedTitle(text, longest - qualifiers.size()) + qualifiers;
}

QString CauseKey::unversioned(const QString &stored)
{
    return isVersioned(stored) ? stored.sliced(versionPrefix.size()) : stored;
}

QString CauseKey::sourceFor(const QString &dlq, const QString &source)
{
    constexpr QLatin1StringView fifo(".fifo");
    const qsizetype suffix = dlq.endsWith(fifo) && source.endsWith(fifo) ? fifo.size() : 0;
    const QStringView outer = QStringView(dlq).chopped(suffix);
    const QStringView inner = QStringView(source).chopped(suffix);
    const bool isImplied = inner.isEmpty() || outer == inner
        || (outer.startsWith(inner) && isDlqAffix(outer.sliced(inner.size())))
        || (outer.endsWith(inner) && isDlqAffix(outer.chopped(inner.size())));
    return isImplied ? QString() : source;
}

} // namespace dlo
