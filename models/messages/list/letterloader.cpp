// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/list/letterloader.h"

#include "brokers/dlqscan.h"
#include "messages/list/lettertablemodel.h"
#include "brokers/blocks/spillfile.h"
#include "brokers/queueroles.h"
#include "base/core/errorcode.h"
#include "base/platform/user.h"

#include <QDateTime>

#include <algorithm>
#include <ranges>
#include <utility>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

using namespace std::chrono_literals;
//! Each showing repaints the window, which costs as much as reading some thousand letters.
constexpr auto betweenShowings = 250ms;
//! More letters than this at once would keep the table busy for longer than a frame.
constexpr size_t mostWaiting = 5'000;

} // namespace

LetterLoader::LetterLoader(LetterTableModel &model, QObject *parent)
    : QObject(parent)
    , m_model(&model)
{
    m_showTimer.setSingleShot(true);
    m_showTimer.setInterval(betweenShowings);
    connect(&m_showTimer, &QTimer::timeout, this, [this] {
        if (m_state != State::Loading) {
            return;
        }
        show();
        Q_EMIT changed();
    });
}

LetterLoader::~LetterLoader() = default;

QString LetterLoader::spillFailure() const
{
    return m_memory->spill ? m_memory->spill->failure() : QString();
}

qint64 LetterLoader::spilled() const
{
    return m_memory->spill ? m_memory->spill->size() : 0;
}

void LetterLoader::setBroker(Broker *broker)
{
    ++m_generation;
    m_broker = broker;
    m_pass.reset();
    m_cache.clear();
    m_loaded = false;
    m_mayRead = false;
    m_mayMove = false;
    m_unreadable = 0;
    setState(State::Idle);
}

void LetterLoader::load(const LetterQuery &query)
{
    if (m_loaded && query == m_query)
        return refresh();
    std::ignore = m_cache.take(query);
    changeQuery(query);
    start(false);
}

void LetterLoader::select(const LetterQuery &query)
{
    const auto cached = m_broker && m_model ? m_cache.take(query) : std::nullopt;
    if (!cached)
        return load(query);
    changeQuery(query);
    reset(false);
    const auto generation = m_generation;
    const QPointer<LetterLoader> self = this;
    m_isCached = m_isRequested = true;
    m_startedAt = cached->startedAt;
    m_memory->used = cached->bytes;
    setState(State::Loading);
    if (!self || generation != m_generation)
        return;
    m_read = qint64(cached->letters->size());
    m_readAt = cached->readAt;
    m_unreadable = cached->unreadable;
    m_unseen = cached->unseen;
    m_report.unseenReason = cached->unseenReason;
    m_model->append(std::vector<LetterEntry>(cached->letters->begin(), cached->letters->end()));
    if (self && generation == m_generation)
        setState(State::Complete);
}

void LetterLoader::changeQuery(const LetterQuery &query)
{
    if (m_loaded && m_model && m_state == State::Complete && spilled() == 0)
        m_cache.add({.query = m_query,
                     .letters = m_model->store().snapshot(),
                     .bytes = m_memory->used,
                     .startedAt = m_startedAt,
                     .readAt = m_readAt,
                     .unreadable = m_unreadable,
                     .unseen = m_unseen,
                     .unseenReason = m_report.unseenReason});
    m_query = query;
    m_mayMove = m_mayBeLive = query.whateverItDoes;
    m_isRequested = false;
    m_loaded = true;
    m_readAt = 0;
    if (m_model)
        m_model->clear();
}

void LetterLoader::setRange(const ReadRange &range)
{
    LetterQuery query = m_query;
    query.range = range;
    load(query);
}

void LetterLoader::refresh()
{
    start(m_model && m_model->total() > 0);
}

void LetterLoader::refreshAfterAction()
{
    start(m_model && m_model->total() > 0, true);
}

void LetterLoader::stop()
{
    if (m_state == State::Loading) {
        interrupt(State::Stopped);
    }
}

bool LetterLoader::canResume() const
{
    return (m_state == State::Stopped || m_state == State::Failed) && m_pass && m_broker;
}

void LetterLoader::resume()
{
    if (canResume()) {
        m_error = {};
        begin();
    }
}

void LetterLoader::reset(bool followsAction)
{
    ++m_generation;
    m_isCached = false;
    m_startedAt = QDateTime::currentMSecsSinceEpoch();
    m_followsAction = followsAction;
    m_pass.reset();
    m_read = 0;
    m_total = std::nullopt;
    m_unreadable = 0;
    m_unseen = std::nullopt;
    m_report = {};
    m_error = {};
    m_waiting.clear();
    m_showTimer.stop(); // the first page at once
    m_holes.clear();
    // A file for each run: it goes with the last of the letters that are in it.
    const auto spill = std::make_shared<SpillFile>(platform::cacheFolder());
    const auto maySpill = [self = QPointer(this), broker = m_broker](const DeadLetter &letter) {
        return self && broker && self->m_broker == broker && self->canSpill(letter);
    };
    m_memory = std::make_shared<BlockMemory>(m_memory->limit, spill, maySpill);
}

void LetterLoader::start(bool refreshing, bool followsAction)
{
    reset(followsAction);
    if (!m_broker || !m_model) {
        setState(State::Idle);
        return;
    }
    const auto effect = m_broker->info().capabilities.reading;
    const bool lacksQueue = !m_query.queue && m_broker->info().capabilities.hasExchanges; // read one at a time
    // The role of a queue that the broker did not list is looked up by run().
    if (mayBeLive() && m_broker->info().capabilities.can(Ability::ListQueues)
        && std::ranges::contains(m_queues, m_query.queue, &Queue::name)) {
        hold(Held::Live);
    } else if (effect != ReadEffect::None && (!m_mayRead || lacksQueue)) {
        hold(effect == ReadEffect::Audited ? Held::Audited : Held::Received);
    } else if (!m_isRequested && m_isDeferred && m_isDeferred(m_query)) {
        hold(Held::NotRequested);
    } else if (m_refusal) {
        interrupt(State::Failed, *m_refusal);
    } else {
        m_isRequested = true;
        auto query = m_query;
        query.whateverItDoes = m_mayMove;
        query.acceptsProvisional = !refreshing && !query.group && query.range.isDefault();
        m_pass = std::make_shared<Pass>(m_broker->read(query, ReadAhead::Allowed),
                                        std::make_shared<BlockBuilder>(m_query, m_memory), refreshing);
        begin();
    }
}

void LetterLoader::begin()
{
    const auto generation = m_generation;
    const QPointer<LetterLoader> self = this;
    setState(State::Loading);
    if (self && generation == m_generation && !m_pass->running) {
        QCoro::connect(run(), this, [] { });
    }
}

void LetterLoader::hold(Held why)
{
    m_pass.reset();
    m_held = why;
    setState(State::Held);
}

bool LetterLoader::mayBeLive() const
{
    return !m_mayBeLive && m_query.queue && isLiveQueue(m_broker->info().capabilities, m_queues, *m_query.queue);
}

//! True if the queue is a DLQ and this run goes on. Otherwise the state says why not.
QCoro::Task<bool> LetterLoader::confirmRole()
{
    const auto generation = m_generation;
    const QPointer<LetterLoader> self = this;
    const auto role = co_await m_broker->role(m_query.queue.value_or(QString()));
    if (!self || generation != m_generation) {
        co_return false;
    }
    if (!role) {
        fail(role.error());
    } else if (*role != QueueRole::DeadLetter) {
        hold(*role == QueueRole::Live ? Held::Live : Held::UnknownRole);
    }
    co_return role == QueueRole::DeadLetter;
}

void LetterLoader::readAllTheSame()
{
    if (m_state != State::Held) {
        return;
    }
    const bool forRole = m_held == Held::Live || m_held == Held::UnknownRole;
    m_isRequested = true;
    m_mayRead = m_mayRead || !forRole;
    m_mayBeLive = m_mayBeLive || forRole;
    m_mayMove = m_mayMove || m_held == Held::MovesLetters || m_held == Held::Risky;
    refresh();
}

std::optional<qint64> LetterLoader::total() const
{
    return m_total ? std::optional(std::max(m_read, *m_total - m_unreadable)) : std::nullopt;
}

void LetterLoader::setState(State state)
{
    m_state = state;
    Q_EMIT changed();
}

//! What came since the last time, into the table: to show each page by itself costs more than to read it.
void LetterLoader::show()
{
    if (m_model && !m_waiting.empty() && m_pass && !m_pass->refreshing) {
        m_model->append(std::exchange(m_waiting, {}));
    }
}

//! Where the broker does not mark what it decrypted, only letters of queues that are known not to be encrypted.
bool LetterLoader::canSpill(const DeadLetter &letter) const
{
    if (m_broker->info().capabilities.marksDecrypted)
        return true;
    const auto queue = std::ranges::find(m_queues, letter.address.queue, &Queue::name);
    return queue != m_queues.end() && queue->encrypted == false;
}

//! Reads into m_waiting while the state is Loading. True: the list has ended, and this pass is still the current one.
QCoro::Task<bool> LetterLoader::readPages()
{
    const auto isLate
        = [self = QPointer(this), generation = m_generation] { return !self || generation != self->m_generation; };
    const auto pass = m_pass;
    std::optional<QCoro::Task<Result<LetterPage>>> asked;
    const auto ask = [&] {
        if (!asked && m_state == State::Loading && !pass->reader->atEnd()) {
            asked = pass->reader->nextPacked(pass->blocks);
        }
        return asked.has_value();
    };
    pass->running = true;
    while (!isLate() && ask()) {
        auto page = co_await *std::exchange(asked, std::nullopt);
        if (isLate()) {
            co_return false;
        }
        if (!page || !m_model) {
            pass->running = false;
            pass->resumable = pass->resumable && (page || page.error().code != ErrorCode::EndlessPages);
            fail(page ? Error{.kind = ErrorKind::Cancelled} : page.error());
            co_return false;
        }
        if (page->isProvisional) {
            pass->refreshing = true; // the final list is collected, and replaces these rows
            pass->hasProvisionalRows = true;
            m_total = page->total;
            m_model->append(*page->packed);
            m_read = m_model->total();
            Q_EMIT changed();
            continue;
        }
        pass->resumable = !pass->refreshing;
        m_holes.insert(m_holes.end(), page->holes.begin(), page->holes.end());
        m_total = page->total ? page->total : m_total;
        m_unseen = page->unseen;
        m_report = page->report;
        if (m_state == State::Loading) {
            m_read = std::max(m_read, pass->blocks->pages().read());
            m_unreadable = pass->blocks->pages().unreadable();
        }
        ask(); // the broker works on the next page while this one is shown
        if (isLate())
            co_return false;
        // A refresh keeps the rows that are there, so it has to say where they stand now.
        const bool renumbers = pass->refreshing && m_broker && m_broker->info().capabilities.listsInQueueOrder;
        for (LetterEntry &entry : *page->packed) {
            m_waiting.push_back(renumbers ? entry.withListPosition(quint32(m_waiting.size() + 1)) : std::move(entry));
        }
        const bool isDue = !m_showTimer.isActive() || (!pass->refreshing && m_waiting.size() >= mostWaiting);
        if (m_state == State::Loading && asked && isDue) {
            m_showTimer.start();
            show();
            Q_EMIT changed();
        }
    }
    pass->running = false;
    co_return !isLate() && m_state == State::Loading;
}

//! They stay, with the selection, unless the final list begins with other rows.
void LetterLoader::replaceProvisionalRows()
{
    const EntryList &shown = m_model->store().entries();
    const auto kept = std::ssize(shown);
    if (std::ranges::equal(shown, m_waiting | std::views::take(kept), {}, &LetterEntry::rowId, &LetterEntry::rowId))
        m_waiting.erase(m_waiting.begin(), m_waiting.begin() + kept);
    else
        m_model->clear();
    m_model->append(std::exchange(m_waiting, {}));
}

QCoro::Task<void> LetterLoader::run()
{
    const auto generation = m_generation;
    const QPointer<LetterLoader> self = this;
    if (!m_pass->resumable && mayBeLive()) {
        if (!co_await confirmRole())
            co_return;
    }
    if (!co_await readPages()) {
        co_return;
    }
    m_read = m_pass->blocks->pages().read(); // the last page may have come while the pass was stopped
    m_unreadable = m_pass->blocks->pages().unreadable();
    if (m_pass->hasProvisionalRows && m_model) {
        replaceProvisionalRows();
    } else if (m_pass->refreshing && m_model) {
        co_await m_model->update(std::exchange(m_waiting, {}));
    } else {
        show();
    }
    if (!self || generation != m_generation || m_state != State::Loading) {
        co_return;
    }
    m_pass.reset();
    m_readAt = QDateTime::currentMSecsSinceEpoch();
    setState(State::Complete);
}

QCoro::Task<void> LetterLoader::catchUp(qint64 expected)
{
    if (m_state != State::Complete || !m_model || m_refusal) {
        co_return;
    }
    // A page may still have a letter that was taken out of the table meanwhile: then it is left to the next time.
    const auto isLate = [self = QPointer(this), generation = ++m_generation, rows = m_model->total()] {
        return !self || generation != self->m_generation || !self->m_broker || !self->m_model
            || self->m_model->total() != rows;
    };
    const auto isKnown = [this](const DeadLetter &letter) { return m_model->store().find(letter.key()) >= 0; };
    if (isLate()) {
        co_return;
    }
    LetterQuery query = m_query;
    query.expected = m_broker->info().capabilities.readsRanges ? 0 : expected; // a log would read it all
    DlqScan scan(m_broker, {.query = query});
    const auto blocks = std::make_shared<BlockBuilder>(m_query, m_memory);
    std::vector<LetterEntry> fresh; // shown together: a part of them would hide the rest from the next time
    while (auto letters = co_await scan.next()) {
        if (isLate()) {
            co_return;
        }
        const bool reachedKnown = !letters->empty() && isKnown(letters->back());
        std::erase_if(*letters, isKnown);
        LetterPage page{.letters = *std::move(letters)};
        const auto added = co_await blocks->add(std::move(page));
        if (isLate()) {
            co_return;
        }
        if (!added) {
            co_return fail(added.error());
        }
        std::ranges::move(*added->packed, std::back_inserter(fresh));
        if (reachedKnown) {
            break;
        }
    }
    if (isLate()) {
        co_return;
    }
    if (const auto &error = scan.outcome().error) {
        co_return fail(*error);
    }
    if (fresh.empty() && scan.outcome().unreadable <= m_unreadable) {
        co_return;
    }
    m_isCached = false;
    m_read += std::ssize(fresh);
    m_unreadable = std::max(m_unreadable, scan.outcome().unreadable);
    m_readAt = QDateTime::currentMSecsSinceEpoch();
    m_model->append(fresh);
    Q_EMIT changed();
}

void LetterLoader::interrupt(State state, Error error)
{
    m_error = std::move(error);
    show();
    if (!m_pass || !m_pass->resumable) {
        ++m_generation;
        m_pass.reset();
        m_waiting.clear();
    }
    setState(state);
}

void LetterLoader::fail(Error error)
{
    // Cancelled: the connection was closed. Nothing went wrong, nor does it matter after stop().
    if (error.kind == ErrorKind::Cancelled || m_state == State::Stopped) {
        interrupt(State::Stopped);
    } else if (error.code == ErrorCode::ReadingMovesLetters && !error.deliveriesLeft) {
        hold(Held::MovesLetters);
    } else if (isReadRisk(error)) {
        m_error = std::move(error);
        hold(Held::Risky);
    } else {
        interrupt(State::Failed, std::move(error));
    }
}

} // namespace dlo
