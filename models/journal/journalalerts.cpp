// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

// JournalStore: alerts.

#include "journal/journalrow.h"
#include "journal/journalstore.h"
#include "journal/journaltransaction.h"

#include <QDateTime>
#include <QSqlQuery>
#include <QVariant>

#include <array>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

std::optional<EpochMs> timeOf(const QVariant &value)
{
    return value.isNull() ? std::nullopt : std::optional<EpochMs>(value.toLongLong());
}

QVariant valueOf(std::optional<EpochMs> time)
{
    return time ? QVariant(*time) : QVariant();
}

} // namespace

Result<qint64> JournalStore::addAlert(const AlertRecord &alert)
{
    if (auto opened = open(); !opened)
        return fail(opened.error());
    JournalTransaction transaction(*m_statements, together());
    if (auto begun = transaction.begin(); !begun)
        return fail(begun.error());
    auto query = m_statements->use(
        u"INSERT INTO alerts (at, broker, connection, connection_name, queue, consumer_group, rule, rule_name, kind, "
        "value, bound, detail, ended_at, acknowledged_at, acknowledged_by, note) "
        "VALUES (?,?,?,?,?,?,?,?,?,?,?,?,?,?,?,?)"_s);
    query->addBindValue(alert.at > 0 ? alert.at : QDateTime::currentMSecsSinceEpoch());
    for (const QString &text : {alert.broker, alert.connection, alert.connectionName, alert.queue, alert.group,
                                alert.rule, alert.ruleName, journalrow::nameOf(alert.kind)})
        query->addBindValue(journalrow::text(text));
    query->addBindValue(alert.value);
    query->addBindValue(alert.limit);
    query->addBindValue(journalrow::text(alert.detail));
    query->addBindValue(valueOf(alert.endedAt));
    query->addBindValue(valueOf(alert.acknowledgedAt));
    query->addBindValue(alert.acknowledgedAt ? journalrow::userName() : u""_s);
    query->addBindValue(journalrow::text(alert.note));
    if (!query->exec())
        return fail(journalError(query->lastError()));
    const qint64 id = query->lastInsertId().toLongLong();
    if (auto committed = transaction.commit(); !committed)
        return fail(committed.error());
    return id;
}

Result<void> JournalStore::endAlert(qint64 id, EpochMs at)
{
    if (auto opened = open(); !opened)
        return opened;
    JournalTransaction transaction(*m_statements, together());
    if (auto begun = transaction.begin(); !begun)
        return begun;
    auto query = m_statements->use(u"UPDATE alerts SET ended_at=? WHERE id=? AND ended_at IS NULL"_s);
    query->addBindValue(at);
    query->addBindValue(id);
    if (!query->exec())
        return fail(journalError(query->lastError()));
    return transaction.commit();
}

Result<void> JournalStore::acknowledgeAlert(qint64 id, const QString &note, EpochMs at)
{
    if (auto opened = open(); !opened)
        return opened;
    JournalTransaction transaction(*m_statements, together());
    if (auto begun = transaction.begin(); !begun)
        return begun;
    auto query = m_statements->use(u"UPDATE alerts SET acknowledged_at=?, acknowledged_by=?, note=? WHERE id=? AND "
                                   "acknowledged_at IS NULL"_s);
    query->addBindValue(at);
    query->addBindValue(journalrow::userName());
    query->addBindValue(journalrow::text(note));
    query->addBindValue(id);
    if (!query->exec())
        return fail(journalError(query->lastError()));
    if (query->numRowsAffected() == 1)
        return transaction.commit();
    auto there = m_statements->use(u"SELECT 1 FROM alerts WHERE id=?"_s);
    there->addBindValue(id);
    if (!there->exec())
        return fail(journalError(there->lastError()));
    return there->next() ? fail({.kind = ErrorKind::Conflict, .code = u"acknowledged"_s})
                         : fail({.kind = ErrorKind::NotFound, .code = u"no-alert"_s});
}

Result<std::vector<AlertRecord>> JournalStore::alerts(int limit)
{
    if (auto opened = open(); !opened)
        return fail(opened.error());
    auto query = m_statements->use(u"SELECT %1 FROM alerts ORDER BY id DESC LIMIT ?"_s.arg(journalrow::alertColumns));
    query->addBindValue(limit);
    if (!query->exec())
        return fail(journalError(query->lastError()));
    std::vector<AlertRecord> found;
    while (query->next())
        found.push_back(journalrow::alertOf(*query));
    return found;
}

namespace journalrow {

namespace {

constexpr std::array alertNames = {"depth"_L1, "arrivals"_L1, "new-signature"_L1, "oldest"_L1, "died-again"_L1};

AlertKind kindOf(const QString &name)
{
    for (size_t i = 0; i < alertNames.size(); ++i) {
        if (name == alertNames[i])
            return AlertKind(i);
    }
    return AlertKind::Depth;
}

} // namespace

QString nameOf(AlertKind kind)
{
    return alertNames[size_t(kind)];
}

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
            .kind = kindOf(query.value(9).toString()),
            .value = query.value(10).toLongLong(),
            .limit = query.value(11).toLongLong(),
            .detail = query.value(12).toString(),
            .endedAt = timeOf(query.value(13)),
            .acknowledgedAt = timeOf(query.value(14)),
            .acknowledgedBy = query.value(15).toString(),
            .note = query.value(16).toString()};
}

} // namespace journalrow

} // namespace dlo
