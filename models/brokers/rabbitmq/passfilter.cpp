// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/rabbitmq/passfilter.h"

#include "base/core/job.h"
#include "brokers/blocks/letterentry.h"
#include "brokers/rabbitmq/passrules.h"

namespace dlo::rabbitmq {

namespace {

//! The fingerprint as 16 bytes that need no allocation.
QUuid compactFingerprint(const Delivery &delivery)
{
    return QUuid::fromRfc4122(QByteArray::fromHex(delivery.fingerprint));
}

} // namespace

PassFilter::PassFilter(std::shared_ptr<const LetterPredicate> predicate, QueueLookup lookUp)
    : m_predicate(std::move(predicate))
    , m_sources(std::move(lookUp))
{ }

PassFilter::Message PassFilter::admit(const SeenMessage &seen)
{
    constexpr qint64 maxTwinBytes = qint64(4) * 1024 * 1024;
    const QUuid fingerprint = compactFingerprint(*seen.delivery);
    Occurrence &latest = m_latest[fingerprint];
    if (latest.number == 1 && m_twinBytes < maxTwinBytes) {
        m_twinBytes += memoryOf(*seen.delivery);
        m_twinContents.insert(fingerprint, std::make_shared<const Delivery>(*seen.delivery));
    }
    if (const auto content = m_twinContents.value(fingerprint))
        m_renumbered.push_back({content, latest});
    latest = {++m_count, latest.number + 1, seen.renewed ? 0 : seen.delivery->deliveryCount};
    return {seen.delivery, latest};
}

LetterPage PassFilter::pageOf(const std::vector<Message> &messages) const
{
    std::vector<DeadLetter> letters;
    letters.reserve(messages.size());
    for (const Message &message : messages) {
        Delivery delivery = *message.delivery;
        delivery.deliveryCount = message.at.deliveryCount;
        const RowId id{delivery.fingerprint, message.at.number, m_latest.value(compactFingerprint(delivery)).number};
        letters.push_back(toLetter(std::move(delivery), id, m_context));
    }
    auto entries = LetterEntry::ofAll(std::move(letters));
    for (size_t index = 0; index < entries.size(); ++index)
        entries[index] = entries[index].withListPosition(messages[index].at.position);
    return {.total = m_count, .packed = std::make_shared<std::vector<LetterEntry>>(std::move(entries))};
}

QCoro::Task<> PassFilter::test(std::vector<Message> messages)
{
    LetterPage page;
    co_await onWorker([&] { page = pageOf(messages); });
    co_await m_sources.resolve(&page);
    const auto before = std::ssize(m_matches);
    co_await onWorker([&] {
        for (size_t index = 0; const Message &message : std::exchange(messages, {})) {
            const LetterEntry &entry = (*page.packed)[index++];
            if (m_matches.contains(message.at.position) || !(*m_predicate)(entry))
                continue;
            m_keptBytes += memoryOf(*message.delivery);
            // The copy does not keep the other deliveries of its step alive.
            m_matches[message.at.position] = {std::make_shared<const Delivery>(*message.delivery), message.at};
        }
    });
    m_rejected -= std::ssize(m_matches) - before;
}

QCoro::Task<> PassFilter::add(std::vector<SeenMessage> step, LetterContext context)
{
    m_context = std::move(context);
    const auto count = std::ssize(step);
    std::vector<Message> messages;
    co_await onWorker([&] {
        std::ranges::transform(std::exchange(step, {}), std::back_inserter(messages),
                               std::bind_front(&PassFilter::admit, this));
    });
    co_await test(std::move(messages));
    m_rejected += count;
}

QCoro::Task<LetterPage> PassFilter::nextPage()
{
    constexpr size_t maxMessages = 1000;
    constexpr qint64 maxBytes = qint64(16) * 1024 * 1024;
    std::vector<Message> batch;
    while (!m_renumbered.empty()) {
        for (qint64 bytes = 0; !m_renumbered.empty() && batch.size() < maxMessages && bytes < maxBytes;
             m_renumbered.pop_front())
            bytes += memoryOf(*batch.emplace_back(m_renumbered.front()).delivery);
        co_await test(std::exchange(batch, {}));
    }
    for (; !m_matches.empty() && batch.size() < maxMessages; m_matches.erase(m_matches.begin()))
        batch.push_back(m_matches.begin()->second);
    LetterPage page;
    co_await onWorker([&] { page = pageOf(std::exchange(batch, {})); });
    page.filteredOut = takeRejected();
    if (!m_matches.empty())
        page.next = LetterCursor();
    co_return page;
}

} // namespace dlo::rabbitmq
