// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/preflight/journalqueries.h"

#include "base/core/job.h"
#include "journal/journal.h"
#include "journal/entries/journalrow.h"
#include "journal/entries/letterrecord.h"
#include "journal/journalworker.h"

#include <QSqlError>
#include <QSqlQuery>
#include <QUrl>
#include <QVariant>

#include <algorithm>
#include <memory>

using namespace Qt::StringLiterals;

namespace dlo::journalqueries {

namespace {

//! Looked up at once: others wait for the journal meanwhile.
constexpr std::size_t atOnce = 1000;

//! Calls \a take on the journal's worker for each row of \a sql.
QCoro::Task<Result<void>> eachRow(Journal *journal, const QString &sql, const QVariantList &values,
                                  std::function<void(const QSqlQuery &)> take)
{
    return callJournal(journal, [sql, values, take = std::move(take)](JournalFile &file) {
        auto query = file.query(sql, values);
        while (query.next())
            take(query.row());
        return query.result();
    });
}

//! As in LetterKey::toString(), which is too slow to be called for a million letters.
QString written(const QString &member)
{
    const auto isUnreserved = [](QChar c) { return c == u'-' || (c.unicode() < 0x80 && c.isLetterOrNumber()); };
    return std::ranges::all_of(member, isUnreserved) ? member : QString::fromLatin1(QUrl::toPercentEncoding(member));
}

size_t hashOfWritten(QStringView queue, QStringView partition, QStringView transaction)
{
    return qHashMulti(0, queue, partition, transaction);
}

} // namespace

bool KnownMessages::mayContain(const LetterKey &letter) const
{
    if (!hashes || hashes->isEmpty())
        return !hashes;
    return hashes->contains(
        hashOfWritten(written(letter.queue), written(letter.partitionId), written(letter.transactionId)));
}

QCoro::Task<Result<KnownMessages>> knownMessages(QPointer<Journal> journal, QString broker, size_t letters)
{
    QSet<size_t> hashes;
    qint64 last = 0;
    size_t rows = 0;
    const auto take = [&](const QSqlQuery &row) {
        ++rows;
        last = row.value(0).toLongLong();
        const QString key = row.value(1).toString();
        if (const auto parts = QStringView(key).split(u'/'); parts.size() > 3)
            hashes.insert(hashOfWritten(parts[1], parts[2], parts[3]));
    };
    constexpr size_t rowsPerQuestion = 4; // that take as long to read as one letter takes to ask about
    const size_t step = std::min(atOnce, letters * rowsPerQuestion);
    const auto sql = u"SELECT id, CASE WHEN broker=? THEN letter_key END FROM entries WHERE id>? ORDER BY id LIMIT ?"_s;
    while (rows < letters * rowsPerQuestion) {
        const size_t before = rows;
        const QVariantList values{broker, last, qint64(step)};
        if (const auto read = co_await eachRow(journal, sql, values, take); !read)
            co_return fail(read.error());
        if (rows < before + step)
            co_return KnownMessages{std::move(hashes)};
    }
    co_return KnownMessages();
}

QCoro::Task<Result<RunShares>> queuesOfRun(QPointer<Journal> journal, qint64 run)
{
    RunShares found;
    QSet<size_t> counted; // a message that is sent again has another entry
    qint64 last = 0;
    const auto take = [&](const QSqlQuery &row) {
        last = row.value(0).toLongLong();
        const QString key = row.value(1).toString();
        const auto letter = readLetterKey(key);
        if (!letter)
            return;
        RunShare &share = found[{letter->queue, letter->group}];
        const qsizetype before = counted.size();
        counted += qHash(key);
        share.messages += counted.size() - before;
        share.failedAgain += row.value(2).toLongLong();
    };
    // "run<>0" selects the partial index.
    const auto sql = u"SELECT id, letter_key, died_at IS NOT NULL FROM entries "
                     "WHERE run=? AND run<>0 AND id>? ORDER BY id LIMIT ?"_s;
    for (qint64 before = -1; std::exchange(before, last) != last;) {
        const QVariantList values{run, last, qint64(atOnce)};
        if (const auto read = co_await eachRow(journal, sql, values, take); !read)
            co_return fail(read.error());
    }
    co_return found;
}

QCoro::Task<Result<bool>> isBeingPurged(QPointer<Journal> journal, QString broker, PlannedLetters letters)
{
    if (!journal)
        co_return false;
    // This takes the owner from a purge that nobody works on any more.
    if (const auto settled = co_await journal->unfinished(); !settled)
        co_return fail(settled.error());
    const auto purges = std::make_shared<std::vector<Address>>();
    const auto take = [purges](const QSqlQuery &row) {
        if (const auto purged = readLetterRecord(row.value(0).toByteArray()))
            purges->push_back(purged->address);
    };
    const auto sql
        = u"SELECT letter FROM entries WHERE +broker=? AND action='purge' AND owner IS NOT NULL AND step IN %1"_s;
    const QVariantList values{broker};
    if (const auto read = co_await eachRow(journal, sql.arg(journalrow::openSteps), values, take); !read)
        co_return fail(read.error());
    if (purges->empty())
        co_return false;
    co_return co_await onWorker([purges, letters] {
        return std::ranges::any_of(letters, [&](const DeadLetter &letter) {
            return std::ranges::any_of(*purges, [&own = letter.address](const Address &all) {
                return own.queue == all.queue && (all.group.isEmpty() || own.group == all.group);
            });
        });
    });
}

} // namespace dlo::journalqueries
