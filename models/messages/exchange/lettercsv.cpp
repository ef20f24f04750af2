// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/exchange/lettercsv.h"

using namespace Qt::StringLiterals;

namespace dlo {

QByteArray lettercsv::header(const CsvColumns *more)
{
    CsvRow row;
    row.word("\xEF\xBB\xBFid,queue,partition,group,failed at,error,retries,size");
    for (const QString &name : more ? more->names() : QStringList())
        row.text(name);
    return row.bytes();
}

CsvRow lettercsv::row(const DeadLetter &letter, const CsvColumns *more)
{
    CsvRow row;
    row.text(letter.rowId);
    row.text(letter.address.queue);
    row.text(letter.address.partition.value_or(QString()));
    row.text(letter.address.group);
    row.time(letter.failureTime());
    row.text(letter.error);
    row.number(letter.retries ? std::optional<qint64>(*letter.retries) : std::nullopt);
    row.number(letter.payload.isPresent() ? std::optional<qint64>(letter.payload.size()) : std::nullopt);
    if (more)
        more->add(row, letter);
    return row;
}

} // namespace dlo
