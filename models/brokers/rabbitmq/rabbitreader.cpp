// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/rabbitmq/rabbitreader.h"

#include "base/core/job.h"
#include "brokers/rabbitmq/passerrors.h"
#include "brokers/rabbitmq/passfilter.h"
#include "brokers/rabbitmq/streamreader.h"
#include "brokers/blocks/letterentry.h"

#include <QSet>

namespace dlo::rabbitmq {

namespace {

DeadLetter letterOf(const SeenMessage &message, const RowId &id, const LetterContext &context)
{
    Delivery delivery = *message.delivery;
    if (message.renewed)
        delivery.deliveryCount = 0;
    return toLetter(std::move(delivery), id, context);
}

//! Turns a snapshot into letters, a page at a time. One worker at a time.
class SnapshotPages
{
public:
    //! With \a only, the messages are the start of the queue. How many are identical is known only for that one.
    SnapshotPages(std::vector<SeenMessage> messages, LetterContext context, std::optional<RowId> only)
        : m_messages(std::move(messages))
        , m_context(std::move(context))
        , m_only(std::move(only))
    { }

    LetterPage next()
    {
        constexpr size_t pageSize = 1000;
        if (m_next == 0) {
            m_ids.reserve(std::ssize(m_messages));
            for (const SeenMessage &message : m_messages) {
                ++m_ids[message.fingerprint].count;
                m_total += message.delivery ? 1 : 0;
            }
        }
        LetterPage page{.total = m_only ? 1 : m_total};
        for (; m_next < m_messages.size() && page.letters.size() < pageSize; ++m_next) {
            const SeenMessage message = std::move(m_messages[m_next]);
            Numbering &id = m_ids[message.fingerprint];
            ++id.number;
            if (!message.delivery
                || (m_only && (message.fingerprint != m_only->fingerprint || id.number != m_only->number)))
                continue;
            page.letters.push_back(
                letterOf(message, m_only.value_or(RowId{message.fingerprint, id.number, id.count}), m_context));
        }
        page.packed = std::make_shared<std::vector<LetterEntry>>(LetterEntry::ofAll(std::exchange(page.letters, {})));
        if (m_next < m_messages.size())
            page.next = LetterCursor{.offset = qint64(m_next)};
        else
            m_ids.clear(); // here, and not on the GUI thread
        return page;
    }

private:
    struct Numbering
    {
        int number = 0;
        int count = 0;
    };
    std::vector<SeenMessage> m_messages;
    LetterContext m_context;
    std::optional<RowId> m_only;
    QHash<QByteArray, Numbering> m_ids;
    size_t m_next = 0;
    qint64 m_total = 0;
};

//! Shows the messages of an unfinished pass. Each gets the ID of a unique message, so identical ones are left out.
class ProvisionalPages
{
public:
    static constexpr size_t mostMessages = 20'000; //!< each is decoded and stored a second time for the final list

    LetterPage next(const Snapshot &snapshot, const LetterContext &context)
    {
        LetterPage page{
            .next = LetterCursor(), .total = std::ssize(snapshot.messages) + snapshot.unseen, .isProvisional = true};
        for (; m_next < std::min(snapshot.messages.size(), mostMessages); ++m_next) {
            const SeenMessage &message = snapshot.messages[m_next];
            if (!message.delivery || m_shown.contains(message.fingerprint))
                continue;
            m_shown.insert(message.fingerprint);
            page.letters.push_back(letterOf(message, {message.fingerprint, 1, 1}, context));
        }
        page.packed = std::make_shared<std::vector<LetterEntry>>(LetterEntry::ofAll(std::exchange(page.letters, {})));
        return page;
    }

private:
    QSet<QByteArray> m_shown;
    size_t m_next = 0;
};

//! Runs by itself, so that the first pages can be made while the messages are given back.
struct PendingRead
{
    std::optional<Snapshot> progress = std::nullopt;
    std::optional<Result<Snapshot>> taken = std::nullopt;
    Snapshot end = {};
    Wakeup hasNews = {}; //!< \c progress, \c taken or a filtered step
    Wakeup hasEnded = {};
    std::optional<PassFilter> filter = std::nullopt;
    qint64 filtered = 0;
    qint64 expected = 0; //!< messages in the queue, as of the last filtered step
    LetterContext context = {};
    Wakeup hasContext = {};

    QCoro::Task<qint64> filterStep(Snapshot step)
    {
        co_await hasContext;
        context.deliveryLimit = step.deliveryLimit;
        filtered += std::ssize(step.messages);
        expected = filtered + step.unseen;
        co_await filter->add(std::move(step.messages), context);
        hasNews.open();
        co_return filter->keptBytes();
    }

    static QCoro::Task<> run(std::shared_ptr<PendingRead> self, std::shared_ptr<QueueAccess> access, PassRead request,
                             bool reportsProgress)
    {
        request.onTaken = [&self](Snapshot snapshot) {
            self->taken = std::move(snapshot);
            self->hasNews.open();
        };
        if (self->filter) {
            request.consume = std::bind_front(&PendingRead::filterStep, self.get());
        } else if (reportsProgress) {
            request.onProgress = [&self](Snapshot snapshot) {
                const bool wantsMore = snapshot.messages.size() < ProvisionalPages::mostMessages;
                self->progress = std::move(snapshot);
                self->hasNews.open();
                return wantsMore;
            };
        }
        auto snapshot = co_await access->read(std::move(request));
        if (snapshot)
            self->end = {.unseen = snapshot->unseen, .report = snapshot->report};
        if (!self->taken)
            self->taken = std::move(snapshot);
        self->hasNews.open();
        self->hasEnded.open();
    }
};

class RabbitReader final : public LetterReader
{
public:
    RabbitReader(std::shared_ptr<QueueAccesses> queues, LetterQuery query, QueueLookup lookUp)
        : m_queues(std::move(queues))
        , m_context(m_queues->context())
        , m_query(std::move(query))
        , m_lookUp(std::move(lookUp))
    { }
    ~RabbitReader() override
    {
        if (m_query.prefilter)
            m_stop.request_stop();
    }

private:
    QCoro::Task<Result<LetterPage>> fetch() override { return PassContext::untilClosed(m_context, nextPage()); }

    QCoro::Task<Result<LetterPage>> nextPage()
    {
        const auto self = shared_from_this();
        if (m_context->isClosed())
            co_return fail(closedError());
        if (!m_query.queue)
            co_return fail({.kind = ErrorKind::Rejected, .code = passerror::needsQueue});
        const QString queue = *m_query.queue;
        if (!m_stream && !m_read) {
            if (const auto started = co_await start(queue); !started)
                co_return fail(started.error());
        }
        if (m_stream)
            co_return co_await m_stream->next();

        if (!m_pages) {
            co_await m_read->hasNews;
            m_read->hasNews = {};
            if (!m_read->taken && m_read->filter)
                co_return progressPage();
            if (!m_read->taken)
                co_return co_await provisionalPage(*std::exchange(m_read->progress, std::nullopt));
            if (const auto taken = takeSnapshot(); !taken)
                co_return fail(taken.error());
        }
        LetterPage page;
        if (m_read->filter && !m_read->filter->isEmpty())
            page = co_await m_read->filter->nextPage();
        else
            co_await onWorker([&] { page = m_pages->next(); });
        noteListed(page, m_settlements);
        if (!page.next) {
            co_await m_read->hasEnded;
            page.unseen = m_read->end.unseen;
            page.report = m_read->end.report;
        }
        co_return page;
    }

    QCoro::Task<Result<void>> start(QString queue)
    {
        PassServices &services = m_context->services();
        const auto facts = co_await services.facts(queue);
        if (!facts)
            co_return fail(facts.error());
        if (facts->type == QueueType::Stream) {
            if (services.amqpError())
                co_return fail({.kind = ErrorKind::Rejected, .code = passerror::streamNeedsAmqp});
            m_stream = makeStreamReader(m_context, queue);
            co_return {};
        }
        const auto access = m_queues->of(queue);
        if (m_query.whateverItDoes)
            access->acceptRisks();
        auto describing = services.letterContext(queue, std::nullopt);
        m_read = std::make_shared<PendingRead>();
        if (m_query.prefilter && m_query.onlyRow.isEmpty() && !m_query.group && !m_query.range.since
            && !m_query.range.until)
            m_read->filter.emplace(m_query.prefilter, m_lookUp);
        PendingRead::run(m_read, access,
                         {.facts = *facts, .until = RowId::parse(m_query.onlyRow), .stop = m_stop.get_token()},
                         m_query.acceptsProvisional);
        m_read->context = co_await std::move(describing);
        m_read->context.messageTtl = facts->messageTtl;
        m_read->hasContext.open();
        co_return {};
    }

    //! Matches have their row IDs only at the end of the pass, so this page has just the counts.
    LetterPage progressPage()
    {
        return {.next = LetterCursor(),
                .total = m_read->expected,
                .isProvisional = true,
                .filteredOut = m_read->filter->takeRejected()};
    }

    QCoro::Task<LetterPage> provisionalPage(Snapshot snapshot)
    {
        m_read->context.deliveryLimit = snapshot.deliveryLimit;
        LetterPage page
            = co_await onWorker([this, &snapshot] { return m_provisional.next(snapshot, m_read->context); });
        noteListed(page, snapshot.settlements);
        co_return page;
    }

    Result<void> takeSnapshot()
    {
        Result<Snapshot> &snapshot = *m_read->taken;
        if (!snapshot) {
            const Error error = snapshot.error();
            m_read.reset(); // a retry starts again
            m_provisional = {};
            return fail(error);
        }
        m_read->progress.reset();
        m_read->context.deliveryLimit = snapshot->deliveryLimit;
        m_settlements = snapshot->settlements;
        m_pages = std::make_shared<SnapshotPages>(std::exchange(snapshot->messages, {}), m_read->context,
                                                  snapshot->isPartial ? RowId::parse(m_query.onlyRow) : std::nullopt);
        return {};
    }

    void noteListed(const LetterPage &page, quint64 settlements)
    {
        const auto access = m_queues->of(m_query.queue.value_or(QString()));
        for (const LetterEntry &letter : *page.packed)
            access->noteListed(letter.rowId(), settlements);
    }

    std::shared_ptr<QueueAccesses> m_queues;
    std::shared_ptr<PassContext> m_context;
    LetterQuery m_query;
    QueueLookup m_lookUp;
    std::stop_source m_stop;
    std::shared_ptr<LetterReader> m_stream;
    ProvisionalPages m_provisional;
    std::shared_ptr<SnapshotPages> m_pages;
    std::shared_ptr<PendingRead> m_read;
    quint64 m_settlements = 0;
};

} // namespace

std::shared_ptr<LetterReader> makeRabbitReader(std::shared_ptr<QueueAccesses> queues, LetterQuery query,
                                               QueueLookup lookUp)
{
    auto reader = std::make_shared<RabbitReader>(std::move(queues), std::move(query), lookUp);
    return withLiveSources(std::move(reader), std::move(lookUp));
}

} // namespace dlo::rabbitmq
