// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "messages/exchange/lettercsv.h"
#include "messages/list/cellvalue.h"
#include "payload/fields/messagedecoder.h"

#include <memory>
#include <vector>

namespace dlo {

/*! The columns that a person added to the table of letters, and the expiry, in a table for spreadsheets. What stands in
   payloads that were decrypted is left out. Any thread. */
class LetterCsvColumns final : public CsvColumns
{
public:
    LetterCsvColumns(std::vector<FieldPath> paths, bool expiry, MessageDecoder decoder = {})
        : m_paths(std::move(paths))
        , m_expiry(expiry)
        , m_decoder(std::move(decoder))
    { }
    //! Null when there is nothing besides.
    [[nodiscard]] static std::shared_ptr<const CsvColumns> of(const std::vector<FieldPath> &paths, bool expiry,
                                                              const MessageDecoder &decoder = {});

    [[nodiscard]] QStringList names() const override;
    void add(CsvRow &row, const DeadLetter &letter) const override;

private:
    std::vector<FieldPath> m_paths;
    bool m_expiry;
    MessageDecoder m_decoder;
};

} // namespace dlo
