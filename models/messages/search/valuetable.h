// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/fix/values/csvreader.h"
#include "messages/search/searcherror.h"

#include <QStringList>

#include <expected>

namespace dlo {

//! Reads the values out of pasted rows. Its first rows decide the separator, the header and the column.
class ValueTable
{
public:
    //! \a field, if known, identifies the header and the column.
    ValueTable(const QString &text, QString field);
    Q_DISABLE_COPY_MOVE(ValueTable)
    ~ValueTable() = default;

    [[nodiscard]] const QString &header() const { return m_header; }
    [[nodiscard]] bool atEnd() const { return !m_error && m_rows.isEmpty() && m_reader.atEnd(); }
    //! The values of the next row. They may be empty.
    [[nodiscard]] std::expected<QStringList, SearchError> next();

    //! One word with a digit or an "@" that is no date, time or decimal number.
    [[nodiscard]] static bool looksLikeId(const QString &value);
    //! Whether \a values are IDs that differ only in their numbers, or are all hexadecimal.
    [[nodiscard]] static bool haveOneShape(const QStringList &values);

private:
    [[nodiscard]] char findSeparator() const;
    void chooseLayout();
    void chooseColumn(const QStringList &headers);
    [[nodiscard]] QStringList cellsFrom(qsizetype row) const;
    [[nodiscard]] QStringList columnFrom(qsizetype row, qsizetype column) const;
    [[nodiscard]] bool isHeader(const QString &cell, const QStringList &below) const;
    [[nodiscard]] bool isHeaderRow(qsizetype row) const;
    [[nodiscard]] bool isWrappedList() const;

    QByteArray m_text;
    QString m_field;
    CsvReader m_reader;
    QList<QStringList> m_rows; //!< read ahead
    QString m_header;
    std::optional<qsizetype> m_column; //!< without one, every cell is a value
    std::optional<SearchError> m_error;
};

} // namespace dlo
