// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/plan/brokerpayloads.h"

#include "base/core/job.h"
#include "brokers/dlqscan.h"
#include "messages/list/manyletters.h"
#include "brokers/blocks/spillfile.h"
#include "redrive/plantotals.h"
#include "redrive/selection.h"

namespace dlo::brokerpayloads {

namespace {
struct Listed
{
    Selection selection;
    std::vector<LetterEntry> entries; //!< by row of the plan; null if not listed
    bool isComplete = true;

    [[nodiscard]] std::size_t size() const { return entries.size(); }

    void add(std::vector<DeadLetter> letters, SpillFile &spill)
    {
        std::erase_if(letters, [&](const DeadLetter &letter) { return !selection.contains(letter.key()); });
        for (LetterEntry &entry : LetterEntry::ofAll(std::move(letters), &spill)) {
            if (const auto row = selection.rowOf(entry.key()))
                entries[*row] = std::move(entry);
        }
    }

    [[nodiscard]] std::expected<DeadLetter, LetterRefusal> whole(const DeadLetter &held) const
    {
        const auto row = selection.rowOf(held.key());
        const LetterEntry found = row ? entries[*row] : LetterEntry();
        // A payload that may now be a decrypted one would not reach the trash, although the preview said so.
        if (found && found.protection() == Protection::Plain)
            return found.letter();
        if (!found && isComplete)
            return held; // the run finds it gone
        return std::unexpected(LetterRefusal{VerdictCode::PayloadLeftOut});
    }
};
} // namespace

bool mayLeaveOut(const SavedPlan &plan, const Capabilities &can)
{
    return (plan.head.action == RedriveAction::Replay || plan.head.action == RedriveAction::Remove) && !plan.whole
        && plan.payloadBytes > planfile::payloadsHeld && can.can(Ability::ListLetters)
        && can.reading == ReadEffect::None && can.identity == Identity::Strong;
}

QCoro::Task<Result<RedrivePlan::LetterFor>> read(QPointer<Broker> broker, RedrivePlan plan, QString folder,
                                                 std::function<bool()> isWanted)
{
    auto [listed, queues] = co_await onWorker([all = plan.letters] {
        return std::pair(Listed{Selection(all), std::vector<LetterEntry>(all.size())}, totalsOf(all).queues.keys());
    });
    SpillFile spill(folder);
    for (const QString &queue : queues) {
        DlqScan scan(broker, {.query = {.queue = queue}, .ahead = ReadAhead::Allowed, .isWanted = isWanted});
        while (auto letters = co_await scan.next())
            co_await onWorker([&] { listed.add(*std::move(letters), spill); });
        if (const auto &error = scan.outcome().error)
            co_return fail(*error);
        listed.isComplete &= scan.outcome().isComplete();
    }
    co_return [all = sharedList(std::move(listed)), inFile = plan.whole](const DeadLetter &held) {
        if (held.protection == Protection::Plain)
            return all->whole(held);
        return inFile ? inFile(held) : std::expected<DeadLetter, LetterRefusal>(held);
    };
}

} // namespace dlo::brokerpayloads
