// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/foreigncopies.h"

#include "brokers/findingtypes.h"
#include "journal/entries/recordorigin.h"
#include "journal/entries/sentids.h"
#include "redrive/recordtime.h"
#include "redrive/send/sendcontext.h"
#include "redrive/transactionid.h"

#include <algorithm>

namespace dlo {

namespace {

//! Only then does a copy name it, and its time limit the search.
bool canHaveForeignCopy(const ForeignCopies::Message &message)
{
    return message.request->pushes() && !message.item->isRestore && message.request->letter.isLogRecord();
}

std::map<QString, RedriveSearch::Scope> searchScopesOf(const std::vector<ForeignCopies::Message> &messages)
{
    std::map<QString, RedriveSearch::Scope> scopes;
    for (const auto &message : messages) {
        if (!canHaveForeignCopy(message))
            continue;
        // A copy may have kept the original's timestamp.
        const DeadLetter &letter = message.request->letter;
        const EpochMs failedAt = letter.failedAt.value_or(0);
        const EpochMs since = std::min(failedAt, letter.enqueuedAt.value_or(failedAt));
        auto &scope = scopes.try_emplace(message.item->to.queue, RedriveSearch::Scope{.since = since}).first->second;
        scope.since = std::min(scope.since, since);
        scope.partitions.insert(message.item->to.partition);
    }
    return scopes;
}

} // namespace

ForeignCopies::ForeignCopies(Journal *journal, QString broker, qsizetype messages)
    : m_journal(journal)
    , m_brokerKey(std::move(broker))
    , m_messages(messages)
{ }

bool ForeignCopies::isCopyOf(const RedriveSearch::Copy &copy, const Message &message)
{
    // An edit changes only the end of an ID. The rest names the original record or else the dead letter, and so tells
    // apart the records that a recreated DLQ has had at one offset.
    const DeadLetter &letter = message.request->letter;
    const QString &id = message.item->transactionId;
    if (!copy.id.contains(u'.'))
        return copy.from == message.item->redrivenFrom && copy.id.startsWith(transactionIdPrefix(letter))
            && !recordtime::namesAnotherRecord(copy.id, letter);
    if (!id.contains(u'.')) // its sender has a failure mapping that finds the original position
        return copy.from == message.item->redrivenFrom
            && copy.sentAt >= std::max<EpochMs>(0, letter.failedAt.value_or(0)) - BrokerClock::assumedSkew;
    if (recordorigin::positionOf(copy.id) != recordorigin::positionOf(id)
        || recordorigin::areDifferentRecords(copy.id, id))
        return false;
    // Another consumer group's dead letter counts, but not the one whose copy failed again and became this one.
    return copy.from == message.item->redrivenFrom
        || (copy.redrives > letter.redrives && copy.id != letter.transactionId);
}

PriorRemoval ForeignCopies::redriveAt(EpochMs sentAt)
{
    return {.action = RedriveAction::Republish, .at = sentAt};
}

QCoro::Task<ForeignCopies::SendTimes> ForeignCopies::find(QPointer<Broker> broker, std::vector<Message> messages)
{
    SendTimes times(messages.size());
    auto *finder = broker ? broker->copyFinder() : nullptr;
    if (finder == nullptr)
        co_return times;
    if (broker != m_searchedBroker || m_searchExpiry.hasExpired())
        m_search = finder->searchRedrives(m_messages);
    m_searchedBroker = broker;
    if (!m_search)
        co_return times;
    const auto scopes = searchScopesOf(messages);
    for (const auto &[queue, scope] : scopes) {
        const bool isComplete = co_await m_search->read(queue, scope);
        if (!isComplete)
            m_partlySearched.insert(queue);
    }

    std::vector<std::pair<size_t, RedriveSearch::Copy>> copies;
    QStringList ids;
    for (size_t at = 0; at < messages.size(); ++at) {
        if (!canHaveForeignCopy(messages[at]))
            continue;
        for (const RedriveSearch::Copy &copy : m_search->candidates(*messages[at].item)) {
            if (isCopyOf(copy, messages[at]))
                ids.append(copies.emplace_back(at, copy).second.id);
        }
    }
    // A journal that cannot be read refuses the action itself.
    const auto own = co_await sentIds(m_journal, m_brokerKey, ids);
    for (const auto &[at, copy] : copies) {
        if (own && !own->contains(copy.id))
            times[at] = std::max(times[at].value_or(0), copy.sentAt);
    }
    // A run that has waited, as for its canary, looks at what has arrived meanwhile.
    m_searchExpiry.setRemainingTime(std::chrono::seconds(10));
    co_return times;
}

QCoro::Task<> ForeignCopies::refuseRedriven(Batch batch)
{
    std::erase_if(batch, [](const auto &action) { return action->isOver() || action->request.overrides.sendsAgain(); });
    if (batch.empty())
        co_return;
    std::vector<Message> messages;
    messages.reserve(batch.size());
    for (const auto &action : batch)
        messages.push_back({&action->request, &action->message});
    const SendTimes times = co_await find(batch.front()->context->broker(), std::move(messages));
    for (size_t at = 0; at < batch.size(); ++at) {
        Action &action = *batch[at];
        if (const std::optional<EpochMs> sentAt = times[at]) {
            action.verdict.earlier = redriveAt(*sentAt);
            action.conclude(Outcome::Refused, VerdictCode::SentBefore);
        } else if (auto error = failure(action.message.to.queue);
                   error && !action.request.overrides.allows(QLatin1StringView(finding::checkFailed.code))) {
            error->mayHaveHappened = false;
            action.conclude(Outcome::Failed, VerdictCode::None, error);
            m_searchExpiry.setRemainingTime(0); // the next attempt searches again
        }
    }
}

} // namespace dlo
