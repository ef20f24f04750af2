// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/markhandled.h"

#include <QPointer>

#include <algorithm>
#include <optional>
#include <utility>

namespace dlo {

namespace {

class UnhandledReader final : public LetterReader
{
public:
    UnhandledReader(std::shared_ptr<LetterReader> reader, std::shared_ptr<HandledMarks> marks)
        : m_reader(std::move(reader))
        , m_marks(std::move(marks))
    { }

private:
    QCoro::Task<Result<LetterPage>> fetch() override
    {
        if (!m_unfiltered)
            m_unfiltered = co_await m_reader->next();
        auto page = *std::exchange(m_unfiltered, std::nullopt);
        if (!page)
            co_return page;
        auto keys = page->unreadable;
        for (const DeadLetter &letter : page->letters)
            keys.push_back(letter.key());
        const auto marked = co_await m_marks->markedAmong(std::move(keys));
        if (!marked) {
            m_unfiltered = std::move(page);
            co_return fail(marked.error());
        }
        std::erase_if(page->letters, [&](const DeadLetter &letter) { return marked->contains(letter.key()); });
        std::erase_if(page->unreadable, [&](const LetterKey &key) { return marked->contains(key); });
        page->total.reset();
        co_return page;
    }

    std::shared_ptr<LetterReader> m_reader;
    std::shared_ptr<HandledMarks> m_marks;
    std::optional<Result<LetterPage>> m_unfiltered; //!< kept for the retry, because m_reader has moved on
};

class MarkingLease final : public Lease
{
public:
    MarkingLease(const QObject *broker, std::function<bool()> isClosed, std::shared_ptr<HandledMarks> marks)
        : m_broker(broker)
        , m_isClosed(std::move(isClosed))
        , m_marks(std::move(marks))
    { }

    QCoro::Task<Result<Reservation>> reserve(DeadLetter letter) override
    {
        const auto self = shared_from_this();
        if (!m_broker || m_isClosed())
            co_return fail(closedError());
        const auto marked = co_await m_marks->markedAmong(std::vector(1, letter.key()));
        co_return marked.transform(
            [](const auto &keys) { return keys.isEmpty() ? Reservation::Held : Reservation::Gone; });
    }

    void release([[maybe_unused]] const DeadLetter &letter) override { }

    QCoro::Task<Result<RemoveReceipt>> settle(DeadLetter letter) override
    {
        const auto self = shared_from_this();
        if (!m_broker || m_isClosed())
            co_return fail(closedError());
        const auto isNew = co_await m_marks->mark(letter.key());
        if (!isNew)
            co_return fail(isNew.error());
        co_return RemoveReceipt{.status = *isNew ? RemoveStatus::Removed : RemoveStatus::Gone};
    }

private:
    QPointer<const QObject> m_broker;
    std::function<bool()> m_isClosed;
    std::shared_ptr<HandledMarks> m_marks;
};

} // namespace

std::shared_ptr<LetterReader> withoutHandled(std::shared_ptr<LetterReader> reader, std::shared_ptr<HandledMarks> marks)
{
    return std::make_shared<UnhandledReader>(std::move(reader), std::move(marks));
}

std::shared_ptr<Lease> makeMarkingLease(const QObject *broker, std::function<bool()> isClosed,
                                        std::shared_ptr<HandledMarks> marks)
{
    return std::make_shared<MarkingLease>(broker, std::move(isClosed), std::move(marks));
}

QCoro::Task<Result<std::vector<DepthReading>>> depthWithoutHandled(std::vector<DepthReading> readings,
                                                                   std::shared_ptr<HandledMarks> marks)
{
    for (DepthReading &reading : readings) {
        const auto handled = co_await marks->count(reading.queue);
        if (!handled)
            co_return fail(handled.error());
        if (*handled == 0)
            continue;
        reading.oldest.reset(); // it may be a handled one
        if (reading.depth && reading.group.isEmpty())
            reading.depth = std::max<qint64>(0, *reading.depth - *handled);
        else
            reading.depth.reset();
    }
    co_return readings;
}

} // namespace dlo
