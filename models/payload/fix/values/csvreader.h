// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QByteArrayList>

#include <optional>

namespace dlo {

//! Reads rows as spreadsheets save them: RFC 4180 with any separator and line end. Unquoted cells are trimmed.
class CsvReader
{
public:
    CsvReader(QByteArrayView text, char separator);

    [[nodiscard]] bool atEnd() const { return m_at >= m_text.size(); }
    [[nodiscard]] qsizetype offset() const { return m_at; }
    [[nodiscard]] char separator() const { return m_separator; }
    //! Nothing: a quote is not closed, or text follows it.
    [[nodiscard]] std::optional<QByteArrayList> next();
    //! The cells of the latest row before they were trimmed. Empty for a quoted one.
    [[nodiscard]] const QByteArrayList &untrimmed() const { return m_untrimmed; }

private:
    [[nodiscard]] std::optional<QByteArray> cell();
    [[nodiscard]] QByteArray untilSeparator();

    QByteArrayView m_text;
    char m_separator;
    qsizetype m_at = 0;
    QByteArrayList m_untrimmed;
};

} // namespace dlo
