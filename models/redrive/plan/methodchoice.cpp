// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/plan/methodchoice.h"

#include "base/core/job.h"
#include "brokers/broker.h"
#include "payload/document/envelope.h"
#include "redrive/foreachmessage.h"
#include "redrive/preconditions.h"

#include <algorithm>
#include <atomic>

namespace dlo {

bool needsRepublish(const DeadLetter &letter, const RepublishRules &rules)
{
    return letter.unknownFields.isEmpty()
        && (letter.protection == Protection::DecryptedHere || letter.bodyNotKept || rules.keys().isKey(letter)
            || !rules.retryStateIn(letter.payload.view()).isEmpty());
}

QCoro::Task<RedriveAction> harmlessAction(PlanChoices choices, PlannedLetters letters, Broker *broker,
                                          RedrivePlan::KeySource keys, RedriveHistory history)
{
    const Capabilities can = broker->info().capabilities;
    const RedriveAction usual = choices.actionOn(can);
    if (choices.action || usual != RedriveAction::Replay
        || !preconditions::ability(can, RedriveAction::Republish, false, true))
        co_return usual;
    auto rules = RepublishRules::of(broker);
    if (rules.keys().applies())
        rules.setKeys(co_await surveyKeys(broker, history, letters));
    std::atomic_bool hasEnvelopes = false;
    auto scanning = onWorker([&] {
        std::atomic_bool isNeeded = false;
        forEachMessage(letters.size(), [&](size_t at) {
            if (isNeeded)
                return;
            const MessageMemo memo(letters.memoOf(at));
            const DeadLetter letter = letters[at];
            if (letter.protection == Protection::Envelope)
                hasEnvelopes = true;
            if (needsRepublish(letter, rules))
                isNeeded = true;
        });
        return isNeeded.load();
    });
    if (co_await scanning)
        co_return RedriveAction::Republish;
    if (!hasEnvelopes || !keys) // the keychain may prompt, so it is asked only now
        co_return usual;
    const std::vector<Secret> secrets = co_await keys();
    const bool opens = co_await onWorker([&] {
        return std::ranges::any_of(letters, [&secrets](const DeadLetter &letter) {
            return letter.protection == Protection::Envelope && letter.unknownFields.isEmpty()
                && envelope::openWithAny(letter.payload.view(), secrets);
        });
    });
    co_return opens ? RedriveAction::Republish : usual;
}

} // namespace dlo
