// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/preflight/presencecheck.h"

#include "brokers/dlqscan.h"
#include "base/core/wakeup.h"
#include "redrive/preflight/recentredrives.h"
#include "messages/list/manyletters.h"
#include "brokers/messageidentity.h"
#include "base/core/errorcode.h"
#include "brokers/letterpages.h"

#include <QDateTime>
#include <QDeadlineTimer>
#include <QSet>

#include <array>
#include <optional>
#include <utility>
#include <vector>
#include <QHash>
#include <QList>

namespace dlo {

struct PresenceCheck::Pass
{
    Pass(Broker *client, DlqScan::Request request)
        : broker(client)
        , scan(client, std::move(request))
    { }
    Q_DISABLE_COPY_MOVE(Pass)
    ~Pass()
    {
        auto *pool = QThreadPool::globalInstance();
        if (pool && std::size_t(outcome().read) > fewLetters) // freeing them takes its time
            pool->start([rows = std::move(kept), lanes = std::move(order)] { });
    }

    [[nodiscard]] const DlqScan::Outcome &outcome() const { return scan.outcome(); }
    [[nodiscard]] bool hasEnded() const { return outcome().end != DlqScan::End::NotReached; }

    [[nodiscard]] std::size_t partOf(const LetterKey &address) const
    {
        return qHash(address.transactionId) % kept.size();
    }

    [[nodiscard]] bool isCompleteFor(const LetterKey &letter) const
    {
        const QStringList &unreadableIds = outcome().report.unreadableIds;
        return !outcome().hasGaps() || (!unreadableIds.isEmpty() && !unreadableIds.contains(letter.transactionId));
    }

    //! Why a letter that was not met may be there all the same.
    [[nodiscard]] std::optional<Error> gap(const LetterKey &letter) const
    {
        if (isCompleteFor(letter))
            return std::nullopt;
        return outcome().unseen > 0 ? Error{.kind = ErrorKind::Unavailable, .code = ErrorCode::NotSeen}
                                    : Error{.kind = ErrorKind::Malformed, .code = ErrorCode::WrongMember};
    }

    void keep(const DeadLetter &row, const LetterKey &key)
    {
        constexpr size_t mostNewLetters = 2000;
        if (broker && broker->info().capabilities.reading != ReadEffect::None && newLetters.size() < mostNewLetters
            && (!row.enqueuedAt || broker->clock().toLocal(*row.enqueuedAt) >= begun - RecentRedrives::periodMs)
            && !selection->contains(key))
            newLetters.push_back(row);
        if (broker && broker->info().capabilities.reading != ReadEffect::None && orderKeyOf(row))
            ordered.push_back(LetterEntry::of(row).withListPosition(quint32(ordered.size() + 1)));
        if (const auto planned = selection->rowOf(key); planned || selection->contains(key))
            order->addSent(row, planned);
        else if (!selection->hasMessageElsewhere(row))
            order->addLeft(row);
        if (!row.unknownFields.isEmpty() && selection->contains(key)) {
            withUnknownFields.insert(key);
            unknownFields.append(row.unknownFields);
            unknownFields.removeDuplicates();
        }
        if (!selection->needs(row))
            return;
        DeadLetter copy = row;
        if (row.payload.isPresent()) // a slice would keep its whole page in memory
            copy.payload = Slice::of(row.payload.view().toByteArray());
        const LetterKey address = addressOf(key).value_or(key);
        kept[partOf(address)][address].prepend(std::move(copy));
    }

    [[nodiscard]] LetterLookup lookup(const LetterKey &letter) const
    {
        LetterLookup found{.isListed = scan.hasReturned(letter), .isComplete = isCompleteFor(letter)};
        if (withUnknownFields.contains(letter))
            found.unknownFields = unknownFields;
        const LetterKey address = addressOf(letter).value_or(letter);
        const auto rows = kept[partOf(address)].value(address);
        for (const DeadLetter &row : rows) {
            if (row.key() == letter)
                found.current = row;
            else
                found.others.push_back({row, selection->contains(row.key())});
        }
        return found;
    }

    std::shared_ptr<const Selection> selection = nullptr; //!< of a pass through a whole queue
    std::array<QHash<LetterKey, QList<DeadLetter>>, 64> kept = {}; //!< by address, in parts like a KeySet
    KeySet withUnknownFields;
    QStringList unknownFields = {};
    Clock clock = {};
    EpochMs ended = 0;
    QPointer<Broker> broker = nullptr;
    DlqScan scan;
    EpochMs begun = 0;
    std::vector<DeadLetter> newLetters = {};
    std::vector<LetterEntry> ordered = {};
    std::shared_ptr<OvertakeCheck> order = std::make_shared<OvertakeCheck>();
    bool isReading = false;
    std::vector<std::shared_ptr<Wakeup>> waiting = {};
};

PresenceCheck::PresenceCheck(Clock clock)
    : m_clock(clock ? std::move(clock) : Clock(QDateTime::currentMSecsSinceEpoch))
    , m_alive(std::make_shared<bool>(true))
{ }

PresenceCheck::~PresenceCheck()
{
    *m_alive = false;
}

//! The pass that may still answer; null when there is none.
PresenceCheck::PassPtr PresenceCheck::latest(const QPointer<Broker> &broker, const DeadLetter &letter,
                                             std::chrono::milliseconds maxAge) const
{
    const PassPtr pass = m_latest.value({letter.address.queue, letter.address.group});
    const EpochMs now = m_clock();
    const bool fits = pass && pass->broker == broker && !pass->outcome().error && pass->begun <= now
        && now - pass->begun <= maxAge.count();
    return fits ? pass : nullptr;
}

bool PresenceCheck::hasSeen(const QPointer<Broker> &broker, const DeadLetter &letter,
                            std::chrono::milliseconds maxAge) const
{
    if (maxAge.count() <= 0 || wasTakenAlong(letter.key()))
        return false;
    const PassPtr pass = latest(broker, letter, maxAge);
    return pass && pass->scan.hasReturned(letter.key());
}

QCoro::Task<Result<bool>> PresenceCheck::isListed(const QPointer<Broker> &broker, DeadLetter letter,
                                                  std::chrono::milliseconds maxAge, std::chrono::milliseconds limit)
{
    const bool mayBeOld = maxAge.count() > 0;
    if (mayBeOld && wasTakenAlong(letter.key()))
        return [](bool listed) -> QCoro::Task<Result<bool>> { co_return listed; }(false);
    const Address &at = letter.address;
    PassPtr pass = mayBeOld ? latest(broker, letter, maxAge) : nullptr;
    if (!pass) {
        const auto group = at.group.isEmpty() ? std::nullopt : std::optional(at.group);
        pass = begin(broker, {.queue = at.queue, .group = group}, ReadAhead::None, limit);
        if (mayBeOld)
            m_latest.insert({at.queue, at.group}, pass);
    }
    return ask(std::move(pass), std::move(letter));
}

PresenceCheck::PassPtr PresenceCheck::begin(const QPointer<Broker> &broker, LetterQuery query, ReadAhead ahead,
                                            std::chrono::milliseconds limit) const
{
    auto pass
        = std::make_shared<Pass>(broker,
                                 DlqScan::Request{.query = std::move(query),
                                                  .ahead = ahead,
                                                  .budget = {.deadline = QDeadlineTimer(limit)},
                                                  .isWanted = [alive = m_alive, broker] { return *alive && broker; }});
    if (broker)
        *pass->order = OvertakeCheck(RedriveLanes::orderOf(broker->info().capabilities), m_places);
    pass->clock = m_clock;
    pass->begun = m_clock();
    return pass;
}

PresenceCheck::PassPtr PresenceCheck::latestOfQueue(const QPointer<Broker> &broker, const QString &queue,
                                                    std::chrono::milliseconds maxAge) const
{
    const PassPtr pass = maxAge.count() > 0 ? m_whole.value(queue) : nullptr;
    if (!pass || pass->broker != broker || pass->outcome().error)
        return nullptr;
    const EpochMs age = m_clock() - pass->ended;
    const bool fresh = age >= 0 && age <= std::max<EpochMs>(maxAge.count(), 3 * (pass->ended - pass->begun));
    return !pass->hasEnded() || fresh ? pass : nullptr;
}

std::optional<LetterLookup> PresenceCheck::lookedUp(const QPointer<Broker> &broker, const DeadLetter &letter,
                                                    std::chrono::milliseconds maxAge) const
{
    const PassPtr pass = latestOfQueue(broker, letter.address.queue, maxAge);
    return pass && pass->hasEnded() ? std::optional(pass->lookup(letter.key())) : std::nullopt;
}

QCoro::Task<Result<LetterLookup>> PresenceCheck::lookUp(const QPointer<Broker> &broker, DeadLetter letter,
                                                        std::chrono::milliseconds maxAge,
                                                        std::chrono::milliseconds limit)
{
    const LetterKey key = letter.key();
    PassPtr pass = latestOfQueue(broker, key.queue, maxAge);
    if (!pass) {
        pass = begin(broker, {.queue = key.queue}, ReadAhead::Allowed, limit);
        pass->selection
            = m_selection ? m_selection : std::make_shared<const Selection>(PlannedLetters{std::move(letter)});
        if (m_selection && maxAge.count() > 0)
            m_whole.insert(key.queue, pass);
    }
    return readToEnd(std::move(pass), key);
}

QCoro::Task<Result<LetterLookup>> PresenceCheck::readToEnd(PassPtr pass, LetterKey letter)
{
    while (!pass->hasEnded())
        co_await nextPage(pass);
    if (pass->outcome().error)
        co_return fail(*pass->outcome().error);
    LetterLookup found = pass->lookup(letter);
    if (const auto gap = pass->gap(letter); gap && !found.isListed)
        co_return fail(*gap);
    co_return found;
}

QCoro::Task<void> PresenceCheck::nextPage(PassPtr pass)
{
    const auto wakeup = std::make_shared<Wakeup>();
    pass->waiting.push_back(wakeup);
    if (!pass->isReading)
        readOn(pass);
    co_await *wakeup;
}

std::vector<DeadLetter> PresenceCheck::newLetters() const
{
    std::vector<DeadLetter> all;
    for (const PassPtr &pass : m_whole)
        std::ranges::copy(pass->newLetters, std::back_inserter(all));
    return all;
}

std::vector<LetterEntry> PresenceCheck::orderedLetters() const
{
    std::vector<LetterEntry> all;
    for (const PassPtr &pass : m_whole)
        std::ranges::copy(pass->ordered, std::back_inserter(all));
    return all;
}

std::vector<std::shared_ptr<const OvertakeCheck>> PresenceCheck::overtakeChecks() const
{
    std::vector<std::shared_ptr<const OvertakeCheck>> checks;
    checks.reserve(std::size_t(m_whole.size()));
    for (const PassPtr &pass : m_whole) // one that is still reading changes its own
        checks.push_back(pass->hasEnded() ? pass->order : std::make_shared<OvertakeCheck>(*pass->order));
    return checks;
}

bool PresenceCheck::hasUnreadableRows() const
{
    return std::ranges::any_of(
        m_whole, [](const PassPtr &pass) { return pass->outcome().unreadable > 0 && pass->outcome().unseen == 0; });
}

void PresenceCheck::forgetLists()
{
    m_latest.clear();
    m_whole.clear();
}

void PresenceCheck::noteRemoved(const LetterKey &letter)
{
    if (const auto message = addressOf(letter))
        m_removed.insert(*message);
}

bool PresenceCheck::wasTakenAlong(const LetterKey &letter) const
{
    const auto message = addressOf(letter);
    return message && m_removed.contains(*message);
}

QCoro::Task<Result<bool>> PresenceCheck::ask(PassPtr pass, DeadLetter letter)
{
    while (!pass->scan.hasReturned(letter.key())) {
        if (pass->outcome().error)
            co_return fail(*pass->outcome().error);
        if (const auto gap = pass->gap(letter.key()); pass->hasEnded())
            co_return gap ? Result<bool>(fail(*gap)) : false;
        co_await nextPage(pass);
    }
    co_return true;
}

//! The next page, for all that wait.
QCoro::Task<void> PresenceCheck::readOn(PassPtr pass)
{
    pass->isReading = true;
    if (const auto rows = co_await pass->scan.next(); rows && pass->selection) {
        for (const DeadLetter &row : *rows)
            pass->keep(row, row.key());
    }
    pass->ended = pass->clock();
    pass->isReading = false;
    for (const auto &wakeup : std::exchange(pass->waiting, {}))
        wakeup->open();
}

} // namespace dlo
