// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "plan/brokerpayloads.h"

#include "letters/manyletters.h"
#include "letters/serialindex.h"
#include "brokers/blocks/spillfile.h"
#include "redrive/plantotals.h"
#include "redrive/selection.h"

#include <QCoroFuture>
#include <QtConcurrentRun>

using namespace Qt::StringLiterals;

namespace dlo::brokerpayloads {

namespace {
struct Listed
{
    std::vector<LetterEntry> entries = {};
    SerialIndex index = {}; //!< into entries, by key
    bool isComplete = true;

    [[nodiscard]] std::size_t size() const { return entries.size(); }

    void add(LetterPage page, const Selection &selection, SpillFile &spill)
    {
        isComplete = isComplete && page.tellsAll();
        std::erase_if(page.letters, [&](const DeadLetter &letter) { return !selection.contains(letter.key()); });
        for (LetterEntry &entry : LetterEntry::ofAll(std::move(page.letters), &spill)) {
            index.insert(entry.keyHash(), entries.size());
            entries.push_back(std::move(entry));
        }
    }

    [[nodiscard]] std::expected<DeadLetter, LetterRefusal> whole(const DeadLetter &held) const
    {
        const LetterKey key = held.key();
        const LetterEntry *entry = nullptr;
        const bool found
            = index.find(LetterBlock::hashOf(key), [&](quint64 at) { return (entry = &entries[at])->key() == key; });
        // A payload that may now be a decrypted one would not reach the trash, although the preview said so.
        if (found && entry->protection() == Protection::Plain)
            return entry->letter();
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
    auto surveying
        = QtConcurrent::run([all = plan.letters] { return std::pair(Selection(all), totalsOf(all).queues.keys()); });
    const auto [selection, queues] = co_await qCoro(surveying).takeResult();
    SpillFile spill(folder);
    Listed listed;
    for (const QString &queue : queues) {
        const auto reader = broker ? broker->read({.queue = queue}, ReadAhead::Allowed) : nullptr;
        do {
            if (!reader || !isWanted())
                co_return fail({.kind = ErrorKind::Cancelled, .code = u"not-connected"_s});
            auto page = co_await reader->next();
            if (!page)
                co_return fail(page.error());
            auto packing = QtConcurrent::run([&] { listed.add(*std::move(page), selection, spill); });
            co_await qCoro(packing).waitForFinished();
        } while (!reader->atEnd());
    }
    co_return [all = sharedList(std::move(listed)), inFile = plan.whole](const DeadLetter &held) {
        if (held.protection == Protection::Plain)
            return all->whole(held);
        return inFile ? inFile(held) : std::expected<DeadLetter, LetterRefusal>(held);
    };
}

} // namespace dlo::brokerpayloads
