// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "journal/entries/sentids.h"

#include "journal/entries/journalrow.h"
#include "journal/journalworker.h"

#include <QJsonArray>
#include <QJsonDocument>

using namespace Qt::StringLiterals;

namespace dlo {

QCoro::Task<Result<QSet<QString>>> sentIds(QPointer<Journal> journal, QString broker, QStringList ids)
{
    if (!journal || ids.isEmpty())
        co_return QSet<QString>();
    co_return co_await callJournal(journal, [&](JournalFile &file) {
        auto rows = file.query(
            u"SELECT new_transaction_id FROM entries WHERE broker=? AND new_transaction_id<>'' "
            "AND new_transaction_id IN (SELECT value FROM json_each(?)) "
            "AND (may_have_been_sent OR step IN ('sending','unknown'))"_s,
            {broker, QString::fromUtf8(QJsonDocument(QJsonArray::fromStringList(ids)).toJson(QJsonDocument::Compact))});
        QSet<QString> sent;
        while (rows.next())
            sent.insert(rows.value(0).toString());
        return rows.result(std::move(sent));
    });
}

} // namespace dlo
