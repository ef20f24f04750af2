// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/common/text/findcsv.h"

#include "base/core/savefile.h"
#include "messages/exchange/csvrow.h"
#include "messages/exchange/letterswriter.h"
#include "views/common/text/findtexts.h"

namespace dlo {

namespace {

QByteArray findCsvLine(const FindRow &found, const FindResults &results, const QString &notSearched)
{
    const FindRow row = found.shown();
    const FindHit none;
    const FindHit &hit = row.hit() ? *row.hit() : none;
    const FindAction action = hit.action.value_or(FindAction());
    CsvRow line;
    line.text(row.value);
    line.text(found.isOutcomeUnknown() ? QStringLiteral("unknown") : codeName(found.state()));
    line.text(findtexts::state(row, results.isPending));
    line.text(hit.connectionName);
    line.text(hit.key.queue);
    line.time(row.time());
    line.text(findtexts::why(row));
    line.number(action.run == 0 ? std::nullopt : std::optional(action.run));
    line.text(action.who);
    line.text(row.hit() ? row.match.field : results.field);
    line.text(row.match.excerpt);
    line.text(row.name);
    line.text(messageIdOf(hit));
    line.number(std::ssize(found.hits));
    line.text(found.state() == FindState::Open ? QString() : notSearched);
    return line.bytes();
}

} // namespace

QByteArray FindCsv::bytes() const
{
    CsvRow heading;
    heading.word(
        "\xEF\xBB\xBFvalue,state,status,connection,queue,time,why,run,who,field,match,name,id,messages,not searched");
    QByteArray table = heading.bytes();
    const QString notSearched = findtexts::notSearched(coverage);
    // A redriven or deleted value may be open in a DLQ that was left out.
    const bool isComplete = coverage.isComplete();
    for (const FindRow &row : rowsForOutput(query, *results, withDecrypted))
        table += findCsvLine(row, *results, isComplete && row.state() != FindState::NotFound ? QString() : notSearched);
    return table;
}

Result<void> FindCsv::save(const QString &file) const
{
    const QByteArray table = bytes();
    SaveFile device(file, exportAccess(withDecrypted));
    if (device.open(QIODevice::WriteOnly) && device.write(table) == table.size() && device.commit())
        return {};
    return fail({.kind = ErrorKind::Unavailable,
                 .code = ErrorCode::FileNotWritten,
                 .serverText = writeTrouble(device),
                 .component = Component::File});
}

} // namespace dlo
