// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/plan/appliedfixes.h"

#include "base/core/job.h"
#include "messages/diagnosis/validation/errorreader.h"
#include "payload/fix/stepvalues.h"
#include "payload/chain/decoderchain.h"
#include "messages/diagnosis/cause.h"
#include "journal/entries/journalrow.h"
#include "journal/entries/letterrecord.h"
#include "journal/fixtable.h"
#include "journal/journalworker.h"
#include "redrive/plan/changescope.h"

using namespace Qt::StringLiterals;

namespace dlo::appliedfixes {

namespace {

constexpr qsizetype largestRecorded = qsizetype(64) * 1024; //!< bytes of a change

bool isReusable(const Change &change)
{
    return change.specification().editsContent() && !change.specification().has<step::Lookup>();
}

fixtable::Retention retentionOf(const Change &change, bool isEncrypted)
{
    const bool hasValues = containPayloadValues(change.specification().steps);
    if (change.specification().decrypted || (hasValues && isEncrypted))
        return fixtable::Retention::InMemory;
    return hasValues ? fixtable::Retention::WithTrash : fixtable::Retention::Permanent;
}

//! A redrive says nothing about a fix if the payload was not at fault, or if it went to another consumer.
bool putsFixToTest(const DeadLetter &letter, const QString &destination)
{
    return returnsToConsumer(letter, destination) && readError(letter.error).kind != ErrorReading::Kind::Unrelated;
}

struct FixesOfRun
{
    std::vector<fixtable::Row> rows = {};
    bool isEncrypted = false;
    Change change = {};
};

//! From an even selection of the messages. For a worker.
FixesOfRun fixesOfRun(qint64 run, const SavedPlan &saved, const RepublishRules &rules)
{
    constexpr std::size_t mostLetters = 100;
    constexpr std::size_t mostCauses = 20;
    const QByteArray change = saved.head.change.toJson();
    const RedrivePlan plan = saved.redrivePlan();
    const std::size_t count = change.size() > largestRecorded ? 0 : std::min(plan.letters.size(), mostLetters);
    FixesOfRun fixes{.change = saved.head.change};
    for (std::size_t at = 0; at < count; ++at) {
        const auto letter = plan.wholeOf(plan.letters[at * plan.letters.size() / count]);
        if (!letter)
            continue;
        const auto chain = rules.decoder().chainOf(rules.decoder().unwrapped(*letter));
        fixes.isEncrypted |= letter->protection != Protection::Plain || (chain && chain->mayDecrypt());
        if (fixes.rows.size() == mostCauses || !putsFixToTest(*letter, plan.destinationOf(*letter).queue))
            continue;
        const QString cause = storedCauseOf(*letter, rules.decoder());
        const auto isSame
            = [&](const fixtable::Row &row) { return row.queue == letter->address.queue && row.cause == cause; };
        if (std::ranges::none_of(fixes.rows, isSame) && fixMayMatch(saved.head.change, *letter, rules))
            fixes.rows.push_back({.run = run, .queue = letter->address.queue, .cause = cause, .change = change});
    }
    return fixes;
}

std::vector<FixesOfRun> fixesOfParts(qint64 run, const SavedPlan &plan, const RepublishRules &rules)
{
    std::vector<FixesOfRun> parts;
    for (const SavedPlan &part : plan.split()) {
        if (isReusable(part.head.change))
            parts.push_back(fixesOfRun(run, part, rules));
    }
    std::erase_if(parts, [](const FixesOfRun &fixes) { return fixes.rows.empty(); });
    return parts;
}

Result<void> storeRun(JournalFile &file, const QString &broker, const std::vector<FixesOfRun> &parts)
{
    for (const FixesOfRun &fixes : parts) {
        for (const fixtable::Row &row : fixes.rows) {
            if (auto stored = fixtable::add(file, broker, row, retentionOf(fixes.change, fixes.isEncrypted)); !stored)
                return stored;
        }
    }
    return {};
}

Result<void> storeSingle(JournalFile &file, const QString &broker, const LetterKey &key, const QString &cause,
                         const Change &change)
{
    const auto entries
        = file.query(u"SELECT id, letter, to_queue FROM entries INDEXED BY by_message WHERE broker=? AND %1=? "
                     "AND run=0 AND action='republish' ORDER BY id DESC LIMIT 1"_s.arg(journalrow::messageKey),
                     {broker, journalrow::messageKeyOf(key.toString())})
              .list([](const QSqlQuery &row) {
                  return std::tuple(row.value(0).toLongLong(), readLetterRecord(row.value(1).toByteArray()),
                                    row.value(2).toString());
              });
    if (!entries || entries->empty())
        return entries.transform([](const auto &) { });
    const auto &[entry, letter, destination] = entries->front();
    const fixtable::Row row{.entry = entry, .queue = key.queue, .cause = cause, .change = change.toJson()};
    if (!letter || !putsFixToTest(*letter, destination) || row.change.size() > largestRecorded)
        return {};
    return fixtable::add(file, broker, row, retentionOf(change, letter->protection != Protection::Plain));
}

} // namespace

bool returnsToConsumer(const DeadLetter &letter, const QString &destination)
{
    const bool knowsSource = !letter.sourceQueue.isEmpty() || !letter.address.group.isEmpty();
    return !knowsSource || destination == letter.home().queue;
}

QCoro::Task<> recordRun(QPointer<Journal> journal, QString broker, qint64 run, SavedPlan plan, RepublishRules rules)
{
    if (!isReusable(plan.head.change) && plan.head.parts.isEmpty())
        co_return;
    const std::vector<FixesOfRun> parts = co_await onWorker(fixesOfParts, run, plan, rules);
    if (!parts.empty())
        std::ignore = co_await callJournal<JournalAccess::Write>(journal, storeRun, broker, parts);
}

QCoro::Task<> recordSingle(QPointer<Journal> journal, QString broker, LetterKey letter, QString cause, Change change)
{
    if (isReusable(change))
        std::ignore = co_await callJournal<JournalAccess::Write>(journal, storeSingle, broker, letter, cause, change);
}

} // namespace dlo::appliedfixes
