// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"
#include "messages/exchange/csvrow.h"

#include <QByteArray>
#include <QStringList>

namespace dlo {

//! Columns behind those that every table has. Immutable; any thread.
class CsvColumns
{
public:
    CsvColumns() = default;
    CsvColumns(const CsvColumns &) = delete;
    CsvColumns &operator=(const CsvColumns &) = delete;
    virtual ~CsvColumns() = default;

    [[nodiscard]] virtual QStringList names() const = 0;
    virtual void add(CsvRow &row, const DeadLetter &letter) const = 0; //!< one cell for each name
};

/*! What is known about letters, without their payloads, as a table for spreadsheets (CsvRow) in UTF-8 with a byte order
   mark, without which some spreadsheets take it for another encoding. Columns: id, queue, partition, group, failed at
   (UTC, ISO 8601), error, retries, size (bytes); unknown is an empty cell. Not lossless, and not to be read in again.
   Pure, any thread. */
namespace lettercsv {

//! \a more: null for none.
[[nodiscard]] QByteArray header(const CsvColumns *more = nullptr);
[[nodiscard]] CsvRow row(const DeadLetter &letter, const CsvColumns *more = nullptr);

} // namespace lettercsv

} // namespace dlo
