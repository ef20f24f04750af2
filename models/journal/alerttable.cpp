// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "journal/alerttable.h"

#include "journal/entries/journalrow.h"

#include <QDateTime>

using namespace Qt::StringLiterals;

namespace dlo::alerttable {

namespace {

constexpr auto alertColumns = "at, broker, connection, connection_name, queue, consumer_group, rule, rule_name, kind, "
                              "value, bound, detail, ended_at, acknowledged_at, acknowledged_by, note, "
                              "may_have_signature"_L1;

AlertRecord alertOf(const QSqlQuery &query)
{
    return {.id = query.value(0).toLongLong(),
            .at = query.value(1).toLongLong(),
            .broker = query.value(2).toString(),
            .connection = query.value(3).toString(),
            .connectionName = query.value(4).toString(),
            .queue = query.value(5).toString(),
            .group = query.value(6).toString(),
            .rule = query.value(7).toString(),
            .ruleName = query.value(8).toString(),
            .kind = journalrow::alertKindOf(query.value(9).toString()),
            .value = query.value(10).toLongLong(),
            .limit = query.value(11).toLongLong(),
            .detail = query.value(12).toString(),
            .endedAt = optionalNumber(query.value(13)),
            .acknowledgedAt = optionalNumber(query.value(14)),
            .acknowledgedBy = query.value(15).toString(),
            .note = query.value(16).toString(),
            .mayHaveSignature = query.value(17).toBool()};
}

} // namespace

Result<qint64> add(JournalFile &file, const AlertRecord &alert)
{
    return file
        .query(u"INSERT INTO alerts (%1) VALUES (?,?,?,?,?,?,?,?,?,?,?,?,?,?,?,?,0)"_s.arg(alertColumns),
               {alert.at > 0 ? alert.at : QDateTime::currentMSecsSinceEpoch(), alert.broker, alert.connection,
                alert.connectionName, alert.queue, alert.group, alert.rule, alert.ruleName,
                journalrow::nameOf(alert.kind), alert.value, alert.limit, alert.detail, numberOrNull(alert.endedAt),
                numberOrNull(alert.acknowledgedAt), alert.acknowledgedAt ? journalrow::userName() : QString(),
                alert.note})
        .insertedId();
}

Result<void> end(JournalFile &file, qint64 id, EpochMs at)
{
    return file.query(u"UPDATE alerts SET ended_at=? WHERE id=? AND ended_at IS NULL"_s, {at, id}).result();
}

Result<void> acknowledge(JournalFile &file, qint64 id, const QString &note, EpochMs at)
{
    const auto found = select(file, u"WHERE id=?"_s, id);
    if (!found || found->empty())
        return fail(
            found.error_or(Error{.kind = ErrorKind::NotFound, .code = u"no-alert"_s, .component = Component::Journal}));
    if (found->front().acknowledgedAt)
        return fail({.kind = ErrorKind::Conflict, .code = u"acknowledged"_s, .component = Component::Journal});
    return file
        .query(u"UPDATE alerts SET acknowledged_at=?, acknowledged_by=?, note=? WHERE id=?"_s,
               {at, journalrow::userName(), note, id})
        .result();
}

Result<std::vector<AlertRecord>> select(JournalFile &file, const QString &clauses, qint64 value)
{
    return file.query(u"SELECT id, %1 FROM alerts %2"_s.arg(alertColumns, clauses), {value}).list(alertOf);
}

} // namespace dlo::alerttable
