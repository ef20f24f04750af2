// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/rabbitmq/rescuer.h"

#include "base/core/job.h"
#include "brokers/deliverystore.h"

namespace dlo::rabbitmq {

Rescuer::Rescuer(std::shared_ptr<PassContext> context, LetterContext letters)
    : m_context(std::move(context))
    , m_log(m_context->services().rescues())
    , m_store(m_context->services().deliveryStore())
    , m_letters(std::move(letters))
{ }

bool Rescuer::isLast(const Rescue &rescue) const
{
    return dangerOf(*rescue.delivery, m_letters.deliveryLimit) == Danger::Last;
}

void Rescuer::noteError(const Error &error)
{
    if (!m_report.error)
        m_report.error = error;
}

QCoro::Task<> Rescuer::save(Rescues rescues)
{
    if (!m_log || rescues.empty())
        co_return;
    auto letters = co_await onWorker([rescues, context = m_letters] {
        QHash<QByteArray, int> counts;
        for (const auto &rescue : rescues)
            ++counts[rescue->delivery->fingerprint];
        QHash<QByteArray, int> numbers;
        std::vector<DeadLetter> made;
        for (const auto &rescue : rescues) {
            const QByteArray &print = rescue->delivery->fingerprint;
            made.push_back(toLetter(*rescue->delivery, {print, ++numbers[print], counts[print]}, context));
        }
        return made;
    });
    std::vector<QCoro::Task<Result<qint64>>> saves; // started together, they share one commit
    saves.reserve(letters.size());
    for (DeadLetter &letter : letters)
        saves.push_back(m_log->save(std::move(letter)));
    for (size_t i = 0; i < saves.size(); ++i) {
        const auto id = co_await std::move(saves[i]);
        rescues[i]->wasSaved = id.has_value();
        if (id)
            rescues[i]->savedAs = *id;
        else
            noteError(id.error());
    }
}

QCoro::Task<> Rescuer::renew(Rescues rescues, std::shared_ptr<Holder> holder)
{
    std::vector<QCoro::Task<>> renewals;
    for (const auto &rescue : rescues) {
        // Without a journal entry a crash could double it unreported, which is better only than a certain loss.
        if (rescue->savedAs || isLast(*rescue))
            renewals.push_back(renewOne(rescue, holder));
    }
    for (auto &renewal : renewals)
        co_await std::move(renewal);
}

QCoro::Task<> Rescuer::renewOne(std::shared_ptr<Rescue> rescue, std::shared_ptr<Holder> holder)
{
    // Once the broker has the original back, a copy would double it.
    if (const auto lost = holder->isLost()) {
        noteError(*lost);
        co_return;
    }
    const auto published = co_await m_context->services().publishCopy(m_letters.queue, rescue->delivery->message);
    if (!published) {
        noteError(published.error());
        if (published.error().mayHaveHappened)
            co_await finish(rescue, RescueLog::Outcome::Unknown);
        co_return;
    }
    rescue->copied = true;
    const auto acknowledged = co_await holder->acknowledge(rescue->delivery->tag);
    rescue->removed = acknowledged.has_value();
    if (acknowledged)
        ++m_report.renewed;
    else
        noteError(acknowledged.error());
    const auto outcome = acknowledged ? RescueLog::Outcome::Renewed : RescueLog::Outcome::Doubled;
    co_await finish(rescue, outcome);
}

QCoro::Task<> Rescuer::finish(std::shared_ptr<Rescue> rescue, RescueLog::Outcome outcome)
{
    const auto id = std::exchange(rescue->savedAs, std::nullopt);
    if (!id)
        co_return;
    m_report.saved += outcome == RescueLog::Outcome::Renewed ? 0 : 1;
    co_await m_log->finish(*id, outcome);
}

QCoro::Task<> Rescuer::conclude(Rescues rescues)
{
    std::vector<QCoro::Task<>> entries;
    Loss unsaved{.kind = Loss::Kind::Dropped, .queue = m_letters.queue};
    for (const auto &rescue : rescues) {
        const bool mayBeDropped = isLast(*rescue) && !rescue->copied && !rescue->removed;
        m_report.dropped += mayBeDropped ? 1 : 0;
        unsaved.count += mayBeDropped && !rescue->wasSaved ? 1 : 0;
        entries.push_back(finish(rescue, mayBeDropped ? RescueLog::Outcome::NotRenewed : RescueLog::Outcome::Renewed));
    }
    if (m_store)
        entries.push_back(m_store->lossLog().add(unsaved));
    for (auto &entry : entries)
        co_await std::move(entry);
}

} // namespace dlo::rabbitmq
