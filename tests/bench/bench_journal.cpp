// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

// bench_journal FILE: writes the journal that the redrive benchmarks start from, with all indexes and 100,000 entries.

#include "bench/benchtools.h"
#include "journal/journalschema.h"
#include "journal/journalworker.h"

#include <QCoreApplication>
#include <QUuid>

using namespace Qt::StringLiterals;
using namespace dlo;
using namespace dlo::bench;

int main(int argc, char **argv)
{
    const QCoreApplication app(argc, argv);
    Journal journal(QCoreApplication::arguments().value(1));
    constexpr std::size_t perRun = 5000;
    const auto newId = [] { return QUuid::createUuid().toString(QUuid::WithoutBraces); };
    for (qint64 run = 1001; run <= 1020; ++run) {
        std::vector<std::pair<JournalEntry, DeadLetter>> rows(perRun);
        std::vector<EntryClaim> claims;
        for (auto &[entry, letter] : rows) {
            letter = {.rowId = newId(),
                      .transactionId = newId(),
                      .address = {.queue = u"earlier"_s},
                      .payload = Slice::of(newId().toLatin1().leftJustified(1024))};
            entry = {.broker = u"bench"_s,
                     .action = RedriveAction::Republish,
                     .newTransactionId = "fix-"_L1 + letter.rowId,
                     .run = run,
                     .payload = letter.payload.bytes()};
            claims.push_back({&entry, &letter});
        }
        std::vector<EntryUpdate> updates;
        const auto ids = await(journal.claimAll(claims));
        require(ids.has_value(), "claiming");
        for (const auto &id : *ids)
            updates.push_back({.id = id.value_or(0), .step = Step::Done, .sent = {.messageId = newId()}});
        require(await(journal.updateAll(updates)).has_value(), "finishing");
    }
    return await(callJournal(&journal,
                             [](JournalFile &file) { return journalschema::createBrowsingIndexes(file.database()); }))
        ? 0
        : 1;
}
