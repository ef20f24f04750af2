// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/export/lettercsvcolumns.h"
#include "exchange/letterline.h"

using namespace Qt::StringLiterals;

namespace dlo {

std::shared_ptr<const CsvColumns> LetterCsvColumns::of(const std::vector<PayloadPath> &paths, bool expiry,
                                                       const PayloadDecoding &decoding)
{
    return paths.empty() && !expiry ? nullptr : std::make_shared<const LetterCsvColumns>(paths, expiry, decoding);
}

QStringList LetterCsvColumns::names() const
{
    QStringList names;
    if (m_expiry)
        names.append(u"expires at"_s);
    for (const PayloadPath &path : m_paths)
        names.append(path.text());
    return names;
}

void LetterCsvColumns::add(CsvRow &row, const DeadLetter &letter) const
{
    if (m_expiry)
        row.time(letter.expiresAt);
    const bool decrypted = isDecrypted(letter.protection);
    const auto decoded = m_paths.empty() ? std::nullopt : m_decoding.forExport(letter, false);
    const auto payload = decrypted ? QByteArrayView() : decoded ? QByteArrayView(*decoded) : letter.payload.view();
    for (const PayloadValue &value : PayloadPath::allIn(payload, m_paths, letter.headers)) {
        if (value.kind == PayloadValue::Kind::Number)
            row.word(value.bytes); // exactly, and with its sign no formula
        else if (value.kind == PayloadValue::Kind::Missing)
            row.word({});
        else
            row.text(value.text());
    }
}

} // namespace dlo
