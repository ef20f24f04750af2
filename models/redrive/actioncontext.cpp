// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/actioncontext.h"

#include "journal/redriveresult.h"
#include "redrive/letterlook.h"
#include "redrive/outcomes.h"
#include "redrive/sendwindow.h"

namespace dlo {

namespace {

Step stepOf(Outcome outcome)
{
    switch (outcome) {
    case Outcome::Done:
        return Step::Done;
    case Outcome::Refused:
        return Step::Refused;
    case Outcome::Failed:
        return Step::Failed;
    case Outcome::Gone:
        return Step::Gone;
    case Outcome::Duplicate:
        return Step::Duplicate;
    case Outcome::SentNotRemoved:
        return Step::Sent;
    case Outcome::Unknown:
        break;
    }
    return Step::Unknown;
}

QString noteOf(const Verdict &verdict)
{
    if (verdict.code != VerdictCode::None)
        return codeName(verdict);
    if (verdict.action == RedriveAction::Purge && verdict.rowsRemoved)
        return QString::number(*verdict.rowsRemoved);
    if (!verdict.error)
        return {};
    return verdict.error->serverText.isEmpty() ? verdict.error->code : verdict.error->serverText;
}

Error cancelledFor(VerdictCode code)
{
    return {.kind = ErrorKind::Cancelled, .code = codeName(code)};
}

Error noJournalError()
{
    return {.kind = ErrorKind::Unavailable, .code = codeName(VerdictCode::Journal), .component = Component::Journal};
}

} // namespace

ActionContext::ActionContext(Resources resources, RedriveCourse course, Verdict &verdict)
    : m_resources(std::move(resources))
    , m_course(std::move(course))
    , m_verdict(verdict)
    , m_broker(m_resources.redriver->broker())
    , m_capabilities(m_broker ? m_broker->info().capabilities : Capabilities())
{ }

ActionContext::~ActionContext()
{
    if (m_reserved)
        m_resources.lease->release(*m_reserved);
}

VerdictCode ActionContext::notNow() const
{
    // The connection may be closed for this redriver while its broker lives on and answers what is under way.
    if (!broker() || m_resources.redriver->broker() != m_broker)
        return VerdictCode::NotConnected;
    if (m_resources.redriver->isLocked())
        return VerdictCode::ReadOnly;
    return m_course.gate && m_course.gate->isClosed() ? VerdictCode::Cancelled : VerdictCode::None;
}

QCoro::Task<bool> ActionContext::claim(JournalEntry entry, const DeadLetter &letter)
{
    Result<qint64> id = fail(noJournalError());
    if (m_resources.journal)
        id = co_await m_resources.journal->claim(std::move(entry), letter);
    if (id)
        m_entry = *id;
    else
        m_verdict = notBegun(m_verdict, id.error());
    co_return id.has_value();
}

QCoro::Task<bool> ActionContext::start(Step first)
{
    const bool admitted = notNow() != VerdictCode::None || !m_course.gate || co_await m_course.gate->mayWrite();
    if (!admitted)
        co_await giveUp(VerdictCode::Cancelled, false);
    if (!admitted || !co_await mayContinue(false))
        co_return false;
    if (const auto written = co_await advance(first); !written) {
        m_verdict = notBegun(m_verdict, written.error());
        co_return false;
    }
    co_return co_await maySend();
}

// NOLINTNEXTLINE(performance-unnecessary-value-param): a coroutine outlives references
QCoro::Task<bool> ActionContext::begin(JournalEntry entry, const DeadLetter &letter, Step first,
                                       std::function<QCoro::Task<bool>()> check)
{
    if (const auto code = notNow(); code != VerdictCode::None) {
        m_verdict = notBegun(m_verdict, cancelledFor(code));
        co_return false;
    }
    const bool waits = m_course.gate && !m_course.gate->tryWrite();
    entry.step = waits ? Step::Planned : first;
    if (!co_await claim(std::move(entry), letter))
        co_return false;
    if (check && !co_await check())
        co_return false;
    auto ready = waits ? start(first) : maySend();
    co_return co_await ready;
}

//! The first step is on disk.
QCoro::Task<bool> ActionContext::maySend()
{
    if (notNow() != VerdictCode::None || !m_course.gate || co_await m_course.gate->maySend())
        co_return co_await mayContinue(true);
    co_await giveUp(VerdictCode::Cancelled, true);
    co_return false;
}

QCoro::Task<bool> ActionContext::mayContinue(bool begun)
{
    const VerdictCode code = notNow();
    if (code != VerdictCode::None)
        co_await giveUp(code, begun);
    co_return code == VerdictCode::None;
}

//! If the journal has it as \a begun and cannot be corrected, that stands: after a crash it is all that is known.
QCoro::Task<> ActionContext::giveUp(VerdictCode code, bool begun)
{
    Error error = cancelledFor(code);
    if (m_resources.journal) {
        const auto released = co_await m_resources.journal->release(m_entry, Step::Failed, codeName(code));
        if (!released && begun) {
            error = released.error();
            error.mayHaveHappened = true;
        }
    }
    m_verdict = notBegun(m_verdict, error);
}

QCoro::Task<std::optional<JournalEntry>> ActionContext::takeOver(qint64 id)
{
    m_entry = id;
    const auto taken = co_await m_resources.journal->takeOver(id);
    if (taken)
        co_return *taken;
    m_verdict = notBegun(m_verdict, taken.error());
    co_return std::nullopt;
}

QCoro::Task<Result<void>> ActionContext::advance(Step step)
{
    if (!m_resources.journal)
        co_return fail(noJournalError());
    co_return co_await m_resources.journal->advance(m_entry, step);
}

QCoro::Task<Result<void>> ActionContext::prepareRemoval(const RemovalDecision &decision)
{
    if (decision.kind == RemovalDecision::Kind::Proceed && decision.takenAlong.empty())
        co_return Result<void>();
    if (!m_resources.journal)
        co_return fail(noJournalError());
    const bool deferred = decision.kind == RemovalDecision::Kind::Defer;
    co_return co_await m_resources.journal->prepareRemoval(m_entry, decision.takenAlong, deferred);
}

void ActionContext::setOutcome(Outcome outcome, VerdictCode code, const std::optional<Error> &error)
{
    m_verdict.outcome = outcome;
    if (code != VerdictCode::None)
        m_verdict.code = code;
    if (error)
        m_verdict.error = error;
}

QCoro::Task<> ActionContext::conclude(Outcome outcome, VerdictCode code, const std::optional<Error> &error)
{
    setOutcome(outcome, code, error);
    if (!m_resources.journal)
        co_return;
    // A run puts back what met a credential that had run out, and so must whoever goes on with it from the journal.
    const bool waits = m_course.run != 0 && ruleOn(m_verdict).state == RowState::NotStarted;
    const SentAs sent{m_verdict.newTransactionId, m_verdict.newMessageId};
    const auto written = co_await m_resources.journal->release(m_entry, waits ? Step::Failed : stepOf(outcome),
                                                               noteOf(m_verdict), sent);
    if (!written && m_verdict.code == VerdictCode::None)
        m_verdict.code = VerdictCode::Journal;
}

QCoro::Task<> ActionContext::conclude(const Error &error)
{
    m_verdict.error = error;
    return conclude(outcomeOf(error));
}

QCoro::Task<Result<bool>> ActionContext::isListed(const DeadLetter &letter)
{
    if (!broker())
        co_return fail(cancelledFor(VerdictCode::NotConnected));
    auto listed = m_resources.redriver->look()->isListed(m_broker, letter, m_course.lookAge, m_resources.lookLimit);
    co_return co_await listed;
}

QCoro::Task<Result<bool>> ActionContext::reserve(const DeadLetter &letter)
{
    // The search for one that is gone receives all others: a list that does no harm is asked first.
    if (!m_reserved && m_capabilities.removesByReceipt && m_capabilities.reading != ReadEffect::Received) {
        if (auto listed = co_await isListed(letter); !listed.value_or(false))
            co_return listed;
    }
    if (!broker())
        co_return fail(cancelledFor(VerdictCode::NotConnected));
    m_reserved = letter;
    const auto reservation = co_await m_resources.lease->reserve(letter);
    if (reservation == Reservation::LeaseLost)
        co_return fail(leaseLostError());
    co_return reservation.transform([](Reservation made) { return made == Reservation::Held; });
}

QCoro::Task<Result<std::optional<RemovalDecision>>> ActionContext::decideRemoval(const RedriveRequest &request)
{
    if (!broker())
        co_return fail(cancelledFor(VerdictCode::NotConnected));
    auto lookup
        = m_resources.redriver->look()->lookUp(m_broker, request.letter, m_course.lookAge, m_resources.lookLimit);
    const auto found = co_await lookup;
    if (!found)
        co_return fail(found.error());
    co_return found->isListed ? std::optional(m_resources.guard->decide(request, *found)) : std::nullopt;
}

} // namespace dlo
