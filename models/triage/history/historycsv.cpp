// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/history/historycsv.h"

#include "base/core/job.h"
#include "journal/trash/journalarchive.h"
#include "messages/exchange/csvrow.h"
#include "messages/exchange/letterswriter.h"
#include "payload/masking/displaymask.h"
#include "payload/masking/messagemasker.h"

#include <ranges>

namespace dlo {

HistoryCsv::HistoryCsv(const QString &path, JournalArchive &archive)
    : m_file(path, FileAccess::Folder)
    , m_archive(&archive)
{ }

QCoro::Task<Result<void>> HistoryCsv::begin()
{
    co_return co_await onWorker([this] {
        return openForExport(m_file, true).and_then([this] {
            return writeAll(m_file,
                            "\xEF\xBB\xBFname,action,person,time,reason,result,verdict,details,connection,queue,group,"
                            "run,id,name field\r\n");
        });
    });
}

QCoro::Task<Result<void>> HistoryCsv::append(std::vector<HistoryCsvRow> rows, WholeLetter whole)
{
    if (!m_archive)
        co_return fail(closedError());
    for (const HistoryCsvRow &row : rows) {
        if (const SourceKey key(row.entry.broker, row.entry.connection); !m_sources.contains(key)) {
            const MessageDecoder decoder = m_archive->decoderFor(row.entry);
            const MaskRules masks = DisplayMask::instance().rules(row.entry.connection);
            m_sources.emplace(key,
                              Source{decoder, masks, MessageNamer(decoder, masks, MessageNamer::Decrypted::Omitted)});
        }
    }
    m_rowCount += std::ssize(rows);
    co_return co_await onWorker([&] { return writeAll(m_file, linesOf(rows, whole)); });
}

QCoro::Task<Result<void>> HistoryCsv::commit()
{
    co_return co_await onWorker([this]() -> Result<void> {
        if (!m_file.commit())
            return fail(notWritten(writeTrouble(m_file)));
        return {};
    });
}

QByteArray HistoryCsv::linesOf(const std::vector<HistoryCsvRow> &rows, const WholeLetter &whole) const
{
    std::vector<LetterEntry> letters;
    std::map<SourceKey, std::vector<LetterEntry>> samples;
    for (const HistoryCsvRow &row : rows) {
        letters.push_back(LetterEntry::of(whole && !row.letter.payload.isPresent() ? whole(row.letter) : row.letter));
        samples[{row.entry.broker, row.entry.connection}].push_back(letters.back());
    }
    for (const auto &[key, sample] : samples)
        m_sources.at(key).namer.learn(sample);
    QByteArray lines;
    for (const auto &[row, letter] : std::views::zip(rows, letters))
        lines += lineOf(row, letter);
    return lines;
}

QByteArray HistoryCsv::lineOf(const HistoryCsvRow &row, const LetterEntry &letter) const
{
    const JournalEntry &entry = row.entry;
    const Source &source = m_sources.at({entry.broker, entry.connection});
    MessageName name = row.name.isEmpty() ? source.namer.nameOf(letter) : MessageName{row.name};
    QString id = row.letter.name();
    QString reason = row.reason;
    // The reason for refusing a change may quote the decrypted payload.
    QString details = source.namer.mayRead(letter) ? row.details : QString();
    if (!source.masks.isEmpty()) {
        const MaskScan scan(source.masks, letter.letter(), source.decoder);
        for (QString *text : {&name.text, &id, &reason, &details})
            *text = MessageMasker(scan).text(*text);
    }
    CsvRow line;
    for (const QString &cell : {name.text, row.action, entry.who})
        line.text(cell);
    line.time(entry.id == 0 ? std::nullopt : std::optional(entry.at));
    for (const QString &cell :
         {reason, row.result, row.verdict, details, entry.connectionName, entry.letter.queue, letter.failedGroup()})
        line.text(cell);
    line.number(entry.run == 0 ? std::nullopt : std::optional(entry.run));
    line.text(id);
    line.text(name.field);
    return line.bytes();
}

} // namespace dlo
