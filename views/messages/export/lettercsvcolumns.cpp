// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/messages/export/lettercsvcolumns.h"
#include "payload/chain/decoderchain.h"
#include "messages/exchange/letterline.h"

using namespace Qt::StringLiterals;

namespace dlo {

std::shared_ptr<const CsvColumns> LetterCsvColumns::of(const std::vector<FieldPath> &paths, bool expiry,
                                                       const MessageDecoder &decoder)
{
    return paths.empty() && !expiry ? nullptr : std::make_shared<const LetterCsvColumns>(paths, expiry, decoder);
}

QStringList LetterCsvColumns::names() const
{
    QStringList names;
    if (m_expiry)
        names.append(u"expires at"_s);
    for (const FieldPath &path : m_paths)
        names.append(path.text());
    return names;
}

void LetterCsvColumns::add(CsvRow &row, const DeadLetter &letter) const
{
    if (m_expiry)
        row.time(letter.expiresAt);
    if (m_paths.empty())
        return;
    const LetterEntry entry = LetterEntry::of(letter);
    FieldReader message(entry, m_decoder);
    const MessageDecoder withoutKeys;
    FieldReader stored(entry, withoutKeys);
    const auto chain = m_decoder.chainOf(letter);
    const bool isEncrypted = (chain && chain->mayDecrypt()) || (message.decoded() && message.decoded()->isDecrypted());
    for (const FieldPath &path : m_paths) {
        const PayloadValue value = isDecrypted(letter.protection) && path.header().isEmpty()
            ? PayloadValue()
            : cellValue(isEncrypted ? stored : message, path);
        if (value.kind == PayloadValue::Kind::Number)
            row.word(value.bytes); // exactly, and with its sign no formula
        else if (value.kind == PayloadValue::Kind::Missing)
            row.word({});
        else
            row.text(value.text());
    }
}

} // namespace dlo
