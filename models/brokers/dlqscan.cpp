// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/dlqscan.h"

#include "base/core/job.h"
#include "brokers/broker.h"
#include "brokers/pageselector.h"
#include "base/core/wakeup.h"

#include <QPointer>
#include <QThreadPool>

namespace dlo {

namespace {

Error scanCancelledError()
{
    return {.kind = ErrorKind::Cancelled, .code = QStringLiteral("not-connected")};
}

} // namespace

//! A pending page keeps it alive.
class DlqScan::Private
{
public:
    enum class Form : std::uint8_t
    {
        Letters,
        Entries,
    };

    Private(const Source &source, Request request)
        : selector(std::make_shared<PageSelector>(request.query, request.filter))
        , m_request(std::move(request))
    {
        m_request.query.prefilter = m_request.observer ? nullptr : selector->prefilter();
        m_request.query.acceptsProvisional = false;
        reader = source(m_request.query, m_request.ahead);
    }
    Q_DISABLE_COPY_MOVE(Private)
    ~Private()
    {
        constexpr qint64 slowToFree = 100'000;
        if (auto *pool = QThreadPool::globalInstance(); pool && outcome.read > slowToFree)
            pool->start([keys = std::move(selector)] { });
    }

    static QCoro::Task<std::optional<PageSelector::Selected>> next(std::shared_ptr<Private> self, Form form)
    {
        if (self->reader && self->m_request.isWanted && !self->m_request.isWanted())
            self->reader.reset();
        if (!self->reader) {
            self->finish(End::Cancelled, scanCancelledError());
            co_return std::nullopt;
        }
        self->pageEnded = {};
        readPage(self, form);
        co_await self->pageEnded;
        co_return std::exchange(self->m_selected, std::nullopt);
    }

    void finish(End end, std::optional<Error> error = std::nullopt)
    {
        if (outcome.end != End::NotReached)
            return;
        outcome.end = end;
        outcome.error = std::move(error);
        reader.reset();
    }

    QPointer<const Broker> broker;
    std::shared_ptr<PageSelector> selector;
    std::shared_ptr<LetterReader> reader; //!< null once the scan has ended
    Outcome outcome;
    Wakeup pageEnded;

private:
    //! Runs detached, so that cancel() need not wait for the broker or a worker.
    static QCoro::Task<> readPage(std::shared_ptr<Private> self, Form form)
    {
        const bool usesWorker = form == Form::Entries || self->m_request.filter;
        auto reading = usesWorker ? self->reader->nextPacked() : self->reader->next();
        auto page = co_await std::move(reading);
        if (!page) {
            self->finish(page.error().kind == ErrorKind::Cancelled ? End::Cancelled : End::Failed, page.error());
        } else if (self->reader) {
            self->resolveQueueName();
            PageSelector::Selected selected;
            const auto select = [&] {
                if (self->m_request.observer)
                    self->m_request.observer(page->packed ? *page->packed : LetterEntry::ofAll(page->letters));
                selected = self->selector->select(*page);
                if (form == Form::Entries)
                    selected.pack();
            };
            if (usesWorker)
                co_await onWorker(select);
            else
                select();
            if (self->reader)
                self->accept(*page, std::move(selected));
        }
        self->pageEnded.open();
    }

    //! The query may name the queue by ID or URL, which some clients can resolve only after their first request.
    void resolveQueueName()
    {
        if (const auto &queue = m_request.query.queue; queue && broker)
            selector->setQueue(broker->canonicalName(*queue).value_or(*queue));
    }

    void accept(const LetterPage &page, PageSelector::Selected selected)
    {
        outcome.read = selector->read();
        outcome.bytes += selected.bytes;
        outcome.untested = selector->untested();
        outcome.unreadable = selector->unreadable();
        outcome.unseen = std::max(outcome.unseen, page.unseen.value_or(0));
        outcome.total = page.total ? page.total : outcome.total;
        outcome.report = page.report;
        m_selected = std::move(selected);
        const Budget &budget = m_request.budget;
        if (!page.next)
            finish(End::LastPage);
        else if (selector->isEndless() && budget.deadline.isForever())
            finish(End::EndlessPages, Error{.kind = ErrorKind::Malformed, .code = ErrorCode::EndlessPages});
        else if (outcome.read + outcome.unreadable >= budget.messages || outcome.bytes >= budget.bytes)
            finish(End::SizeLimit);
        else if (budget.deadline.hasExpired() || selector->isEndless()) // endless pages would only use up the time
            finish(End::TimeLimit,
                   Error{.kind = ErrorKind::Timeout, .code = ErrorCode::ListTooLong, .component = Component::Program});
    }

    Request m_request;
    std::optional<PageSelector::Selected> m_selected;
};

DlqScan::DlqScan(Broker *broker, Request request)
    : DlqScan([broker](LetterQuery query,
                       ReadAhead ahead) { return broker ? broker->read(std::move(query), ahead) : nullptr; },
              std::move(request))
{
    m_private->broker = broker;
}

DlqScan::DlqScan(const Source &source, Request request)
    : m_private(std::make_shared<Private>(source, std::move(request)))
{ }

DlqScan::~DlqScan()
{
    m_private->finish(End::Cancelled, scanCancelledError());
}

QCoro::Task<std::optional<std::vector<DeadLetter>>> DlqScan::next()
{
    auto selected = co_await Private::next(m_private, Private::Form::Letters);
    if (!selected)
        co_return std::nullopt;
    co_return std::move(selected->letters);
}

QCoro::Task<std::optional<std::vector<LetterEntry>>> DlqScan::nextEntries()
{
    auto selected = co_await Private::next(m_private, Private::Form::Entries);
    if (!selected)
        co_return std::nullopt;
    co_return std::move(selected->entries);
}

QCoro::Task<DlqScan::Outcome> DlqScan::forEach(std::function<void(const DeadLetter &)> visit)
{
    while (const auto letters = co_await next())
        std::ranges::for_each(*letters, std::ref(visit));
    co_return outcome();
}

void DlqScan::cancel()
{
    const auto state = m_private; // the resumed caller may destroy the scan
    state->finish(End::Cancelled, scanCancelledError());
    state->pageEnded.open();
}

const DlqScan::Outcome &DlqScan::outcome() const
{
    return m_private->outcome;
}

bool DlqScan::hasReturned(const LetterKey &key) const
{
    return m_private->selector->hasSelected(key);
}

} // namespace dlo
