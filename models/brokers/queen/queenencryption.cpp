// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/queen/queenencryption.h"

#include "brokers/queen/queenerrors.h"
#include "brokers/queen/queenlists.h"
#include "core/offload.h"

#include <QPointer>

#include <algorithm>

namespace dlo::queen {

namespace {

constexpr std::chrono::seconds encryptionTimeout{15};

bool looksPlain(const DeadLetter &letter)
{
    return letter.protection == Protection::Plain && letter.payload.isPresent();
}

QHash<QString, bool> encryptionInList(const QByteArray &body)
{
    QHash<QString, bool> settings;
    const auto list = readQueues(body, Generation::Raft).value_or(QueueRows());
    for (const auto &queue : list.queues) {
        if (queue.encrypted)
            settings.insert(queue.name, *queue.encrypted);
    }
    return settings;
}

} // namespace

std::optional<bool> QueueEncryption::settingFor(const DeadLetter &letter) const
{
    const auto found = m_settings.constFind(letter.address.queue);
    if (found == m_settings.cend() || found->coversUntil < letter.failedAt.value_or(0))
        return std::nullopt;
    return found->encrypted;
}

QueueEncryption::Wanted QueueEncryption::missingFor(std::span<const DeadLetter> letters) const
{
    Wanted wanted;
    for (const auto &letter : letters) {
        if (!looksPlain(letter) || settingFor(letter).has_value())
            continue;
        auto &latest = wanted[letter.address.queue];
        latest = std::max(latest, letter.failedAt.value_or(0));
    }
    return wanted;
}

void QueueEncryption::record(const QString &queue, bool encrypted, EpochMs coversUntil)
{
    auto &setting = m_settings[queue];
    setting = {.encrypted = encrypted, .coversUntil = std::max(setting.coversUntil, coversUntil)};
}

void QueueEncryption::mark(DeadLetter &letter) const
{
    if (!looksPlain(letter))
        return;
    const auto encrypted = settingFor(letter);
    if (encrypted == false)
        return;
    letter.protection = Protection::DecryptedByBroker;
    letter.protectionAssumed = !encrypted.has_value();
}

// NOLINTNEXTLINE(performance-unnecessary-value-param): a coroutine outlives references
QCoro::Task<QHash<QString, bool>> fetchEncryption(QueenLink *link, QStringList queues)
{
    const QPointer<HttpClient> http(&link->http());
    QHash<QString, bool> settings;
    const auto listUrl = link->paths().route("/api/v1/resources/queues");
    auto list = accepted(co_await link->send({.url = listUrl, .timeout = encryptionTimeout}), Intent::Read);
    if (list)
        settings = co_await offload(std::move(list->body), &encryptionInList);
    for (const auto &queue : std::as_const(queues)) {
        if (!http || http->isClosed())
            break;
        const auto url = settings.contains(queue) ? std::nullopt : link->paths().queue(queue);
        if (!url)
            continue;
        auto response = accepted(co_await link->send({.url = *url, .timeout = encryptionTimeout}), Intent::Read);
        // The other queues would fail the same way, each after its own timeout.
        if (!response && response.error().kind != ErrorKind::NotFound)
            break;
        if (!response)
            continue;
        const auto encrypted = co_await offload(
            std::move(response->body), [queue](const QByteArray &body) { return readEncryption(body, queue); });
        if (encrypted)
            settings.insert(queue, *encrypted);
    }
    co_return settings;
}

} // namespace dlo::queen
