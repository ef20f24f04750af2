// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "journal/journalexport.h"

#include "journal/trash/trashfile.h"
#include "messages/exchange/letterswriter.h"
#include "journal/entries/journalrow.h"
#include "journal/entries/letterrecord.h"

using namespace Qt::StringLiterals;

namespace dlo {

JournalExportFile::JournalExportFile(JournalExport what)
    : m_what(std::move(what))
{ }

Result<void> JournalExportFile::begin()
{
    m_file = std::make_unique<SaveFile>(m_what.file, FileAccess::Folder);
    if (auto opened = openForExport(*m_file, m_what.replace); !opened)
        return opened;
    return put(journalline::writeHead(m_what.program, m_what.at) + '\n');
}

Result<void> JournalExportFile::add(const std::vector<ExportedEntry> &rows)
{
    for (const ExportedEntry &row : rows) {
        if (auto written = put(journalline::write(row) + '\n'); !written)
            return written;
        ++m_outcome.entries;
        m_outcome.leftOut += row.kept == TrashKept::LeftOut || row.sentKept == TrashKept::LeftOut ? 1 : 0;
    }
    return {};
}

Result<void> JournalExportFile::addAlerts(const std::vector<AlertRecord> &alerts)
{
    for (const AlertRecord &alert : alerts) {
        if (auto written = put(journalline::write(alert) + '\n'); !written)
            return written;
        ++m_outcome.alerts;
    }
    return {};
}

Result<void> JournalExportFile::end()
{
    const auto sum = m_hash.result().toHex();
    if (auto written = put(journalline::writeEnd(m_outcome.entries, m_outcome.alerts, sum) + '\n'); !written)
        return written;
    if (!m_file->commit())
        return fail(notWritten(writeTrouble(*m_file)));
    return {};
}

Result<void> JournalExportFile::put(const QByteArray &bytes)
{
    auto written = writeAll(*m_file, bytes);
    if (written) {
        m_hash.addData(bytes);
        m_outcome.bytes += bytes.size();
    }
    return written;
}

Result<std::vector<ExportedEntry>> journalexport::rows(JournalFile &file, qint64 id, const QDeadlineTimer &until)
{
    constexpr qint64 largeBytes = qint64(4) * 1024 * 1024;
    constexpr size_t most = 500;
    auto found = file.query(
        u"SELECT %1, may_have_been_sent, payload_kept, payload, sent_payload_kept, "
        "ifnull(sent_payload, payload) AS sent_payload, sent_headers_kept, "
        "sent_headers FROM entries WHERE id>? ORDER BY id LIMIT %2"_s.arg(journalrow::columns, QString::number(most)),
        {id});
    const auto exported = [&found](const QString &column) { // what is encrypted is never exported
        const TrashKept kept = trashfile::keptOf(found.value(column).toInt(), false);
        return kept == TrashKept::Locked ? TrashKept::LeftOut : kept;
    };
    std::vector<ExportedEntry> rows;
    for (qint64 bytes = 0; bytes < largeBytes && (rows.empty() || !until.hasExpired()) && found.next();) {
        ExportedEntry row{.entry = journalrow::entryOf(found.row())};
        if (auto letter = readLetterRecord(found.value(u"letter"_s).toByteArray()))
            row.letter = std::move(*letter);
        row.mayHaveBeenSent = found.value(u"may_have_been_sent"_s).toBool();
        row.kept = exported(u"payload_kept"_s);
        if (row.kept == TrashKept::Whole)
            row.letter.payload = Slice::of(found.value(u"payload"_s).toByteArray());
        row.sentKept = exported(u"sent_payload_kept"_s);
        if (row.sentKept == TrashKept::Whole)
            row.sentPayload = found.value(u"sent_payload"_s).toByteArray();
        if (found.value(u"sent_headers_kept"_s).toInt() == journalrow::Kept)
            row.sentHeaders = readHeadersRecord(found.value(u"sent_headers"_s).toByteArray());
        bytes += row.letter.payload.size() + (row.sentPayload ? row.sentPayload->size() : 0);
        rows.push_back(std::move(row));
    }
    return found.result(std::move(rows));
}

} // namespace dlo
