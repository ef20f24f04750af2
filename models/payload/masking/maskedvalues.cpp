// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/masking/maskedvalues.h"

#include "payload/masking/redaction.h"

#include <QRegularExpression>
#include <QtEndian>

namespace dlo {

namespace {

//! Keeps the length. A query string writes a space as a plus.
QString foldedValue(QStringView text)
{
    QString folded = text.toString();
    for (QChar &c : folded)
        c = c == u'+' ? QChar(u' ') : c.toCaseFolded();
    return folded;
}

quint64 prefixAt(const QString &text, qsizetype at)
{
    static_assert(MaskedValues::shortestDistinct * sizeof(QChar) == sizeof(quint64));
    return qFromUnaligned<quint64>(text.constData() + at);
}

//! The start of a value before an ellipsis, and its end after one, as offsets and lengths. Errors shorten what they
//! quote.
std::vector<std::pair<qsizetype, qsizetype>> shortenedValues(const QString &text, const QSet<QString> &values)
{
    constexpr qsizetype longest = 256;
    constexpr qsizetype mostComparisons = 20'000;
    static const QRegularExpression ellipsis(QStringLiteral("(?<=\\S)(\\.{3}|…)|(\\.{3}|…)(?=\\S)"));
    std::vector<std::pair<qsizetype, qsizetype>> found;
    if (!text.contains(u"...") && !text.contains(u'…'))
        return found;
    qsizetype comparisons = 0;
    for (const auto &match : ellipsis.globalMatch(text)) {
        comparisons += values.size();
        if (comparisons > mostComparisons)
            break;
        const QStringView before = QStringView(text).first(match.capturedStart());
        const QStringView after = QStringView(text).sliced(match.capturedEnd());
        for (const QStringView value : values) {
            for (qsizetype length = MaskedValues::shortestDistinct; length < std::min(value.size(), longest);
                 ++length) {
                if (before.endsWith(value.first(length)))
                    found.emplace_back(before.size() - length, length);
                if (after.startsWith(value.last(length)))
                    found.emplace_back(match.capturedEnd(), length);
            }
        }
    }
    return found;
}

} // namespace

void MaskedValues::add(QStringView value)
{
    const QString folded = foldedValue(value).trimmed();
    if (folded.isEmpty() || m_values.contains(folded))
        return;
    m_values.insert(folded);
    if (folded.size() < shortestDistinct)
        m_short.append(folded);
    else
        m_lengths[prefixAt(folded, 0)].insert(folded.size());
}

void MaskedValues::add(const MaskedValues &other)
{
    for (const QString &value : other.m_values)
        add(value);
}

std::vector<QStringView> MaskedValues::find(const QString &text, Reach reach) const
{
    std::vector<QStringView> found;
    if (isEmpty())
        return found;
    const QString folded = foldedValue(text);
    const auto charAt = [&](qsizetype at) { return at >= 0 && at < text.size() ? text[at] : QChar(); };
    // Chinese and Japanese have no spaces, and names of two characters.
    const auto isInWord
        = [&](qsizetype at) { return charAt(at).isLetterOrNumber() && charAt(at).category() != QChar::Letter_Other; };
    const auto offer = [&](qsizetype at, qsizetype length) {
        const QStringView value = QStringView(text).sliced(at, length);
        const bool mustBeWord = length < (reach == Reach::File ? 2 : 1) * shortestDistinct;
        const auto continues = [&](qsizetype next, qsizetype step) { // a PIN may equal the year of a date
            return charAt(next).isDigit()
                || (reach == Reach::File && length == shortestDistinct && QStringView(u"-/.").contains(charAt(next))
                    && charAt(next + step).isDigit());
        };
        const bool isInNumber = (continues(at - 1, -1) || continues(at + length, 1))
            && std::ranges::all_of(value, [](QChar c) { return c.isDigit(); });
        if (!isInNumber && !(mustBeWord && (isInWord(at - 1) || isInWord(at + length))))
            found.push_back(value);
    };
    for (qsizetype at = 0; at + shortestDistinct <= folded.size(); ++at) {
        const auto lengths = m_lengths.constFind(prefixAt(folded, at));
        if (lengths == m_lengths.cend())
            continue;
        for (const qsizetype length : *lengths) {
            if (at + length <= folded.size()
                && m_values.contains(QString::fromRawData(folded.constData() + at, length)))
                offer(at, length);
        }
    }
    for (const QString &value : reach == Reach::File ? QStringList() : m_short) {
        if (reach != Reach::Failure
            && (value.size() < 2 || !value.front().isLetter()
                || (value.size() < 3 && value.front().category() != QChar::Letter_Other)))
            continue;
        for (qsizetype at = 0; (at = folded.indexOf(value, at)) >= 0; ++at)
            offer(at, value.size());
    }
    if (reach != Reach::File) {
        for (const auto &[at, length] : shortenedValues(folded, m_values))
            found.push_back(QStringView(text).sliced(at, length));
    }
    return found;
}

QString MaskedValues::removedFrom(const QString &text) const
{
    return isEmpty() ? text : redact(text, [this](const QString &reading) { return find(reading, Reach::File); });
}

} // namespace dlo
