// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "exchange/lettercsv.h"
#include "letters/payloadpath.h"
#include "letters/payloaddecoding.h"

#include <memory>
#include <vector>

namespace dlo {

/*! The columns that a person added to the table of letters, and the expiry, in a table for spreadsheets. What stands in
   payloads that were decrypted is left out. Any thread. */
class LetterCsvColumns final : public CsvColumns
{
public:
    LetterCsvColumns(std::vector<PayloadPath> paths, bool expiry, PayloadDecoding decoding = {})
        : m_paths(std::move(paths))
        , m_expiry(expiry)
        , m_decoding(std::move(decoding))
    { }
    //! Null when there is nothing besides.
    [[nodiscard]] static std::shared_ptr<const CsvColumns> of(const std::vector<PayloadPath> &paths, bool expiry,
                                                              const PayloadDecoding &decoding = {});

    [[nodiscard]] QStringList names() const override;
    void add(CsvRow &row, const DeadLetter &letter) const override;

private:
    std::vector<PayloadPath> m_paths;
    bool m_expiry;
    PayloadDecoding m_decoding;
};

} // namespace dlo
