// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/rabbitmq/queueaccess.h"

#include "brokers/rabbitmq/passerrors.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo::rabbitmq {

namespace {

//! A wait for statistics counts responses and not time, because a stalled server collects none.
constexpr int statisticsPolls = 24;
constexpr qint64 maxTakenForOrder = 100'000;

std::unexpected<Error> passConflict(QLatin1StringView code)
{
    return fail({.kind = ErrorKind::Conflict, .code = code});
}

std::optional<int> knownLimit(const QueueFacts &facts)
{
    return facts.deliveryLimit ? assumedLimit(facts) : std::nullopt;
}

bool hasReached(const QueuePass &pass, const std::optional<RowId> &id)
{
    return id && pass.freeCount(id->fingerprint) >= id->number;
}

} // namespace

bool Claimant::isLost() const
{
    return std::ranges::any_of(passes, &QueuePass::isLost);
}

Result<Reservation> Claimant::loss() const
{
    for (const auto &pass : passes) {
        if (const auto error = pass->linkError())
            return fail(*error);
    }
    return Reservation::LeaseLost;
}

QueueAccess::QueueAccess(std::shared_ptr<PassContext> context, QString queue)
    : m_context(std::move(context))
    , m_queue(std::move(queue))
    , m_guard(m_context, m_queue)
{
    m_idle.setSingleShot(true);
    m_idle.callOnTimeout([this] { endIfIdle(); });
}

QCoro::Task<bool> QueueAccess::pauseForStatistics()
{
    return m_context->pause(m_context->services().limits().statisticsLag / statisticsPolls);
}

QCoro::Task<Result<PassTerms>> QueueAccess::examine(QueueFacts facts, PassGuard::Purpose purpose)
{
    PassServices &services = m_context->services();
    // A new queue shows its delivery limit only with its first statistics.
    for (int polls = std::exchange(m_awaitedStatistics, true) ? 0 : statisticsPolls;
         polls > 0 && facts.type == QueueType::Quorum && !facts.deliveryLimit && !isInterrupted(); --polls) {
        co_await pauseForStatistics();
        auto later = co_await services.facts(m_queue);
        if (!later)
            co_return fail(later.error());
        facts = *std::move(later);
    }
    co_return co_await m_guard.examine(std::move(facts), purpose);
}

QCoro::Task<Result<void>> QueueAccess::check()
{
    const auto self = shared_from_this();
    if (m_pass)
        co_return {};
    auto facts = co_await m_context->services().facts(m_queue);
    if (!facts)
        co_return fail(facts.error());
    if (facts->type == QueueType::Stream)
        co_return {};
    const auto terms = co_await examine(*std::move(facts), PassGuard::Purpose::Preview);
    const auto refusal = terms ? terms->refusal : terms.error();
    if (refusal && !m_pass) // a pass of our own counts as a consumer
        co_return fail(*refusal);
    co_return {};
}

QCoro::Task<Result<void>> QueueAccess::beginPass(std::optional<QueueFacts> facts, PassGuard::Purpose purpose)
{
    if (!facts) {
        auto fresh = co_await m_context->services().facts(m_queue);
        if (!fresh)
            co_return fail(fresh.error());
        facts = *std::move(fresh);
    }
    auto terms = co_await examine(*std::move(facts), purpose);
    if (!terms)
        co_return fail(terms.error());
    if (isInterrupted())
        co_return fail(closedError());
    m_pass = std::make_shared<QueuePass>(m_context, *std::move(terms));
    co_return {};
}

QCoro::Task<> QueueAccess::endPass()
{
    using namespace std::chrono_literals;
    // A message whose acknowledgement is under way must not be renewed or given back.
    while (std::ranges::any_of(m_reserved, &Reserved::settling) && !m_context->isClosed())
        co_await m_context->pause(5ms);
    const auto pass = std::exchange(m_pass, nullptr);
    if (!pass)
        co_return;
    if (!m_reserved.isEmpty())
        pass->markLost();
    m_reserved.clear();
    m_absence.reset();
    m_idle.stop();
    co_await pass->end();
}

void QueueAccess::startIdleTimer()
{
    if (m_pass && m_reserved.isEmpty())
        m_idle.start(std::min(m_context->services().limits().idle, m_pass->timeLeft()));
}

//! Takes the rest of the messages that were returned before, unless that is risky or takes long.
QCoro::Task<> QueueAccess::keepOrder()
{
    const auto pass = m_pass;
    if (!pass || pass->untaken() > maxTakenForOrder || (!pass->terms().mayRenew && assumedLimit(pass->terms().facts)))
        co_return;
    while (pass->wouldReorder() && !pass->isLost() && !pass->isOverdue() && m_reserved.isEmpty()
           && !m_context->isClosed()) {
        if (!co_await pass->step(m_context->services().limits().runBytes))
            break;
    }
}

QCoro::Task<> QueueAccess::endIfIdle()
{
    const auto self = shared_from_this();
    co_await Turns::enter(m_turns);
    if (!m_idle.isActive())
        co_await keepOrder();
    if (m_reserved.isEmpty() && !m_idle.isActive())
        co_await endPass();
    Turns::leave(m_turns);
}

QCoro::Task<> QueueAccess::giveBack()
{
    const auto self = shared_from_this();
    ++m_interruptions;
    co_await Turns::enter(m_turns);
    co_await keepOrder();
    co_await endPass();
    --m_interruptions;
    Turns::leave(m_turns);
}

void QueueAccess::close()
{
    m_idle.stop();
    m_reserved.clear();
    m_pass.reset();
}

QCoro::Task<Result<Snapshot>> QueueAccess::read(PassRead request)
{
    const auto self = shared_from_this();
    co_await Turns::enter(m_turns);
    auto reading
        = m_context->services().amqpError() ? readOverHttp(std::move(request.facts)) : readInTurn(std::move(request));
    auto snapshot = co_await std::move(reading);
    Turns::leave(m_turns);
    co_return snapshot;
}

Snapshot QueueAccess::snapshotOf(const QueuePass &pass) const
{
    return {.messages = pass.seen(),
            .deliveryLimit = knownLimit(pass.terms().facts),
            .unseen = pass.untaken(),
            .settlements = m_settlements};
}

QCoro::Task<Result<void>> QueueAccess::takeAll(std::shared_ptr<QueuePass> pass, PassRead request)
{
    const qint64 maxBytes = m_context->services().limits().snapshotBytes;
    Result<void> progress;
    bool toppedUp = false;
    qint64 consumedBytes = 0;
    while (progress && pass->hasMore() && !pass->isOverdue() && pass->keptBytes() + consumedBytes < maxBytes
           && !isInterrupted() && !hasReached(*pass, request.until)) {
        if (request.stop.stop_requested() && (!pass->wouldReorder() || pass->untaken() > maxTakenForOrder))
            co_return fail(closedError());
        if (request.onProgress && pass->present() > 0 && !request.onProgress(snapshotOf(*pass)))
            request.onProgress = {};
        progress = co_await pass->step(maxBytes);
        if (progress && pass->isExclusive()) {
            Snapshot step{
                .messages = pass->drain(), .deliveryLimit = knownLimit(pass->terms().facts), .unseen = pass->untaken()};
            if (!request.stop.stop_requested())
                consumedBytes = co_await request.consume(std::move(step));
        }
        // Once only, for messages that were on their way back at the first count. Later arrivals are not chased.
        if (progress && pass->untaken() == 0 && pass->terms().counts && !std::exchange(toppedUp, true))
            progress = co_await pass->recount();
    }
    co_return progress &&isInterrupted() ? fail(closedError()) : progress;
}

QCoro::Task<Result<Snapshot>> QueueAccess::readInTurn(PassRead request)
{
    if (m_pass && (m_pass->isLost() || ((m_pass->isOverdue() || m_pass->stoppedAtLimit()) && m_reserved.isEmpty())))
        co_await endPass();
    const auto shared = m_pass; // close() drops the member
    if (shared || request.facts.type != QueueType::Classic)
        request.until.reset();
    if (shared) // a run may remove messages meanwhile
        request.onProgress = {};
    auto starting = shared ? shared->recount() : beginPass(request.facts, PassGuard::Purpose::Read);
    auto progress = co_await std::move(starting);
    const auto current = m_pass;
    if (!progress || !current)
        co_return fail(progress.error_or(closedError()));

    if (request.consume && !shared)
        current->setExclusive();
    progress = co_await takeAll(current, request);
    if (!progress) {
        if (m_reserved.isEmpty())
            co_await endPass();
        co_return fail(progress.error());
    }

    Snapshot snapshot = snapshotOf(*current);
    const qint64 accounted = current->present() + current->untaken();
    const qint64 removed = current->removed();
    const bool hasConsumers = current->terms().counts.value_or(QueueCounts()).consumers > 0;
    UnseenReason &reason = snapshot.report.unseenReason;
    if (current->stoppedAtLimit())
        reason = UnseenReason::DeliveryLimit;
    else if (current->hasMore())
        reason = current->isOverdue() ? UnseenReason::TimeLimit : UnseenReason::SizeLimit;
    else
        reason = hasConsumers ? UnseenReason::HeldByOthers : UnseenReason::NotDelivered;
    if (const auto unkept = std::ranges::count(snapshot.messages, nullptr, &SeenMessage::delivery); unkept > 0) {
        snapshot.unseen += unkept;
        reason = UnseenReason::HeldByRun;
    }
    snapshot.isPartial = hasReached(*current, request.until) && current->hasMore();
    // With a limit of 0, ending the pass renews every message, which must not wait for the caller.
    if (request.onTaken && assumedLimit(current->terms().facts) != 0)
        request.onTaken(snapshot);
    if (current->isExclusive() || (m_reserved.isEmpty() && !m_idle.isActive()))
        co_await endPass();
    snapshot.report.renewals = current->renewals();
    if (snapshot.isPartial) {
        snapshot.unseen = 0;
    } else if (snapshot.unseen == 0) {
        snapshot.unseen = co_await countHeldByOthers(accounted, removed, hasConsumers);
        reason = UnseenReason::HeldByOthers;
    }
    co_return snapshot;
}

/*! The statistics may still show an earlier pass, so a surplus counts only once they have had time to catch up, or if
    there are consumers to explain it. Their own consumer count may be that pass too. With consumers, it is a
    count of zero that needs that time. */
QCoro::Task<qint64> QueueAccess::countHeldByOthers(qint64 accounted, qint64 removed, bool hasConsumers)
{
    qint64 others = 0;
    for (int polls = statisticsPolls; !isInterrupted(); --polls) {
        const auto facts = co_await m_context->services().facts(m_queue);
        if (!facts || !facts->unacknowledged) // a consumer may hold any number
            co_return std::max<qint64>(others, hasConsumers ? 1 : 0);
        const qint64 ours = accounted + (polls > 0 ? removed : 0); // by the last poll, removals are in the statistics
        const qint64 surplus = std::max<qint64>(facts->messages().value_or(0) - ours, 0);
        others = std::min(surplus, *facts->unacknowledged);
        // What the statistics still count as ready has either just arrived, or just been received by another client.
        if (surplus > others && !m_context->services().amqpError()) {
            if (const auto counts = co_await m_context->services().counts(m_queue))
                others = std::max(others, surplus - std::max<qint64>(counts->ready - (m_pass ? 0 : accounted), 0));
        }
        if ((hasConsumers ? others > 0 : others == 0) || polls == 0)
            break;
        co_await pauseForStatistics();
    }
    co_return others;
}

QCoro::Task<Result<Snapshot>> QueueAccess::readOverHttp(QueueFacts facts)
{
    const auto terms = co_await examine(facts, PassGuard::Purpose::Read);
    if (!terms)
        co_return fail(terms.error());
    if (terms->refusal)
        co_return fail(*terms->refusal);
    facts = terms->facts; // they may have gained the delivery limit
    // One response holds them all, and a second request would start at the head again.
    constexpr qint64 maxMessages = 10'000;
    constexpr qint64 maxBodyBytes = qint64(32) * 1024 * 1024;
    const qint64 ready = facts.ready.value_or(0);
    const qint64 measured = std::max<qint64>(1, facts.readyMeasured.value_or(ready));
    const qint64 averageSize = std::max<qint64>(1, facts.readyBytes.value_or(0) / measured);
    const qint64 wanted = std::clamp<qint64>(maxBodyBytes / averageSize, 1, maxMessages);
    // The request returns the messages before their counts can be seen, so try one first if others have read them.
    if (terms->budget && terms->budget->record().deliveries == 0 && facts.returned > 1
        && lossRisk(facts, m_context->services().version(), Renewal::HttpOnly)) {
        const int limit = assumedLimit(facts).value_or(0);
        auto probe = co_await getOverHttp(*terms, 1);
        if (probe && terms->budget->left(limit) > 2) // it is now behind the other returned ones: restore the order
            probe = co_await getOverHttp(*terms, std::min(*facts.returned - 1, wanted));
        if (!probe)
            co_return probe;
        if (!terms->budget->allows(ReceivePurpose::Read, limit)) {
            probe->unseen = std::max<qint64>(1, ready - std::ssize(probe->messages));
            probe->report.unseenReason = UnseenReason::DeliveryLimit;
            co_return probe;
        }
    }
    auto taken = co_await getOverHttp(*terms, wanted);
    if (!taken)
        co_return taken;

    Snapshot snapshot = *std::move(taken);
    const qint64 count = std::ssize(snapshot.messages);
    if (count == wanted) {
        snapshot.unseen = std::max<qint64>(ready == count ? 0 : 1, ready - count);
        snapshot.report.unseenReason = UnseenReason::SizeLimit;
    } else {
        snapshot.unseen = co_await countHeldByOthers(count, 0, facts.consumers > 0);
        snapshot.report.unseenReason = UnseenReason::HeldByOthers;
    }
    co_return snapshot;
}

QCoro::Task<Result<Snapshot>> QueueAccess::getOverHttp(PassTerms terms, qint64 count)
{
    auto taken = co_await m_context->services().get(m_queue, int(count));
    if (!taken) {
        if (terms.budget && (taken.error().mayHaveHappened || taken.error().kind == ErrorKind::TooLarge))
            co_await terms.budget->observe(terms.budget->record().deliveries + 1);
        co_return fail(taken.error());
    }

    const auto deliveries = std::make_shared<std::vector<Delivery>>(*std::move(taken));
    const auto limit = assumedLimit(terms.facts);
    const QVersionNumber version = m_context->services().version();
    Snapshot snapshot{.deliveryLimit = knownLimit(terms.facts)};
    Rescues dropped;
    int mostDeliveries = 0;
    for (Delivery &each : *deliveries) {
        if (showsSourceCount(each, std::ssize(snapshot.messages), terms.facts, version))
            each.deliveryCount = 0;
        mostDeliveries = std::max(mostDeliveries, deliveriesOf(each));
        const std::shared_ptr<const Delivery> delivery(deliveries, &each);
        snapshot.messages.push_back({each.fingerprint, delivery});
        if (dangerOf(each, limit) == Danger::Last)
            dropped.push_back(std::make_shared<Rescue>(delivery));
    }
    Rescuer rescuer(m_context,
                    {.queue = m_queue, .deliveryLimit = limit, .rules = m_context->services().failureRules()});
    co_await rescuer.save(dropped);
    co_await rescuer.conclude(dropped);
    if (terms.budget)
        co_await terms.budget->observe(mostDeliveries);
    snapshot.report.renewals = rescuer.report();
    co_return snapshot;
}

void QueueAccess::noteListed(const QString &row, quint64 settlements)
{
    if (const auto found = m_settled.constFind(row); found != m_settled.cend() && found->number <= settlements)
        m_settled.erase(found);
}

//! How many identical messages stand before \a id and are still available.
qsizetype QueueAccess::identicalAhead(RowId id) const
{
    constexpr int maxIdentical = 100; // a run over all of them counts in quadratic time
    qsizetype ahead = 0;
    while (id.count <= maxIdentical && --id.number > 0) {
        const QString row = id.toString();
        ahead += m_settled.contains(row) || m_reserved.contains(row) ? 0 : 1;
    }
    return ahead;
}

//! Empty: it takes a request.
std::optional<Result<Reservation>> QueueAccess::reserveAtOnce(Claimant &claimant, const RowId &id)
{
    if (isInterrupted())
        return fail(closedError());
    if (claimant.isLost())
        return claimant.loss();
    const QString row = id.toString();
    if (const auto settled = m_settled.constFind(row); settled != m_settled.cend())
        return settled->isCertain ? Result<Reservation>(Reservation::Gone) : passConflict("not-seen"_L1);
    if (!m_pass || m_pass->isLost() || m_pass->isExclusive())
        return std::nullopt;
    if (const auto reserved = m_reserved.constFind(row); reserved != m_reserved.cend()) {
        const bool isOurs = reserved->claimant == &claimant && !reserved->settling;
        return isOurs ? Result<Reservation>(Reservation::Held) : passConflict("held-by-another"_L1);
    }
    const auto index = m_pass->isOverdue() ? std::nullopt : m_pass->reserve(id.fingerprint, identicalAhead(id));
    if (!index)
        return std::nullopt;
    claimant.passes.insert(m_queue, m_pass);
    m_reserved.insert(row, {.claimant = &claimant, .index = *index});
    return Reservation::Held;
}

QCoro::Task<Result<Reservation>> QueueAccess::reserve(std::shared_ptr<Claimant> claimant, RowId id)
{
    if (auto known = reserveAtOnce(*claimant, id))
        co_return *std::move(known);
    const auto self = shared_from_this();
    const quint64 request = ++m_requests;
    co_await Turns::enter(m_turns);
    Result<Reservation> reservation = fail(m_linkError);
    if (request > m_failedRequests) {
        reservation = co_await search(claimant, std::move(id), request);
        if (!reservation && isLinkError(reservation.error())) { // or each would wait for a timeout of its own
            m_linkError = reservation.error();
            m_failedRequests = m_requests;
        }
    }
    if (m_pass && (m_pass->isLost() || m_pass->terms().refusal))
        co_await endPass();
    startIdleTimer();
    Turns::leave(m_turns);
    co_return reservation;
}

QCoro::Task<Result<Reservation>> QueueAccess::search(std::shared_ptr<Claimant> claimant, RowId id, quint64 request)
{
    using namespace std::chrono_literals;
    if (auto known = reserveAtOnce(*claimant, id))
        co_return *std::move(known);
    if (m_pass && (m_pass->isLost() || m_pass->isOverdue())) {
        while (m_pass && !m_reserved.isEmpty() && !m_pass->isLost() && !m_pass->isAboutToTimeOut() && !isInterrupted())
            co_await m_context->pause(10ms);
        co_await endPass();
        if (auto known = reserveAtOnce(*claimant, id))
            co_return *std::move(known);
    }
    const bool isNew = !m_pass;
    if (isNew) {
        if (const auto begun = co_await beginPass(std::nullopt, PassGuard::Purpose::Action); !begun)
            co_return fail(begun.error());
    }
    const auto pass = m_pass;
    claimant->passes.insert(m_queue, pass);
    // Messages that wait together share one count, so that an outdated plan does not take a round trip for each.
    for (bool recounted = request <= m_countedRequests && m_absence && m_absence->has_value();;) {
        if (auto known = reserveAtOnce(*claimant, id))
            co_return *std::move(known);
        if (pass->stoppedAtLimit())
            co_return passConflict(passerror::stoppedAtLimit);
        if (pass->isOverdue()) {
            if (isNew)
                co_return passConflict(passerror::timeLimit);
            co_return co_await search(claimant, id, request); // once: that pass is new
        }
        const bool hasMore = pass->hasMore(id.fingerprint);
        if (!hasMore && std::exchange(recounted, true))
            break;
        auto advancing = hasMore ? pass->step(m_context->services().limits().runBytes) : recount(pass);
        const auto progress = co_await std::move(advancing);
        if (progress)
            continue;
        if (pass->isLost() && progress.error().kind == ErrorKind::Conflict) // any other cause tells more
            co_return Reservation::LeaseLost;
        co_return fail(progress.error());
    }
    if (pass->terms().counts.value_or(QueueCounts()).consumers > 0)
        co_return passConflict("held-by-another"_L1);
    if (pass->untaken() > 0 || pass->awaitsCopyOf(id.fingerprint))
        co_return passConflict("not-received"_L1);
    if (!m_absence || m_absenceExpiry.hasExpired()) {
        const auto absence = co_await confirmGone(pass);
        m_absence = absence;
        m_absenceExpiry = absence ? QDeadlineTimer(QDeadlineTimer::Forever)
                                  : QDeadlineTimer(m_context->services().limits().statisticsLag);
        // Another client may have returned it during the wait for statistics.
        if (const auto counted = co_await pass->recount();
            counted && pass->hasMore(id.fingerprint) && !pass->isOverdue())
            co_return co_await search(claimant, id, request);
    }
    if (pass->isLost())
        co_return claimant->loss();
    co_return std::as_const(*m_absence);
}

QCoro::Task<Result<void>> QueueAccess::recount(std::shared_ptr<QueuePass> pass)
{
    const quint64 requests = m_requests;
    auto counted = co_await pass->recount();
    if (counted)
        m_countedRequests = requests;
    co_return counted;
}

//! \a pass has every ready message. Only the statistics show what another client holds after cancelling its consumer.
QCoro::Task<Result<Reservation>> QueueAccess::confirmGone(std::shared_ptr<QueuePass> pass)
{
    qint64 presentAtStart = pass->present();
    bool hasRestarted = false;
    for (int polls = statisticsPolls; !isInterrupted(); --polls) {
        const auto facts = co_await m_context->services().facts(m_queue);
        if (!facts)
            co_return fail(facts.error());
        // What the run has settled meanwhile could hide a message that another client holds.
        if (polls == 0 && pass->present() < std::min(presentAtStart, facts->unacknowledged.value_or(0))
            && !std::exchange(hasRestarted, true)) {
            presentAtStart = pass->present();
            polls = statisticsPolls;
        }
        const bool isLastTry = polls == 0 || facts->type == QueueType::Unknown;
        if (facts->unacknowledged && facts->ready) {
            // By now the statistics are newer than the start: later arrivals are ready, and a run may have gone on.
            if (isLastTry ? *facts->unacknowledged <= presentAtStart : facts->messages() == pass->present())
                co_return Reservation::Gone;
            if (isLastTry)
                co_return passConflict("held-by-another"_L1);
        }
        if (isLastTry)
            co_return passConflict("not-seen"_L1);
        co_await pauseForStatistics();
    }
    co_return fail(closedError());
}

QCoro::Task<Result<RemoveReceipt>> QueueAccess::settle(std::shared_ptr<Claimant> claimant, RowId id)
{
    const auto self = shared_from_this();
    const auto reservation = co_await reserve(claimant, id);
    if (!reservation)
        co_return fail(reservation.error());
    if (*reservation == Reservation::Gone)
        co_return RemoveReceipt{.status = RemoveStatus::Gone};
    const QString row = id.toString();
    const auto reserved = m_reserved.find(row);
    if (*reservation == Reservation::LeaseLost || reserved == m_reserved.end())
        co_return fail(leaseLostError());
    if (std::exchange(reserved->settling, true))
        co_return passConflict("held-by-another"_L1);

    const auto pass = m_pass;
    const auto acknowledged = co_await pass->acknowledge(reserved->index);
    m_reserved.remove(row);
    if (acknowledged || acknowledged.error().mayHaveHappened)
        noteSettled(row, acknowledged.has_value());
    startIdleTimer();
    co_return acknowledged.transform([] { return RemoveReceipt{.status = RemoveStatus::Removed}; });
}

QCoro::Task<Result<RefusedCopies>> QueueAccess::transact(std::shared_ptr<Claimant> claimant,
                                                         std::vector<Publication> copies, QStringList rows)
{
    const auto self = shared_from_this();
    if (isInterrupted())
        co_return fail(closedError());
    const auto isHeld = [&](const QString &row) { return placeOf(claimant.get(), row).has_value(); };
    if (rows.isEmpty() || claimant->isLost() || !std::ranges::all_of(rows, isHeld))
        co_return fail(claimant->loss().error_or(leaseLostError()));
    std::vector<qsizetype> indexes;
    for (const QString &row : std::as_const(rows)) {
        m_reserved[row].settling = true;
        indexes.push_back(m_reserved[row].index);
    }
    const auto pass = m_pass;
    auto committed = co_await pass->transact(std::move(copies), std::move(indexes));
    for (const QString &row : std::as_const(rows)) {
        if (committed || committed.error().mayHaveHappened) {
            m_reserved.remove(row);
            noteSettled(row, committed.has_value());
        } else if (m_reserved.contains(row)) {
            m_reserved[row].settling = false;
        }
    }
    startIdleTimer();
    co_return committed;
}

std::optional<TransactionalSender::Place> QueueAccess::placeOf(const Claimant *claimant, const QString &row) const
{
    const auto reserved = m_reserved.constFind(row);
    if (reserved == m_reserved.cend() || reserved->claimant != claimant || reserved->settling)
        return std::nullopt;
    return m_pass->placeOf(reserved->index);
}

void QueueAccess::noteSettled(const QString &row, bool isCertain)
{
    if (isCertain)
        m_context->services().noteRemoved(m_queue);
    // A search tells whether a unique message is gone, but it cannot tell identical ones apart.
    if (isCertain || RowId::parse(row)->count > 1)
        m_settled.insert(row, {.number = ++m_settlements, .isCertain = isCertain});
}

void QueueAccess::release(const Claimant *claimant, const QString &row)
{
    const auto reserved = m_reserved.constFind(row);
    if (reserved == m_reserved.cend() || reserved->claimant != claimant || reserved->settling)
        return;
    m_pass->release(reserved->index);
    m_reserved.erase(reserved);
    startIdleTimer();
}

void QueueAccess::releaseAll(const Claimant *claimant)
{
    for (const QString &row : m_reserved.keys())
        release(claimant, row);
}

std::shared_ptr<QueueAccess> QueueAccesses::of(const QString &queue)
{
    auto &access = m_queues[queue];
    if (!access)
        access = std::make_shared<QueueAccess>(m_context, queue);
    return access;
}

std::vector<std::shared_ptr<QueueAccess>> QueueAccesses::all() const
{
    std::vector<std::shared_ptr<QueueAccess>> accesses;
    accesses.reserve(m_queues.size());
    for (const auto &[queue, access] : m_queues)
        accesses.push_back(access);
    return accesses;
}

QCoro::Task<Unreleased> QueueAccesses::giveBack()
{
    std::vector<QCoro::Task<>> endings;
    for (const auto &access : all())
        endings.push_back(access->giveBack());
    for (auto &ending : endings)
        co_await std::move(ending);
    co_return Unreleased(); // a broker that loses the connection takes everything back
}

void QueueAccesses::close()
{
    m_context->close();
    for (const auto &access : all())
        access->close();
}

} // namespace dlo::rabbitmq
