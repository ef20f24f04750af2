// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/send/storedbytes.h"

#include "brokers/findingtypes.h"
#include "brokers/storedpayloads.h"
#include "payload/fields/storedjson.h"
#include "base/core/job.h"
#include "base/json/jsonprecision.h"
#include "redrive/fidelity.h"
#include "redrive/redriveplan.h"
#include "redrive/send/sendcontext.h"

#include <algorithm>

namespace dlo::storedbytes {

namespace {

//! For a delete, it is the trash that needs them.
bool needsStoredBytes(const Action &action)
{
    const RedriveRequest &request = action.request;
    return payloadRuleOf(request.letter, request.action, action.context->can).why == FateReason::BrokerReprints
        && hasInexactNumbers(request.letter.payload.view());
}

//! The payload of a push comes from a file or the trash, where it may have been edited since it was listed.
QCoro::Task<DeadLetter> asListed(const Action *action)
{
    DeadLetter letter = action->request.letter;
    if (Broker *broker = action->context->broker(); broker && action->request.action == RedriveAction::Push) {
        const DeadLetter address{.transactionId = letter.transactionId, .address = letter.address};
        letter.payload = (co_await broker->details(address)).value_or(letter).payload;
    }
    co_return letter;
}

//! A change may compute with a number, or turn it into text, so it is made again from the exact ones.
std::optional<QByteArray> changedExactly(const Action &action, const StoredJson &json, const RepublishRules &rules,
                                         const AttachMessage &attach)
{
    const QByteArray exact = json.listedExactly();
    DeadLetter letter = action.request.letter;
    if (!action.plan || letter.payload.view() == exact || letter.payload.view() == action.message.payload)
        return std::nullopt;
    letter.payload = Slice::of(exact);
    const auto request = action.plan->requestFor(letter, rules, letter);
    if (!request)
        return std::nullopt;
    Action again{.request = *request};
    attach(again);
    const QByteArray &changed = again.message.payload;
    if (again.verdict.code != VerdictCode::None || changed == exact || changed == action.message.payload)
        return std::nullopt;
    return StoredJson::of(exact, action.kept->payload.bytes()).and_then([&changed](const StoredJson &from) {
        return from.withEdit(changed);
    });
}

//! False: the action would send numbers that may be rounded.
bool useStoredBytes(Action &action, const QByteArray &listed, const std::optional<QByteArray> &stored,
                    const RepublishRules &rules, const AttachMessage &attach)
{
    RedriveRequest &request = action.request;
    const auto json = stored ? StoredJson::of(listed, *stored) : std::nullopt;
    if (!json)
        return request.action == RedriveAction::Remove || !mayHaveRoundedNumbers(request.letter.payload.view());
    if (*stored == listed)
        return true;
    action.kept = action.kept.value_or(request.letter);
    const bool isAsListed = request.letter.payload.view() == listed;
    if (isAsListed)
        action.kept->payload = Slice::of(*stored);
    if (request.action == RedriveAction::Remove)
        return true;
    if (request.action == RedriveAction::Replay) {
        if (!action.context->can.can(Ability::Push))
            return json->listedExactly() == listed;
        request.action = action.verdict.action = action.entry.action = RedriveAction::Republish;
        request.removeOriginal = request.copy.keepsRetryState = true;
        request.payload = listed;
        attach(action);
    }
    if (action.message.payload == *stored) // from the trash
        return true;
    // Where the numbers turn out to be short and intact, a saved fix goes on sending the bytes that were reviewed.
    if (action.message.payload != listed && json->listsNumbersVerbatim() && !mayHaveRoundedNumbers(listed))
        return true;
    auto payload = isAsListed ? changedExactly(action, *json, rules, attach) : std::nullopt;
    if (!payload)
        payload = json->withEdit(action.message.payload);
    if (payload)
        action.entry.payload = action.message.payload = *payload;
    return payload.has_value();
}

} // namespace

QCoro::Task<> apply(Batch batch, RepublishRules rules, AttachMessage attach)
{
    std::erase_if(batch, std::mem_fn(&Action::isOver));
    const auto context = batch.empty() ? nullptr : batch.front()->context;
    if (!context || !StoredPayloads::of(context->broker()))
        co_return;
    const auto select = [&batch] { std::erase_if(batch, [](const auto &each) { return !needsStoredBytes(*each); }); };
    const auto isLong
        = [](const auto &each) { return each->request.letter.payload.size() > largestOnThisThread / 256; };
    QThreadPool *pool = std::ranges::any_of(batch, isLong) ? QThreadPool::globalInstance() : nullptr;
    co_await onWorker(pool, select);

    std::vector<QCoro::Task<DeadLetter>> lookups;
    std::ranges::transform(batch, std::back_inserter(lookups), [](const auto &each) { return asListed(each.get()); });
    std::vector<DeadLetter> letters;
    letters.reserve(lookups.size());
    for (const auto &lookup : lookups)
        letters.push_back(co_await lookup);
    StoredPayloads *source = StoredPayloads::of(context->broker());
    if (!source) // the sender cancels them
        co_return;
    const auto stored = co_await source->readStored(letters);
    if (batch.empty())
        co_return;

    QList<bool> isExact;
    co_await onWorker([&] {
        for (std::size_t index = 0; const auto &action : batch) {
            isExact.append(stored[index]
                           && useStoredBytes(*action, letters[index].payload.bytes(), *stored[index], rules, attach));
            ++index;
        }
    });
    const QString harm = QLatin1StringView(finding::numbersMayBeRounded.code);
    for (std::size_t index = 0; index < batch.size(); ++index) {
        Action &action = *batch[index];
        if (action.verdict.code != VerdictCode::None) {
            action.conclude(Outcome::Refused);
        } else if (isExact[qsizetype(index)] || action.request.overrides.allows(harm)) {
            continue;
        } else if (stored[index]) {
            action.lacksRequest = true; // so it does not count towards the run's failure limit
            action.verdict.detail = harm;
            action.conclude(Outcome::Refused, VerdictCode::BrokerRule);
        } else {
            Error error = stored[index].error();
            error.mayHaveHappened = false; // nothing was sent
            action.conclude(error);
        }
    }
}

} // namespace dlo::storedbytes
