// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/payloadrecovery.h"

#include "base/core/job.h"
#include "journal/plannedmessage.h"
#include "payload/document/envelope.h"
#include "redrive/outcomes.h"
#include "redrive/redriver.h"
#include "payload/chain/decryption.h"

namespace dlo {

namespace {
//! Payloads do not change, so any reading of the list will do.
constexpr std::chrono::hours anyReading{24};

//! Nothing: the letter is gone.
using Fetched = Result<std::optional<DeadLetter>>;

QCoro::Task<Fetched> fetchFromBroker(PayloadRecovery from, DeadLetter letter)
{
    if ((!letter.payload.isPresent() && letter.protection != Protection::Plain)
        || plannedmessage::needsRereading(letter)) {
        const auto found = co_await from.presence->lookUp(from.broker, letter, anyReading, Redriver::listTimeout);
        if (!found)
            co_return fail(found.error());
        if (!found->isListed)
            co_return std::nullopt;
        // The queue may no longer be marked as encrypted; the payload still must not reach the disk.
        const Protection protection = letter.protection;
        letter = found->current.value_or(letter);
        letter.protection = letter.protection == Protection::Plain ? protection : letter.protection;
    }
    if (!from.broker)
        co_return fail({.kind = ErrorKind::Cancelled, .code = codeName(VerdictCode::NotConnected)});
    const bool decrypts
        = letter.protection == Protection::Envelope && from.broker->info().capabilities.can(Ability::DecryptOnRead);
    if (letter.payload.isPresent() && !decrypts)
        co_return letter;
    const auto detailed = co_await from.broker->details(letter);
    if (!detailed)
        co_return fail(detailed.error());
    letter.payload = detailed->payload;
    if (letter.bodyNotKept) { // the original has its own key and headers
        letter.headers = detailed->headers;
        letter.redrives = detailed->redrives;
    }
    letter.protection = detailed->protection;
    co_return letter;
}

QCoro::Task<Fetched> fetchReadable(PayloadRecovery from, DeadLetter letter)
{
    Fetched fetched = letter;
    if (from.plan->action != RedriveAction::Push) // those letters are not at the broker
        fetched = co_await fetchFromBroker(from, letter);
    if (!fetched || !*fetched || (*fetched)->protection != Protection::Envelope || !from.plan->keys)
        co_return fetched;
    const auto keys = co_await from.plan->keys();
    co_return co_await onWorker([closed = **fetched, keys]() mutable {
        if (auto opened = envelope::openWithAny(closed.payload.view(), keys)) {
            closed.payload = Slice::of(std::move(opened->plain));
            closed.protection = Protection::DecryptedHere;
        } else if (Decryption({keys.begin(), keys.end()}).decode(closed.payload.view())) {
            closed.protection = Protection::Plain; // a producer's envelope, which only looks like the broker's
        }
        return closed;
    });
}
} // namespace

bool PayloadRecovery::mayHelp(VerdictCode code, const DeadLetter &letter)
{
    return code == VerdictCode::PayloadLeftOut || code == VerdictCode::NotDecryptable
        || (code == VerdictCode::NoPayload && letter.bodyNotKept);
}

bool PayloadRecovery::readsForTrash(const RedrivePlan &plan, const DeadLetter &letter)
{
    const bool decrypted
        = letter.protection == Protection::DecryptedByBroker || letter.protection == Protection::DecryptedHere;
    return decrypted && !letter.payload.isPresent() && !letter.bodyNotKept && !plan.isAddressed
        && plan.action != RedriveAction::Push;
}

QCoro::Task<std::expected<RedriveRequest, Verdict>> PayloadRecovery::request(PayloadRecovery from, std::size_t row)
{
    const auto plan = from.plan;
    const auto rules = RepublishRules::of(from.broker, plan->ids);
    const DeadLetter held = plan->letters[row];
    Verdict verdict{
        .action = plan->action, .outcome = Outcome::Refused, .letter = held.key(), .to = plan->destinationOf(held)};
    const auto refuse = [&verdict](const LetterRefusal &why) {
        verdict.code = why.code;
        verdict.detail = why.detail;
        return std::unexpected(verdict);
    };

    Fetched readable;
    if (from.cache && from.cache->contains(verdict.letter)) {
        readable = from.cache->value(verdict.letter);
    } else {
        const auto whole = co_await onWorker([plan, held] { return plan->wholeOf(held); });
        if (!whole)
            co_return refuse(whole.error());
        readable = co_await fetchReadable(from, *whole);
    }
    if (!readable) {
        verdict.error = readable.error();
        verdict.error->mayHaveHappened = false; // of a read
        verdict.outcome = outcomeOf(*verdict.error);
        co_return std::unexpected(verdict);
    }
    if (!*readable) {
        verdict.outcome = Outcome::Gone;
        verdict.letterGone = true;
        co_return std::unexpected(verdict);
    }
    if (from.cache)
        from.cache->insert(verdict.letter, **readable);
    auto made
        = co_await onWorker([plan, held, rules, letter = *readable] { return plan->requestFor(held, rules, letter); });
    if (!made)
        co_return refuse(made.error());
    co_return *std::move(made);
}

} // namespace dlo
