// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/watch/pendingwebhooks.h"

#include "journal/journalworker.h"

#include <QSqlQuery>

using namespace Qt::StringLiterals;

namespace dlo::pendingwebhooks {

namespace {

//! In the order of webhookbody::Event.
const QStringList &eventNames()
{
    static const QStringList names{u"fired"_s, u"test"_s, u"recovered"_s, u"dismissed"_s};
    return names;
}

Result<void> change(JournalFile &file, const QString &sql, const PendingWebhook &pending)
{
    return file.query(sql, {pending.alertId, pending.target, eventNames().at(qsizetype(pending.event))}).result();
}

} // namespace

QCoro::Task<Result<void>> put(Journal &journal, const PendingWebhook &pending)
{
    return callJournal<JournalAccess::Write>(&journal, change,
                                             u"INSERT OR REPLACE INTO pending_webhooks VALUES (?,?,?)"_s, pending);
}

QCoro::Task<Result<void>> remove(Journal &journal, const PendingWebhook &pending)
{
    return callJournal<JournalAccess::Write>(
        &journal, change, u"DELETE FROM pending_webhooks WHERE alert=? AND target=? AND event=?"_s, pending);
}

QCoro::Task<Result<std::vector<PendingWebhook>>> all(Journal &journal)
{
    return callJournal(&journal, [](JournalFile &file) {
        return file.query(u"SELECT alert, target, event FROM pending_webhooks"_s).list([](const QSqlQuery &row) {
            return PendingWebhook{
                row.value(0).toString(), row.value(1).toString(),
                webhookbody::Event(std::max<qsizetype>(eventNames().indexOf(row.value(2).toString()), 0))};
        });
    });
}

} // namespace dlo::pendingwebhooks
