// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/planasks.h"

#include "journal/journal.h"
#include "journal/journalrow.h"
#include "journal/letterrecord.h"
#include "journal/siblingsent.h"

#include <QSqlError>
#include <QSqlQuery>
#include <QVariant>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo::planasks {

namespace {

//! Looked up at once: others wait for the journal meanwhile.
constexpr std::size_t atOnce = 500;

Error trouble(const QSqlQuery &query)
{
    return {.kind = ErrorKind::Unavailable, .code = u"journal"_s, .serverText = query.lastError().databaseText()};
}

Result<void> countSent(const QSqlDatabase &db, const QString &broker, const FrozenLetters &letters, std::size_t from,
                       qsizetype &count)
{
    QSqlQuery query(db);
    query.setForwardOnly(true);
    query.prepare(u"SELECT 1 FROM entries WHERE broker=? AND letter_key=? AND may_have_been_sent AND action NOT IN "
                  "('remove','purge') LIMIT 1"_s);
    QSqlQuery sibling(db);
    sibling.setForwardOnly(true);
    sibling.prepare(siblingsent::select());
    for (std::size_t i = from; i < std::min(from + atOnce, letters.size()); ++i) {
        const LetterKey key = letters[i].key();
        query.bindValue(0, journalrow::text(broker));
        query.bindValue(1, key.toString());
        if (!query.exec())
            return fail(trouble(query));
        bool wasSent = query.next();
        if (!wasSent && siblingsent::bind(sibling, broker, key, 0)) {
            if (!sibling.exec())
                return fail(trouble(sibling));
            wasSent = sibling.next();
            sibling.finish();
        }
        count += wasSent ? 1 : 0;
        query.finish();
    }
    return {};
}

//! One that nobody works on any more has been told so by Journal::unfinished().
Result<void> lookForPurge(const QSqlDatabase &db, const QString &broker, const Groups &groups, bool &found)
{
    QSqlQuery query(db);
    query.setForwardOnly(true);
    query.prepare(
        u"SELECT letter FROM entries WHERE +broker=? AND action='purge' AND owner IS NOT NULL AND step IN %1"_s.arg(
            journalrow::openSteps));
    query.addBindValue(journalrow::text(broker));
    if (!query.exec())
        return fail(trouble(query));
    while (query.next() && !found) {
        const auto purged = readLetterRecord(query.value(0).toByteArray());
        if (!purged)
            continue;
        const Address &at = purged->address;
        found = std::ranges::any_of(groups, [&at](const auto &each) {
            return each.first == at.queue && (at.group.isEmpty() || each.second == at.group);
        });
    }
    return {};
}

} // namespace

Groups groupsOf(const FrozenLetters &letters)
{
    Groups groups;
    for (const DeadLetter &letter : letters)
        groups.insert({letter.address.queue, letter.address.group});
    return groups;
}

// NOLINTNEXTLINE(performance-unnecessary-value-param): a coroutine outlives references
QCoro::Task<Result<qsizetype>> sentBefore(QPointer<Journal> journal, QString broker, FrozenLetters letters)
{
    const auto count = std::make_shared<qsizetype>(0);
    for (std::size_t from = 0; from < letters.size() && journal; from += atOnce) {
        const auto counted = co_await journal->onFile([count, broker, letters, from](const QSqlDatabase &db) {
            return countSent(db, broker, letters, from, *count);
        });
        if (!counted)
            co_return fail(counted.error());
    }
    co_return *count;
}

// NOLINTNEXTLINE(performance-unnecessary-value-param): a coroutine outlives references
QCoro::Task<Result<bool>> isBeingPurged(QPointer<Journal> journal, QString broker, Groups groups)
{
    if (!journal)
        co_return false;
    if (const auto settled = co_await journal->unfinished(); !settled)
        co_return fail(settled.error());
    if (!journal)
        co_return false;
    const auto found = std::make_shared<bool>(false);
    const auto looked = co_await journal->onFile(
        [found, broker, groups](const QSqlDatabase &db) { return lookForPurge(db, broker, groups, *found); });
    if (!looked)
        co_return fail(looked.error());
    co_return *found;
}

} // namespace dlo::planasks
