// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/lettersink.h"

#include "exchange/lettercsv.h"
#include "views/text/visibletext.h"
#include "core/errorcode.h"

using namespace Qt::StringLiterals;

namespace dlo {

letterline::PayloadUse payloadUse(const DeadLetter &letter, bool decrypted)
{
    const bool was = letter.payload.isPresent()
        && (letter.protection == Protection::DecryptedByBroker || letter.protection == Protection::DecryptedHere);
    return was && !decrypted ? letterline::PayloadUse::LeftOut : letterline::PayloadUse::Written;
}

QByteArray LetterSink::cells(const QByteArray &row) const
{
    if (!m_forTerminal)
        return row;
    QByteArrayList lines = row.split('\n'); // a cell may have several
    for (QByteArray &line : lines) {
        const bool ends = line.endsWith('\r');
        line = visible(QString::fromUtf8(ends ? line.chopped(1) : line)).toUtf8() + (ends ? "\r" : "");
    }
    return lines.join('\n');
}

Result<void> LetterSink::begin(const LettersHead &head)
{
    return m_format == ExportFormat::Csv ? dlo::writeAll(m_device, lettercsv::header(m_columns.get()))
                                         : m_writer.begin(head);
}

Result<void> LetterSink::add(const DeadLetter &letter, const std::optional<QByteArray> &decoded)
{
    const auto use = payloadUse(letter, m_decrypted);
    const bool table = m_format == ExportFormat::Csv;
    auto done = table ? dlo::writeAll(m_device, cells(lettercsv::row(letter, m_columns.get()).bytes))
                      : m_writer.add(letter, use, decoded);
    if (!done && done.error().code == ErrorCode::LetterTooLarge) {
        ++m_tooLarge;
        return {};
    }
    if (done) {
        ++m_letters;
        m_leftOut += !table && use == letterline::PayloadUse::LeftOut ? 1 : 0;
    }
    return done;
}

Result<void> LetterSink::end()
{
    return m_format == ExportFormat::Csv ? Result<void>() : m_writer.end();
}

} // namespace dlo
