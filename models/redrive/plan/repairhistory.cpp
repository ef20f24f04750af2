// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/plan/repairhistory.h"

#include "messages/diagnosis/expectations.h"
#include "journal/entries/journalrow.h"
#include "journal/entries/letterrecord.h"
#include "journal/fixtable.h"
#include "redrive/plan/appliedfixes.h"
#include "redrive/verification/verificationstore.h"

#include <QSqlQuery>
#include <QUuid>

#include <set>

using namespace Qt::StringLiterals;

namespace dlo::repairhistory {

namespace {

//! For FROM, with a condition that others can follow, and its parameter.
std::pair<QString, qint64> entriesOfRedrive(RedriveId id, QLatin1StringView runIndex = "by_run"_L1)
{
    if (id.run == 0)
        return {u"entries WHERE id=?"_s, id.entry};
    return {u"entries INDEXED BY %1 WHERE run=? AND run<>0"_s.arg(runIndex), id.run};
}

Result<Verification::State> verifiedState(JournalFile &file, RedriveId id)
{
    const auto [entries, key] = entriesOfRedrive(id);
    const auto hasFailed = file.query(u"SELECT 1 FROM %1 AND died_at IS NOT NULL LIMIT 1"_s.arg(
                                          entriesOfRedrive(id, "died_of_run"_L1).first),
                                      {key})
                               .hasRow();
    if (!hasFailed || *hasFailed)
        return hasFailed.transform([](bool) { return Verification::State::FailedAgain; });
    const auto record = verificationstore::read(file, id);
    if (!record)
        return fail(record.error());
    return file
        .query(u"SELECT changed_at FROM %1 AND %2 ORDER BY id DESC LIMIT 1"_s.arg(entries, journalrow::isFollowed),
               {key})
        .number()
        .transform([&record](EpochMs lastSentAt) { // the check of a canary does not cover the rest
            return lastSentAt > 0 && lastSentAt <= record->covers ? record->result.state()
                                                                  : Verification::State::Waiting;
        });
}

} // namespace

Result<std::vector<SavedFix>> heldFixes(JournalFile &file, const QString &broker)
{
    const auto rows = fixtable::newest(file, broker);
    if (!rows)
        return fail(rows.error());
    std::vector<SavedFix> held;
    std::set<std::tuple<QString, QString, QByteArray>> decided;
    for (const fixtable::Row &row : *rows) {
        const auto change = Change::fromJson(row.change);
        if (!change)
            continue;
        // The window and the commands may mark the same steps differently.
        const std::tuple fix(row.queue, row.cause,
                             Change::of({.steps = change->specification().steps}).value_or(*change).toJson());
        if (decided.contains(fix))
            continue;
        const auto state = verifiedState(file, {row.run, row.entry});
        if (!state)
            return fail(state.error());
        if (*state == Verification::State::Held || *state == Verification::State::FailedAgain)
            decided.insert(fix);
        if (*state != Verification::State::Held)
            continue;
        const auto record = verificationstore::read(file, {row.run, row.entry});
        if (!record)
            return fail(record.error());
        held.push_back({.queue = row.queue, .cause = row.cause, .change = *change, .heldAt = record->covers});
    }
    std::ranges::reverse(held);
    return held;
}

Result<qint64> holdRevision(JournalFile &file)
{
    return file.query(u"SELECT ifnull(max(covers), 0) + count(*) FROM verifications WHERE reason=''"_s).number();
}

Result<HeldCopies> heldCopies(JournalFile &file, const QString &broker, const QString &queue)
{
    constexpr int mostOfRun = 50;
    constexpr int largestPayload = 256 * 1024;
    const auto redrives
        = file.query(u"SELECT run, entry FROM verifications WHERE reason='' ORDER BY covers DESC LIMIT 200"_s)
              .list(
                  [](const QSqlQuery &row) { return RedriveId{row.value(0).toLongLong(), row.value(1).toLongLong()}; });
    if (!redrives)
        return fail(redrives.error());
    HeldCopies held;
    for (const RedriveId id : *redrives) {
        if (std::ssize(held.repaired) >= Expectations::mostSamples
            || verifiedState(file, id) != Verification::State::Held)
            continue;
        const auto [entries, key] = entriesOfRedrive(id);
        auto rows
            = file.query(u"SELECT letter, iif(%2, sent_payload, payload) AS sent, to_queue, %2 FROM entries "
                         "WHERE id IN (SELECT id FROM %1 LIMIT ?) AND +broker=? AND step='done' AND action<>'remove' "
                         "AND length(sent)<=?"_s.arg(entries, journalrow::sentOtherBytes),
                         {key, mostOfRun, broker, largestPayload});
        while (rows.next()) {
            const auto letter = readLetterRecord(rows.value(0).toByteArray());
            const bool isRepaired = rows.value(3).toBool();
            if (letter && letter->address.queue == queue
                && appliedfixes::returnsToConsumer(*letter, rows.value(2).toString())
                && (isRepaired || std::ssize(held.unchanged) < Expectations::mostSamples))
                (isRepaired ? held.repaired : held.unchanged).emplace_back(*letter).payload
                    = Slice::of(rows.value(1).toByteArray());
        }
        if (const auto read = rows.result(); !read)
            return fail(read.error());
    }
    return held;
}

namespace {

//! From 2.0, Queen has one ID for a partition in its list of messages, and another in its list of dead letters.
Result<QSet<QString>> removedTransactions(JournalFile &file, const QString &broker, const QString &queue,
                                          const std::vector<DeadLetter> &messages)
{
    QHash<QString, QString> ids; // by their form in a key
    for (const DeadLetter &message : messages) {
        if (!message.transactionId.isEmpty() && !QUuid::fromString(message.address.partitionId).isNull())
            ids.insert(journalrow::messageKeyOf(message.key().toString()).section(u'/', 2, 2), message.transactionId);
    }
    QSet<QString> found;
    if (ids.isEmpty())
        return found;
    const QString name = journalrow::messageKeyOf(LetterKey{.queue = queue}.toString()).section(u'/', 0, 0);
    auto rows = file.query(
        u"SELECT %1 FROM entries INDEXED BY by_message WHERE broker=? AND %1>=? AND %1<?"_s.arg(journalrow::messageKey),
        {broker, QString(name + u'/'), QString(name + u'0')});
    while (rows.next()) {
        if (const auto id = ids.constFind(rows.value(0).toString().section(u'/', 2, 2)); id != ids.cend())
            found.insert(*id);
    }
    return rows.result(std::move(found));
}

} // namespace

Result<std::vector<DeadLetter>> withoutRemoved(JournalFile &file, const QString &broker, const QString &queue,
                                               const std::vector<DeadLetter> &messages, const BrokerClock &clock)
{
    const auto purgedAt = verificationstore::lastEmptied(file, broker, {queue}).and_then([&file](qint64 entry) {
        return file.query(u"SELECT changed_at FROM entries WHERE id=?"_s, {entry}).number();
    });
    if (!purgedAt)
        return fail(purgedAt.error());
    const auto removed = removedTransactions(file, broker, queue, messages);
    if (!removed)
        return fail(removed.error());
    std::vector<DeadLetter> kept;
    for (const DeadLetter &message : messages) {
        if (removed->contains(message.transactionId))
            continue;
        // Queue, partition and transaction ID, for any group. '0' follows '/'.
        const QString address = journalrow::messageKeyOf(message.key().toString()).section(u'/', 0, 2);
        const auto wasDead
            = file.query(u"SELECT 1 FROM entries INDEXED BY by_message WHERE broker=? AND %1>=? AND %1<? LIMIT 1"_s.arg(
                             journalrow::messageKey),
                         {broker, QString(address + u'/'), QString(address + u'0')})
                  .hasRow();
        if (!wasDead)
            return fail(wasDead.error());
        if (!*wasDead && (!message.enqueuedAt || clock.toLocal(*message.enqueuedAt) > *purgedAt))
            kept.push_back(message);
    }
    return kept;
}

} // namespace dlo::repairhistory
