// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/letterreader.h"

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

QCoro::Task<Result<LetterPage>> LetterReader::next()
{
    const auto self = shared_from_this();
    auto page = co_await fetch();
    m_atEnd = page && !page->next;
    co_return page;
}

std::shared_ptr<LetterReader> makeCursorReader(const QObject *broker, PageFetcher fetch)
{
    return std::make_shared<CursorReader>(broker, std::move(fetch));
}

} // namespace dlo
