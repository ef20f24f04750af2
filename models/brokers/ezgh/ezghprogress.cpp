// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/ezgh/ezghprogress.h"

using namespace Qt::StringLiterals;

namespace dlo::ezgh {

namespace {

constexpr EpochMs clockTolerance = 30'000; //!< between the broker's servers

struct LastPeek
{
    EpochMs at = 0;
    std::optional<bool> hasOldMessages = std::nullopt;

    static LastPeek fromJson(const QJsonObject &json)
    {
        const QJsonValue found = json["hasOldMessages"_L1];
        return {json["at"_L1].toInteger(), found.isBool() ? std::optional(found.toBool()) : std::nullopt};
    }
    [[nodiscard]] QJsonObject toJson() const
    {
        return {{u"at"_s, at}, {u"hasOldMessages"_s, hasOldMessages ? QJsonValue(*hasOldMessages) : QJsonValue()}};
    }
};

std::optional<bool> beginsBefore(const LetterPage &page, EpochMs time)
{
    if (page.letters.empty())
        return page.unreadable.empty() && !page.next ? std::optional(false) : std::nullopt;
    return page.letters.front().enqueuedAt.transform([time](EpochMs sentAt) { return sentAt <= time; });
}

} // namespace

EzghProgress::EzghProgress(Broker &broker, std::shared_ptr<EzghPeeker> peeker)
    : m_broker(&broker)
    , m_peeker(std::move(peeker))
{ }

QCoro::Task<Result<CountReader::Samples>> EzghProgress::readSamples(QStringList destinations)
{
    if (!m_broker)
        co_return fail(closedError());
    auto queues = co_await m_broker->queues();
    if (!queues || !m_broker)
        co_return fail(queues.error_or(closedError()));
    const auto listing = failurequeues::Listing::of(*std::move(queues), m_broker->liveQueues());
    Samples samples;
    for (const QString &destination : std::as_const(destinations)) {
        const QString name = m_broker->canonicalName(destination).value_or(destination);
        samples.insert(destination,
                       {.destination = listing.queue(name),
                        .retryQueues = listing.retryQueuesOf(name),
                        .lagMs = m_broker->info().capabilities.depthLagSeconds * EpochMs(1000)});
    }
    co_return samples;
}

//! Each peek is an audit event, so they are made only where the counts cannot tell, and ever more rarely.
QCoro::Task<std::optional<bool>> EzghProgress::hasOldMessages(const DestinationCopies *copies,
                                                              const CountSample *sample, ProgressHistory *history,
                                                              EpochMs now)
{
    const Queue &queue = sample->destination;
    if (failurequeues::messagesIn(queue) == 0)
        co_return std::nullopt;
    LastPeek last = LastPeek::fromJson(history->samples.value("peek"_L1).toObject());
    const EpochMs age = now - copies->lastSentAt;
    const bool isDue = age > clockTolerance && now - last.at >= age / 4 && last.hasOldMessages.value_or(true);
    if (!isDue || (queue.inFlight == 0 && last.at == 0) || CountEstimate::hasPassed(*history))
        co_return last.hasOldMessages;
    last.at = now;
    if (const auto page = co_await m_peeker->pageOf(queue.id, {}, 1)) // without it, the counts decide
        last.hasOldMessages = beginsBefore(*page, clockOf(m_broker).fromLocal(copies->lastSentAt) + clockTolerance);
    history->samples["peek"_L1] = last.toJson();
    co_return last.hasOldMessages;
}

} // namespace dlo::ezgh
