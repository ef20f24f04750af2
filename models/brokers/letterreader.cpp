// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/letterreader.h"
#include "base/core/job.h"
#include "brokers/blocks/letterentry.h"
#include "brokers/blocks/blockbuilder.h"

#include <QPointer>

namespace dlo {

namespace {

class CursorReader final : public LetterReader
{
public:
    CursorReader(const QObject *broker, PageFetcher fetch)
        : m_broker(broker)
        , m_fetch(std::move(fetch))
    { }

private:
    QCoro::Task<Result<LetterPage>> fetch() override
    {
        if (!m_broker)
            co_return fail({.kind = ErrorKind::Cancelled});
        auto page = co_await m_fetch(m_cursor);
        if (page && page->next)
            m_cursor = *page->next;
        co_return page;
    }

    QPointer<const QObject> m_broker;
    PageFetcher m_fetch;
    LetterCursor m_cursor;
};

} // namespace

void unpack(LetterPage &page)
{
    if (const auto packed = std::exchange(page.packed, nullptr)) {
        page.letters.reserve(packed->size());
        std::ranges::transform(*packed, std::back_inserter(page.letters), &LetterEntry::letter);
    }
}

QCoro::Task<Result<LetterPage>> LetterReader::next()
{
    auto page = co_await nextPacked();
    if (page && page->packed)
        co_await onWorker([&page] { unpack(*page); });
    co_return page;
}

QCoro::Task<Result<LetterPage>> LetterReader::nextPacked(std::shared_ptr<BlockBuilder> blocks)
{
    const auto self = shared_from_this();
    auto page = co_await fill(std::move(blocks));
    m_atEnd = page && !page->next;
    co_return page;
}

QCoro::Task<Result<LetterPage>> LetterReader::fill(std::shared_ptr<BlockBuilder> blocks)
{
    auto page = co_await fetch();
    if (page && blocks)
        page = co_await blocks->add(*std::move(page));
    co_return page;
}

std::shared_ptr<LetterReader> makeCursorReader(const QObject *broker, PageFetcher fetch)
{
    return std::make_shared<CursorReader>(broker, std::move(fetch));
}

} // namespace dlo
