// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/send/keysurvey.h"

#include "base/core/job.h"
#include "brokers/dlqscan.h"
#include "journal/entries/journalrow.h"
#include "journal/journal.h"
#include "journal/journalworker.h"

#include <QSqlQuery>
#include <QUrl>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

using CopiedIds = QMultiHash<QString, QString>;
using GroupsByQueue = QHash<QString, QSet<QString>>;

//! The transaction IDs of the dead letters of \a queue, by those of their copies.
Result<CopiedIds> readCopiedIds(JournalFile &file, const QString &broker, const QString &queue)
{
    const QString name = LetterKey{.queue = queue}.toString().section(u'/', 1, 1);
    auto rows = file.query(u"SELECT new_transaction_id, letter_key FROM entries INDEXED BY by_message "
                           "WHERE broker=? AND %1>=? AND %1<? AND new_transaction_id<>''"_s.arg(journalrow::messageKey),
                           {broker, QString(name + u'/'), QString(name + u'0')}); // '0' follows '/'
    CopiedIds ids;
    while (rows.next()) {
        const QString original = rows.value(1).toString().section(u'/', 3, 3);
        ids.insert(rows.value(0).toString(), QUrl::fromPercentEncoding(original.toLatin1()));
    }
    return rows.result(std::move(ids));
}

//! The consumer groups of those \a letters whose transaction IDs \a matches.
GroupsByQueue groupsOf(const PlannedLetters &letters, const std::function<bool(const QString &)> &matches)
{
    GroupsByQueue groups;
    for (size_t row = 0; row < letters.size(); ++row) {
        if (const LetterKey key = letters.key(row); matches(key.transactionId))
            groups[key.queue].insert(key.group);
    }
    return groups;
}

//! Every group gets a copy, so one group's timeout counts for the dead letters of the others, selected or not.
QCoro::Task<> addOtherGroups(QPointer<Broker> broker, GroupsByQueue selected, IdempotencyKeys *keys)
{
    if (!broker || selected.isEmpty())
        co_return;
    const auto listed = co_await broker->groups();
    const auto all = listed.value_or(std::vector<ConsumerGroup>());
    for (const auto &[queue, own] : selected.asKeyValueRange()) {
        QSet<QString> groups = own;
        for (const ConsumerGroup &group : all) {
            if (group.queue == queue)
                groups.insert(group.name);
        }
        if (listed && groups.size() == 1)
            continue;
        DlqScan scan(broker, {.query = {.queue = queue}, .ahead = ReadAhead::Allowed});
        for (;;) {
            const auto page = co_await scan.next();
            if (!page)
                break;
            co_await onWorker([&] { keys->addFailures(*page); });
        }
    }
}

} // namespace

QCoro::Task<IdempotencyKeys> surveyKeys(QPointer<Broker> broker, RedriveHistory history, PlannedLetters letters)
{
    IdempotencyKeys keys = IdempotencyKeys::of(broker);
    if (!keys.applies() || letters.empty())
        co_return keys;
    const auto hasChosenId = [&keys](const QString &id) { return keys.hasChosenId(id); };
    const auto mayBeChosen = [&keys](const QString &id) { return keys.hasChosenId(id) || isCopyId(id); };

    const GroupsByQueue candidates = co_await onWorker([&] { return groupsOf(letters, mayBeChosen); });
    if (candidates.isEmpty())
        co_return keys;
    for (const auto queues = candidates.keys(); const QString &queue : queues) {
        if (!history.journal)
            break;
        if (const auto ids = co_await callJournal(history.journal, readCopiedIds, history.broker, queue))
            co_await onWorker([&] { keys.addCopies(*ids); });
    }

    const GroupsByQueue chosen = co_await onWorker([&] { return groupsOf(letters, hasChosenId); });
    co_await addOtherGroups(broker, chosen, &keys);

    const QSet<QString> homes = co_await onWorker([&] {
        QSet<QString> queues;
        for (size_t row = 0; row < letters.size(); ++row) {
            if (!hasChosenId(letters.key(row).transactionId))
                continue;
            if (const DeadLetter letter = letters[row]; !queues.contains(letter.home().queue) && keys.isKey(letter))
                queues.insert(letter.home().queue);
        }
        return queues;
    });
    for (const QString &queue : homes) {
        if (!broker)
            break;
        if (const auto window = co_await broker->dedupWindow(queue))
            keys.setWindow(queue, *window);
    }
    co_return keys;
}

} // namespace dlo
