// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "journal/entries/brokertransactions.h"

#include "journal/journalworker.h"

#include <QJsonArray>
#include <QJsonDocument>

using namespace Qt::StringLiterals;

namespace dlo::brokertransactions {

namespace {

constexpr auto hasCopyInDoubt = "EXISTS (SELECT 1 FROM json_each(copies) c CROSS JOIN entries e ON e.id=c.value "
                                "WHERE e.step IN ('planned','sending','unknown'))"_L1;

QList<qint64> idsOfJson(const QVariant &json)
{
    QList<qint64> ids;
    const QJsonArray array = QJsonDocument::fromJson(json.toByteArray()).array();
    for (const auto &id : array)
        ids += id.toInteger();
    return ids;
}

BrokerTransaction::State storedState(qint64 number)
{
    using enum BrokerTransaction::State;
    return number >= 0 && number < qint64(Unprovable) ? BrokerTransaction::State(number) : Unprovable;
}

Result<std::optional<BrokerTransaction>> selectTransaction(JournalFile &file, qint64 entry)
{
    auto row = file.query(u"SELECT id, at, copies, witnesses, control, previous_witness, routes, state "
                          "FROM broker_transactions WHERE ? IN (SELECT control UNION ALL SELECT previous_witness "
                          "UNION ALL SELECT value FROM "
                          "json_each(copies) UNION ALL SELECT value FROM json_each(witnesses)) AND %1 "
                          "ORDER BY id DESC"_s.arg(hasCopyInDoubt),
                          {entry});
    if (!row.next())
        return row.result(std::optional<BrokerTransaction>());
    return BrokerTransaction{.id = row.value(0).toLongLong(),
                             .at = row.value(1).toLongLong(),
                             .copies = idsOfJson(row.value(2)),
                             .witnesses = idsOfJson(row.value(3)),
                             .control = row.value(4).toLongLong(),
                             .previousWitness = row.value(5).toLongLong(),
                             .routes = row.value(6).toString(),
                             .state = storedState(row.value(7).toLongLong())};
}

} // namespace

QCoro::Task<Result<qint64>> add(Journal *journal, const BrokerTransaction &transaction)
{
    return callJournal<JournalAccess::Write>(journal, [transaction](JournalFile &file) -> Result<qint64> {
        if (const auto done
            = file.query(u"DELETE FROM broker_transactions WHERE NOT %1"_s.arg(hasCopyInDoubt)).result();
            !done)
            return fail(done.error());
        return file
            .query(u"INSERT INTO broker_transactions VALUES (NULL,?,?,?,?,?,?,0)"_s,
                   {transaction.at, jsonOfIds(transaction.copies), jsonOfIds(transaction.witnesses),
                    transaction.control, transaction.previousWitness, transaction.routes})
            .insertedId();
    });
}

QCoro::Task<Result<std::optional<BrokerTransaction>>> involving(Journal *journal, qint64 entry)
{
    return callJournal<JournalAccess::Peek>(journal, selectTransaction, entry);
}

QCoro::Task<Result<BrokerTransaction::State>> decide(Journal *journal, qint64 id, BrokerTransaction::State state)
{
    const auto update = [id, state](JournalFile &file) -> Result<BrokerTransaction::State> {
        const auto updated
            = file.query(u"UPDATE broker_transactions SET state=? WHERE id=? AND state=0"_s, {int(state), id}).result();
        if (!updated)
            return fail(updated.error());
        return file.query(u"SELECT state FROM broker_transactions WHERE id=?"_s, {id}).number().transform(storedState);
    };
    return callJournal<JournalAccess::Write>(journal, update);
}

} // namespace dlo::brokertransactions
