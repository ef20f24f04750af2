// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/history/runresults.h"

#include "base/core/job.h"
#include "base/core/savefile.h"
#include "messages/exchange/csvrow.h"
#include "messages/names/messagenamer.h"
#include "payload/masking/displaymask.h"
#include "payload/masking/messagemasker.h"

#include <ranges>

namespace dlo {

namespace {

//! Used by one worker at a time.
class RunCsvFile
{
public:
    RunCsvFile(const QString &path, const RunResults &results)
        : m_file(path, FileAccess::Folder)
        , m_masks(DisplayMask::instance().rules(results.connection))
        , m_decoder(results.decoder)
        , m_namer(m_decoder, m_masks, MessageNamer::Decrypted::Omitted)
        , m_whole(results.whole)
    { }

    Result<void> append(const std::vector<RunResultRow> &rows, bool isLast)
    {
        QByteArray bytes;
        if (!m_file.isOpen())
            bytes = "\xEF\xBB\xBFname,name field,id,queue,group,outcome,details\r\n";
        std::vector<LetterEntry> letters(rows.size());
        std::ranges::transform(rows, letters.begin(), [this](const RunResultRow &row) {
            const bool isInFile = m_whole && !row.letter.payload.isPresent();
            return LetterEntry::of(isInFile ? m_whole(row.letter).value_or(row.letter) : row.letter);
        });
        m_namer.learn(letters);
        for (const auto &[row, letter] : std::views::zip(rows, letters))
            bytes += lineOf(row, letter);
        if ((m_file.isOpen() || m_file.open(QIODevice::WriteOnly)) && m_file.write(bytes) == bytes.size()
            && (!isLast || m_file.commit()))
            return {};
        return fail({.kind = ErrorKind::Unavailable, .serverText = m_file.errorString(), .component = Component::File});
    }

private:
    [[nodiscard]] QByteArray lineOf(const RunResultRow &row, const LetterEntry &letter) const
    {
        const MessageName name = m_namer.nameOf(letter);
        QString id = row.letter.name();
        // The reason for refusing a change may quote the decrypted payload.
        QString details = m_namer.mayRead(letter) ? row.details : QString();
        if (!m_masks.isEmpty()) {
            const MaskScan scan(m_masks, letter.letter(), m_decoder);
            id = MessageMasker(scan).text(id);
            details = MessageMasker(scan).text(details);
        }
        CsvRow line;
        for (const QString &cell : {name.field.isEmpty() ? id : name.text, name.field, id, letter.queue(),
                                    letter.failedGroup(), row.outcome, details})
            line.text(cell);
        return line.bytes();
    }

    SaveFile m_file;
    MaskRules m_masks;
    MessageDecoder m_decoder;
    MessageNamer m_namer;
    RedrivePlan::LetterFor m_whole;
};

} // namespace

QCoro::Task<Result<void>> writeRunResults(RunResults results, QString path, std::function<bool(qsizetype)> proceed)
{
    RunCsvFile file(path, results);
    for (qsizetype first = 0; proceed(first); first += RunResults::pageSize) {
        const auto rows = co_await results.page(first);
        if (!rows)
            co_return fail(rows.error());
        const bool isLast = first + RunResults::pageSize >= results.count;
        auto written = co_await onWorker([&] { return file.append(*rows, isLast); });
        if (!written || isLast)
            co_return written;
    }
    co_return fail({.kind = ErrorKind::Cancelled});
}

} // namespace dlo
