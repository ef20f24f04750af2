// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/fix/values/csvreader.h"

#include "base/core/typedvalue.h"

namespace dlo {

CsvReader::CsvReader(QByteArrayView text, char separator)
    : m_text(text)
    , m_separator(separator)
{ }

QByteArray CsvReader::untilSeparator()
{
    const qsizetype begin = m_at;
    while (!atEnd() && m_text[m_at] != m_separator && m_text[m_at] != '\n' && m_text[m_at] != '\r')
        ++m_at;
    return typedvalue::trimmed(QString::fromUtf8(m_text.sliced(begin, m_at - begin))).toUtf8();
}

std::optional<QByteArray> CsvReader::cell()
{
    while (!atEnd() && m_text[m_at] == ' ')
        ++m_at;
    if (atEnd() || m_text[m_at] != '"')
        return untilSeparator();
    QByteArray text;
    while (!atEnd() && m_text[m_at] == '"') {
        const qsizetype quote = m_text.indexOf('"', ++m_at);
        if (quote < 0)
            return std::nullopt;
        text += m_text.sliced(m_at, quote + 1 - m_at); // with the quote, which stays if it is doubled
        m_at = quote + 1;
    }
    return untilSeparator().isEmpty() ? std::optional(text.chopped(1)) : std::nullopt;
}

std::optional<QByteArrayList> CsvReader::next()
{
    QByteArrayList cells;
    m_untrimmed.clear();
    do {
        const qsizetype begin = m_at;
        const auto text = cell();
        if (!text)
            return std::nullopt;
        cells += *text;
        const QByteArrayView written = m_text.sliced(begin, m_at - begin);
        m_untrimmed += written.trimmed().startsWith('"') ? QByteArray() : written.toByteArray();
    } while (!atEnd() && m_text[m_at++] == m_separator);
    if (m_text.sliced(std::max<qsizetype>(m_at - 1, 0)).startsWith("\r\n"))
        ++m_at;
    return cells;
}

} // namespace dlo
