// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "journal/earliertaking.h"

#include "journal/journal.h"
#include "journal/journalrow.h"

#include <QSqlError>
#include <QSqlQuery>
#include <QVariant>

#include <memory>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

using Found = std::optional<EarlierTaking>;

//! What died again since has another key. A purge names no letter: it took what had failed before.
Result<Found> look(const QSqlDatabase &db, const QString &broker, const LetterKey &letter)
{
    QSqlQuery query(db);
    query.setForwardOnly(true);
    query.prepare(u"SELECT id, action, changed_at, run, step FROM entries WHERE broker=? AND ((letter_key=? AND "
                  "((step='done' AND (action IN ('replay','remove') OR (action='republish' AND removes_original))) OR "
                  "(step='gone' AND note='taken-along'))) OR "
                  "(letter_key IN (?,?) AND action='purge' AND step='done' AND at>=?)) ORDER BY id DESC LIMIT 1"_s);
    query.addBindValue(journalrow::text(broker));
    query.addBindValue(letter.toString());
    query.addBindValue(LetterKey{.queue = letter.queue}.toString());
    query.addBindValue(LetterKey{.queue = letter.queue, .group = letter.group}.toString());
    query.addBindValue(letter.failedAt);
    if (!query.exec())
        return fail(
            {.kind = ErrorKind::Unavailable, .code = u"journal"_s, .serverText = query.lastError().databaseText()});
    if (!query.next())
        return Found();
    return Found({.entry = query.value(0).toLongLong(),
                  .action = journalrow::actionOf(query.value(1).toString()),
                  .at = query.value(2).toLongLong(),
                  .run = query.value(3).toLongLong(),
                  .alongWithAnother = journalrow::stepOf(query.value(4).toString()) == Step::Gone});
}

} // namespace

// NOLINTNEXTLINE(performance-unnecessary-value-param): a coroutine outlives references
QCoro::Task<Result<std::optional<EarlierTaking>>> earlierTaking(QPointer<Journal> journal, QString broker,
                                                                LetterKey letter)
{
    if (!journal)
        co_return Found();
    const auto found = std::make_shared<Found>();
    const auto looked = co_await journal->onFile(
        [found, broker = std::move(broker), letter = std::move(letter)](const QSqlDatabase &db) -> Result<void> {
            auto earlier = look(db, broker, letter);
            if (!earlier)
                return fail(earlier.error());
            *found = *earlier;
            return {};
        });
    if (!looked)
        co_return fail(looked.error());
    co_return *found;
}

} // namespace dlo
