// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/queen/queenencryption.h"

#include "brokers/queen/queenlists.h"

#include <algorithm>

namespace dlo::queen {

namespace {

constexpr std::chrono::seconds encryptionTimeout{15};

bool looksPlain(const DeadLetter &letter)
{
    return letter.protection == Protection::Plain && letter.payload.isPresent();
}

//! Reads "encryptionEnabled" of \a queues; those for which that fails are left out. \a link may be destroyed meanwhile.
QCoro::Task<QHash<QString, bool>> fetchEncryption(QPointer<QueenLink> link, QStringList queues)
{
    QHash<QString, bool> settings;
    const auto listUrl = link->paths().route("/api/v1/resources/queues");
    auto list = co_await link->get(std::nullopt, {.url = listUrl, .timeout = encryptionTimeout}, &readQueues,
                                   [](const QueueRows &) { return true; });
    for (const auto &queue : std::move(list).value_or(QueueRows()).queues) {
        if (queue.encrypted)
            settings.insert(queue.name, *queue.encrypted);
        else if (!queue.readsFrom.isEmpty()) // its own option says nothing
            queues.removeAll(queue.name);
    }
    for (const auto &queue : std::as_const(queues)) {
        if (!QueenLink::isOpen(link))
            break;
        const auto url = settings.contains(queue) ? std::nullopt : link->paths().queue(queue);
        if (!url)
            continue;
        const auto encrypted = co_await link->get(std::nullopt, {.url = *url, .timeout = encryptionTimeout},
                                                  [queue](const QByteArray &body, Generation) {
                                                      return Result<std::optional<bool>>(readEncryption(body, queue));
                                                  });
        // The other queues would fail the same way, each after its own timeout.
        if (!encrypted && encrypted.error().kind != ErrorKind::NotFound)
            break;
        if (const auto setting = encrypted.value_or(std::nullopt))
            settings.insert(queue, *setting);
    }
    co_return settings;
}

} // namespace

std::optional<bool> QueueEncryption::settingFor(const DeadLetter &letter) const
{
    const auto found = m_settings.constFind(letter.address.queue);
    if (found == m_settings.cend() || found->coversUntil < letter.failedAt.value_or(0))
        return std::nullopt;
    return found->encrypted;
}

void QueueEncryption::record(const QString &queue, bool encrypted, EpochMs coversUntil)
{
    auto &setting = m_settings[queue];
    setting = {.encrypted = encrypted, .coversUntil = std::max(setting.coversUntil, coversUntil)};
}

QCoro::Task<Result<void>> QueueEncryption::mark(std::span<DeadLetter> letters)
{
    const QPointer<QueenLink> link(m_link);
    if (link->generation() != Generation::Raft)
        co_return Result<void>();
    QHash<QString, EpochMs> missing; // the latest failure time in each queue whose setting has to be read
    for (const auto &letter : letters) {
        if (!looksPlain(letter) || settingFor(letter).has_value())
            continue;
        auto &latest = missing[letter.address.queue];
        latest = std::max(latest, letter.failedAt.value_or(0));
    }
    if (!missing.isEmpty()) {
        const auto settings = co_await fetchEncryption(link, missing.keys());
        if (!QueenLink::isOpen(link))
            co_return fail(closedError());
        for (const auto &[queue, encrypted] : settings.asKeyValueRange())
            record(queue, encrypted, missing.value(queue));
    }
    for (auto &letter : letters) {
        const auto encrypted = settingFor(letter);
        if (!looksPlain(letter) || encrypted == false)
            continue;
        letter.protection = Protection::DecryptedByBroker;
        letter.protectionAssumed = !encrypted.has_value();
    }
    co_return Result<void>();
}

} // namespace dlo::queen
