// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/exchange/boundedlines.h"

#include <algorithm>
#include <string_view>

namespace dlo {

namespace {
constexpr qsizetype keptBuffer = qsizetype(4) * 1024 * 1024;
} // namespace

//! The first line end decides: CR, unless an LF follows it.
void BoundedLines::chooseLineEnd()
{
    const auto text = [this] { return std::string_view(m_buffer); };
    const auto end = std::min(text().find('\r'), text().find('\n')); // much faster than find_first_of()
    if (end == std::string_view::npos)
        return;
    if (text().find_first_not_of('\r', end) == std::string_view::npos)
        m_buffer += m_reader.next();
    const auto after = text().find_first_not_of('\r', end);
    m_lineEnd = after != std::string_view::npos && text()[after] == '\n' ? '\n' : '\r';
}

//! What the buffer has of the current line. Nothing at the end of the line or of the text.
std::optional<QByteArrayView> BoundedLines::nextPart()
{
    if (m_lineEnded)
        return std::nullopt;
    if (m_at == m_buffer.size()) {
        m_buffer = m_reader.next();
        m_at = 0;
        if (!m_lineEnd)
            chooseLineEnd();
    }
    const auto left = QByteArrayView(m_buffer).sliced(m_at);
    if (left.isEmpty())
        return std::nullopt;
    const auto feed = std::string_view(left.data(), std::size_t(left.size())).find(m_lineEnd.value_or('\n'));
    m_lineEnded = feed != std::string_view::npos;
    const auto taken = m_lineEnded ? left.first(qsizetype(feed) + 1) : left;
    m_at += taken.size();
    m_offset += m_reader.sizeInDevice(taken);
    return taken.chopped(m_lineEnded ? 1 : 0);
}

void BoundedLines::finishLine()
{
    if (m_tooLong || !QByteArrayView(m_line).trimmed().isEmpty()) {
        m_hash.add(m_line);
        while (const auto part = nextPart())
            m_hash.add(*part);
        m_hash.add("\n");
    }
    if (m_line.capacity() > keptBuffer)
        m_line = {};
    m_line.resize(0);
    m_lineEnded = false;
    m_tooLong = false;
}

std::optional<BoundedLines::Line> BoundedLines::next(qsizetype longest)
{
    finishLine();
    const qint64 offset = m_offset;
    while (m_line.size() - 1 <= longest) { // one more may be the CR
        const auto part = nextPart();
        if (!part)
            break;
        m_line += *part;
    }
    if (m_line.size() - 1 <= longest) {
        if (!m_lineEnded && (fault() || m_offset == offset))
            return std::nullopt;
        while (m_line.endsWith('\r'))
            m_line.chop(1);
    }
    m_tooLong = m_line.size() > longest;
    const auto bytes = m_tooLong ? QByteArrayView() : QByteArrayView(m_line);
    return Line{.bytes = bytes,
                .number = ++m_number,
                .offset = m_reader.start() + offset,
                .size = m_reader.sizeInDevice(bytes),
                .ended = m_lineEnded && !m_tooLong,
                .tooLong = m_tooLong};
}

} // namespace dlo
