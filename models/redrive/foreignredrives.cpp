// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/foreignredrives.h"

#include "base/core/job.h"
#include "redrive/foreigncopies.h"
#include "redrive/preparedmessage.h"

#include <span>

namespace dlo {

namespace {

using UneditedRedrives = std::vector<std::pair<RedriveRequest, PushItem>>;

UneditedRedrives uneditedRedrivesOf(std::span<const LetterEntry> letters, const Capabilities &can, const Secret &key,
                                    const RepublishRules &rules)
{
    const Broker::PayloadCheck acceptAll = [](auto &&) { return std::nullopt; };
    UneditedRedrives redrives;
    for (const LetterEntry &letter : letters) {
        RedriveRequest request{.action = RedriveAction::Republish, .letter = letter.letter()};
        request.payload = request.letter.payload.bytes();
        rules.address(request);
        if (request.destination().queue != letter.queue())
            redrives.emplace_back(request, prepareMessage(request, can, acceptAll, key, rules).item);
    }
    return redrives;
}

} // namespace

bool hidesForeignRedrives(Broker *broker)
{
    auto *finder = broker ? broker->copyFinder() : nullptr;
    return finder != nullptr && finder->searchRedrives(1) != nullptr;
}

QCoro::Task<QHash<LetterKey, ForeignRedrive>> findForeignRedrives(QPointer<Broker> broker, Journal *journal,
                                                                  QString brokerKey, std::vector<LetterEntry> letters,
                                                                  std::stop_token stop)
{
    constexpr size_t batchSize = 500;
    QHash<LetterKey, ForeignRedrive> found;
    if (journal == nullptr || !hidesForeignRedrives(broker))
        co_return found;
    const Capabilities can = broker->info().capabilities;
    const RepublishRules rules = RepublishRules::of(broker);
    const Secret key = journal->idKey();
    ForeignCopies copies(journal, std::move(brokerKey), std::ssize(letters));
    for (size_t first = 0; first < letters.size() && broker && !stop.stop_requested(); first += batchSize) {
        const auto batch = std::span(letters).subspan(first, std::min(batchSize, letters.size() - first));
        const UneditedRedrives redrives = co_await onWorker([&] { return uneditedRedrivesOf(batch, can, key, rules); });
        std::vector<ForeignCopies::Message> messages;
        messages.reserve(redrives.size());
        for (const auto &[request, item] : redrives)
            messages.push_back({&request, &item});
        const auto times = co_await copies.find(broker, messages);
        for (size_t at = 0; at < times.size(); ++at) {
            if (times[at])
                found.insert(messages[at].request->letter.key(), {*times[at], messages[at].item->to.queue});
        }
    }
    co_return found;
}

} // namespace dlo
