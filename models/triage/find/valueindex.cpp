// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/find/valueindex.h"

#include "messages/search/textpattern.h"

#include <algorithm>

namespace dlo {

namespace {

constexpr qsizetype longestIndexPrefix = 4;

//! Keeps the length.
void foldInPlace(QString &text)
{
    for (QChar &c : text) {
        if (c.unicode() >= 0x80)
            c = c.toCaseFolded();
        else if (c >= u'A' && c <= u'Z')
            c = QChar(c.unicode() + (u'a' - u'A'));
    }
}

quint64 packedPrefix(QStringView prefix)
{
    quint64 packed = 0;
    for (const QChar c : prefix)
        packed = packed << 16U | c.unicode();
    return packed;
}

QString indexKeyOf(const QString &value)
{
    const QString plain = TextPattern::plainForm(value);
    QStringView core = plain;
    while (core.size() > 1 && core.front().isPunct())
        core = core.sliced(1);
    while (core.size() > 1 && core.back().isPunct())
        core.chop(1);
    const bool isNumber = std::ranges::all_of(core, [](QChar c) { return c.isDigit(); });
    while (isNumber && core.size() > 1 && core.front() == u'0')
        core = core.sliced(1);
    QString key = core.toString();
    foldInPlace(key);
    return key;
}

} // namespace

ValueIndex::ValueIndex(const QStringList &values)
{
    m_values.reserve(values.size());
    for (qsizetype index = 0; index < values.size(); ++index) {
        const QString key = indexKeyOf(values[index]);
        if (key.isEmpty())
            continue;
        m_values[key].append(index);
        const QStringView prefix = QStringView(key).left(longestIndexPrefix);
        m_prefixSizes[key.front().cell()] |= quint8(1U << prefix.size());
        if (QList<qsizetype> &lengths = m_lengths[packedPrefix(prefix)]; !lengths.contains(key.size()))
            lengths.append(key.size());
    }
}

std::vector<ValueIndex::Occurrence> ValueIndex::find(QString text) const
{
    foldInPlace(text);
    std::vector<Occurrence> found;
    const auto lookUp = [&](qsizetype at, const QList<qsizetype> &lengths) {
        for (const qsizetype length : lengths) {
            if (at + length > text.size())
                continue;
            for (const qsizetype value : m_values.value(QString::fromRawData(text.constData() + at, length)))
                found.push_back({value, at, at + length});
        }
    };
    const QStringView folded = text;
    for (qsizetype at = 0; at < folded.size(); ++at) {
        const unsigned sizes = m_prefixSizes[folded[at].cell()];
        for (qsizetype size = 1; (sizes >> size) != 0 && at + size <= folded.size(); ++size) {
            if ((sizes >> size & 1U) == 0)
                continue;
            if (const auto lengths = m_lengths.constFind(packedPrefix(folded.sliced(at, size)));
                lengths != m_lengths.cend())
                lookUp(at, *lengths);
        }
    }
    return found;
}

} // namespace dlo
