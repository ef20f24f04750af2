// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "letters/letterloader.h"

#include "letters/lettertablemodel.h"
#include "letters/spillfile.h"
#include "brokers/queueroles.h"

#include <QCoroFuture>
#include <QDateTime>
#include <QStandardPaths>
#include <QtConcurrentRun>

#include <algorithm>
#include <utility>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

using namespace std::chrono_literals;
constexpr auto betweenShowings = 100ms;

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
    return m_spill ? m_spill->failure() : QString();
}

qint64 LetterLoader::spilled() const
{
    return m_spill ? m_spill->size() : 0;
}

void LetterLoader::setBroker(Broker *broker)
{
    ++m_generation;
    m_broker = broker;
    m_interrupted.reset();
    m_loaded = false;
    m_mayRead = false;
    m_mayMove = false;
    m_unreadable = 0;
    setState(State::Idle);
}

void LetterLoader::load(const LetterQuery &query)
{
    if (m_loaded && query == m_query) {
        refresh();
        return;
    }
    m_query = query;
    m_mayMove = query.whateverItDoes;
    m_mayBeLive = query.whateverItDoes;
    m_loaded = true;
    m_readAt = 0;
    if (m_model) {
        m_model->clear();
    }
    start(false);
}

void LetterLoader::refresh()
{
    start(m_model && m_model->total() > 0);
}

void LetterLoader::stop()
{
    if (m_state == State::Loading) {
        ++m_generation;
        show();
        setState(State::Stopped);
    }
}

bool LetterLoader::canResume() const
{
    return (m_state == State::Stopped || m_state == State::Failed) && m_interrupted.has_value() && m_broker;
}

void LetterLoader::resume()
{
    if (!canResume()) {
        return;
    }
    m_error = {};
    const auto generation = ++m_generation;
    const QPointer<LetterLoader> self = this;
    setState(State::Loading);
    if (self && generation == m_generation) {
        QCoro::connect(run(generation, false), this, [] { });
    }
}

void LetterLoader::start(bool refreshing)
{
    ++m_generation;
    m_interrupted.reset();
    m_pages = std::make_shared<LetterPages>(m_query);
    m_read = 0;
    m_total = std::nullopt;
    m_unreadable = 0;
    m_unseen = std::nullopt;
    m_error = {};
    m_waiting.clear();
    m_showTimer.stop(); // the first page at once
    m_holes.clear();
    m_packed = 0;
    m_keptBeyondLimit = false;
    // A file for each run: it goes with the last of the letters that are in it.
    m_spill = std::make_shared<SpillFile>(QStandardPaths::writableLocation(QStandardPaths::CacheLocation));
    if (!m_broker || !m_model) {
        setState(State::Idle);
        return;
    }
    const auto effect = m_broker->info().capabilities.reading;
    // The role of a queue that the broker did not list is looked up by run().
    if (mayBeLive() && m_broker->info().capabilities.can(Ability::ListQueues)
        && std::ranges::contains(m_queues, m_query.queue, &Queue::name)) {
        hold(Held::Live);
    } else if (effect != ReadEffect::None && !m_mayRead) {
        hold(effect == ReadEffect::Audited ? Held::Audited : Held::Received);
    } else {
        begin(refreshing);
    }
}

void LetterLoader::begin(bool refreshing)
{
    const auto generation = m_generation;
    const QPointer<LetterLoader> self = this;
    setState(State::Loading);
    if (self && generation == m_generation) {
        QCoro::connect(run(generation, refreshing), this, [] { });
    }
}

void LetterLoader::hold(Held why)
{
    m_held = why;
    setState(State::Held);
}

bool LetterLoader::mayBeLive() const
{
    return !m_mayBeLive && m_query.queue && isLiveQueue(m_broker->info().capabilities, m_queues, *m_query.queue);
}

//! True if the queue is a DLQ and this run goes on. Otherwise the state says why not.
QCoro::Task<bool> LetterLoader::confirmRole(quint64 generation)
{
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
    m_mayRead = m_mayRead || !forRole;
    m_mayBeLive = m_mayBeLive || forRole;
    m_mayMove = m_mayMove || m_held == Held::MovesLetters;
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
    const auto letters = std::exchange(m_waiting, {});
    if (m_model && !letters.empty()) {
        m_model->append(letters);
    }
}

//! Where the broker does not mark what it decrypted, only letters of queues that are known not to be encrypted.
bool LetterLoader::mayTouchADisk(const std::vector<DeadLetter> &letters) const
{
    if (m_broker && m_broker->info().capabilities.marksDecrypted) {
        return true;
    }
    return std::ranges::all_of(letters, [this](const DeadLetter &letter) {
        const auto queue = std::ranges::find(m_queues, letter.address.queue, &Queue::name);
        return queue != m_queues.end() && queue->encrypted == false;
    });
}

//! On a worker, but for a page that is small.
QCoro::Task<std::vector<LetterEntry>> LetterLoader::pack(std::vector<DeadLetter> letters)
{
    constexpr qsizetype small = qsizetype(64) * 1024;
    qsizetype bytes = 0;
    for (const auto &letter : letters) {
        bytes += letter.payload.size();
    }
    const bool isBeyond = m_packed > m_memoryLimit;
    const auto spill = isBeyond && mayTouchADisk(letters) ? m_spill : nullptr;
    m_keptBeyondLimit = m_keptBeyondLimit || (isBeyond && !spill);
    m_packed += spill ? 0 : bytes;
    if (bytes <= small && !spill) {
        co_return LetterEntry::ofAll(std::move(letters));
    }
    auto future = QtConcurrent::run(
        [letters = std::move(letters), spill] mutable { return LetterEntry::ofAll(std::move(letters), spill.get()); });
    co_return co_await qCoro(future).takeResult();
}

QCoro::Task<void> LetterLoader::run(quint64 generation, bool refreshing)
{
    const QPointer<LetterLoader> self = this;
    const QPointer<Broker> broker = m_broker;
    if (mayBeLive()) {
        const bool confirmed = co_await confirmRole(generation);
        if (!confirmed || !broker) {
            co_return;
        }
    }
    auto query = m_query;
    query.whateverItDoes = m_mayMove;
    const auto pages = m_pages;
    std::vector<LetterEntry> collected;
    auto asked = std::make_optional(broker->letters(query, m_interrupted.value_or(LetterCursor())));
    while (asked) {
        auto page = co_await *std::exchange(asked, std::nullopt);
        if (!self || generation != m_generation) {
            co_return;
        }
        if (!page && page.error().code == "reading-moves-letters"_L1) {
            hold(Held::MovesLetters);
            co_return;
        }
        if (!page || !m_model) {
            fail(page ? Error{.kind = ErrorKind::Cancelled} : page.error());
            co_return;
        }
        if (!pages->take(*page)) {
            fail({.kind = ErrorKind::Malformed, .code = u"endless-pages"_s});
            co_return;
        }
        const auto next = page->next;
        if (next && broker) { // while the broker works on it, what came is put away
            asked = broker->letters(query, *next);
        } else if (next) {
            setState(State::Stopped);
            co_return;
        }
        auto packed = co_await pack(std::move(page->letters));
        if (!self || generation != m_generation) {
            co_return;
        }
        std::ranges::move(packed, std::back_inserter(refreshing ? collected : m_waiting));
        m_interrupted = refreshing ? std::nullopt : next;
        m_read = pages->read();
        m_unreadable = pages->unreadable();
        m_holes.insert(m_holes.end(), page->holes.begin(), page->holes.end());
        m_total = page->total ? page->total : m_total;
        m_unseen = page->unseen;
        if (!asked) {
            show();
        } else if (!m_showTimer.isActive()) {
            m_showTimer.start();
            show();
            Q_EMIT changed();
        }
        if (!self || generation != m_generation) {
            co_return;
        }
    }
    if (refreshing && m_model) {
        co_await m_model->update(std::move(collected));
        if (!self || generation != m_generation) {
            co_return;
        }
    }
    m_interrupted.reset();
    m_pages.reset();
    m_readAt = QDateTime::currentMSecsSinceEpoch();
    setState(State::Complete);
}

QCoro::Task<void> LetterLoader::catchUp()
{
    if (m_state != State::Complete || !m_model) {
        co_return;
    }
    // A page may still have a letter that was taken out of the table meanwhile: then it is left to the next time.
    const auto isLate = [self = QPointer(this), generation = ++m_generation, rows = m_model->total()] {
        return !self || generation != self->m_generation || !self->m_broker || !self->m_model
            || self->m_model->total() != rows;
    };
    const auto isKnown = [this](const DeadLetter &letter) { return m_model->store().find(letter.key()) >= 0; };
    LetterPages pages(m_query);
    std::vector<LetterEntry> fresh; // shown together: a part of them would hide the rest from the next time
    for (std::optional cursor = LetterCursor(); cursor && !isLate();) {
        auto page = co_await m_broker->letters(m_query, *cursor);
        if (isLate()) {
            co_return;
        }
        if (!page || !pages.take(*page)) {
            co_return fail(page ? Error{.kind = ErrorKind::Malformed, .code = u"endless-pages"_s} : page.error());
        }
        cursor = !page->letters.empty() && isKnown(page->letters.back()) ? std::nullopt : page->next;
        std::erase_if(page->letters, isKnown);
        auto packed = co_await pack(std::move(page->letters));
        std::ranges::move(packed, std::back_inserter(fresh));
    }
    if (isLate() || (fresh.empty() && pages.unreadable() <= m_unreadable)) {
        co_return;
    }
    m_read += std::ssize(fresh);
    m_unreadable = std::max(m_unreadable, pages.unreadable());
    m_readAt = QDateTime::currentMSecsSinceEpoch();
    m_model->append(fresh);
    Q_EMIT changed();
}

void LetterLoader::fail(Error error)
{
    // Cancelled: the connection was closed. Nothing went wrong.
    const bool stopped = error.kind == ErrorKind::Cancelled;
    m_error = stopped ? Error{} : std::move(error);
    show();
    setState(stopped ? State::Stopped : State::Failed);
}

} // namespace dlo
