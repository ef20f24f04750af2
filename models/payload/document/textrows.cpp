// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/document/textrows.h"

#include "base/json/utf8.h"

#include <QChar>
#include <QList>
#include <QString>

#include <algorithm>

namespace dlo {

namespace {

constexpr qsizetype longestCharacter = 4;
constexpr qsizetype mostMarks = 16; // bytes; no line is broken farther behind its place

} // namespace

TextRows::TextRows(QByteArrayView text, qsizetype width)
    : m_text(text)
    , m_width(std::max(width, minWidth))
    , m_reach(std::max<qsizetype>(1, reach / m_width) * m_width)
{ }

std::optional<qsizetype> TextRows::lineStart(qsizetype offset) const
{
    const auto from = std::max<qsizetype>(0, offset - m_reach - m_width - 1);
    // Qt 6.8's lastIndexOf() reads the byte behind an empty view.
    const auto found = offset > 0 ? m_text.sliced(from, offset - from).lastIndexOf('\n') : -1;
    if (found >= 0) {
        return from + found + 1;
    }
    return from == 0 ? std::optional<qsizetype>(0) : std::nullopt;
}

//! The last place at or before \a offset where the line is to be broken, characters or not.
qsizetype TextRows::brokenBefore(qsizetype offset, std::optional<qsizetype> line) const
{
    const auto multiple = offset / m_width * m_width;
    if (!line) {
        return multiple;
    }
    const auto own = *line + (offset - *line) / m_width * m_width;
    const auto last = *line + m_reach; // here the one way of counting goes over into the other
    if (own < last) {
        return own;
    }
    return std::max(multiple, last);
}

qsizetype TextRows::brokenAfter(qsizetype broken, std::optional<qsizetype> line) const
{
    if (line && broken < *line + m_reach) {
        return broken + m_width;
    }
    return (broken / m_width + 1) * m_width;
}

qsizetype TextRows::characterAt(qsizetype offset) const
{
    if (offset >= m_text.size()) {
        return m_text.size();
    }
    const auto from = std::max<qsizetype>(0, offset - longestCharacter + 1);
    const auto bytes = m_text.mid(from, longestCharacter + mostMarks + longestCharacter);
    const char *const end = bytes.cend();
    auto at = offset - from;
    for (qsizetype i = 0; i < at; ++i) {
        const int length = utf8::sequenceLength(bytes.constData() + i, end);
        if (length > at - i) {
            at = i + length;
            break;
        }
    }
    while (at < bytes.size() && at - (offset - from) < mostMarks) {
        const char *const here = bytes.constData() + at;
        const int length = utf8::sequenceLength(here, end);
        if (length < 2 || !QChar::isMark(QString::fromUtf8(here, length).toUcs4().value(0))) {
            break;
        }
        at += length;
    }
    return from + at;
}

TextRow TextRows::at(qsizetype offset) const
{
    const auto size = m_text.size();
    offset = std::clamp<qsizetype>(offset, 0, size);
    const auto line = lineStart(offset);
    const auto startOf = [&](qsizetype broken) { return line == broken ? broken : characterAt(broken); };
    // What ends a line stands in the row it ends, also when that is full.
    const bool ends = offset == size || m_text[offset] == '\n';
    const auto inside = ends && line != offset ? offset - 1 : offset;
    auto broken = brokenBefore(inside, line);
    if (startOf(broken) > inside) {
        broken = brokenBefore(broken - 1, line);
    }
    TextRow row{.from = startOf(broken)};
    row.to = std::max(row.from, characterAt(brokenAfter(broken, line)));
    if (const auto feed = m_text.mid(row.from, row.to + 1 - row.from).indexOf('\n'); feed >= 0) {
        row.to = row.from + feed;
        row.endsLine = true;
    }
    return row;
}

std::optional<TextRow> TextRows::after(const TextRow &row) const
{
    if (row.next() >= m_text.size() && !row.endsLine) {
        return std::nullopt;
    }
    return at(row.next());
}

std::optional<TextRow> TextRows::before(const TextRow &row) const
{
    return row.from > 0 ? std::optional(at(row.from - 1)) : std::nullopt;
}

TextRow TextRows::moved(TextRow row, qsizetype rows) const
{
    for (; rows != 0; rows += rows > 0 ? -1 : 1) {
        const auto next = rows > 0 ? after(row) : before(row);
        if (!next) {
            break;
        }
        row = *next;
    }
    return row;
}

} // namespace dlo
