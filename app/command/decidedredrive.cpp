// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/decidedredrive.h"

#include "command/counted.h"
#include "command/draft/draftcompletion.h"
#include "command/jsonrecord.h"
#include "command/queuecheck.h"
#include "command/storeddecisions.h"
#include "redrive/preflight/plancheck.h"
#include "views/text/causetexts.h"
#include "views/text/decisiontexts.h"

#include <ranges>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

//! Carries out the decisions of one connection, a queue at a time. Errors have been reported when they are returned.
class DecidedRedrive
{
public:
    DecidedRedrive(CommandContext &context, CommandConnection &connection, StoredDecisions stored,
                   PlanExecution::Mode mode)
        : m_context(context)
        , m_connection(connection)
        , m_stored(std::move(stored))
        , m_mode(mode)
    { }

    QCoro::Task<ExitCode> run(QStringList queues)
    {
        for (const QString &queue : std::as_const(queues)) {
            if (mustStop()) {
                m_context.out().warn(u"not-started"_s,
                                     u"%1 was not read, and its decisions were not carried out."_s.arg(queue));
                continue;
            }
            const LetterQuery query{.queue = queue, .whateverItDoes = m_context.arguments().has(u"read-anyway"_s)};
            auto reading = co_await m_stored.read(query);
            note(reading ? reading->isComplete ? ExitCode::Done : ExitCode::Incomplete : reading.error());
            if (reading)
                co_await runQueue(queue, *std::move(reading));
        }
        JsonRecord json;
        json.number("decided", m_decided)
            .number("leftOut", m_leftOut)
            .number("waiting", m_waiting)
            .number("undecided", m_undecided);
        if (m_context.out().isJson())
            m_context.out().record(JsonRecord().raw("decisions", json.take()).take());
        else
            m_context.out().line(u"%1 decided, of which %2 left out; %3 waiting; %4 undecided."_s
                                     .arg(counted(m_decided, u"message", u"messages"))
                                     .arg(m_leftOut)
                                     .arg(m_waiting)
                                     .arg(m_undecided));
        co_return m_context.isInterrupted() && m_code == ExitCode::Done ? ExitCode::Failed : m_code;
    }

private:
    //! An unknown outcome outranks everything, and any failure outranks messages that were left.
    void note(ExitCode code)
    {
        if (code == ExitCode::Unknown || m_code == ExitCode::Done
            || (m_code == ExitCode::Incomplete && code != ExitCode::Done))
            m_code = code;
    }

    [[nodiscard]] bool mustStop() const
    {
        return m_context.isInterrupted() || m_code == ExitCode::Unknown || m_context.out().isBroken();
    }

    QCoro::Task<> runQueue(QString queue, StoredDecisions::Reading reading)
    {
        // What is deleted cannot be overtaken.
        std::ranges::stable_partition(reading.sorted, [](const SortedMessages &each) {
            return each.share.decision && each.share.decision->kind == Decision::Kind::Delete;
        });
        m_list = reading.list;
        for (const SortedMessages &messages : reading.sorted) {
            const CauseShare &share = messages.share;
            (share.state == CauseShare::State::Decided       ? m_decided
                 : share.state == CauseShare::State::Waiting ? m_waiting
                                                             : m_undecided)
                += share.count;
            if (share.reason != CauseShare::Reason::None)
                m_context.out().warn(u"needs-decision"_s,
                                     u"%1 in %2, \"%3\": %4"_s.arg(counted(share.count, u"message", u"messages"), queue,
                                                                   causetexts::title(messages.cause),
                                                                   decisiontexts::explanation(share)));
            if (share.state != CauseShare::State::Decided || !share.decision)
                continue;
            if (mustStop())
                m_context.out().warn(
                    u"not-started"_s,
                    u"%1 in %2, \"%3\": not started."_s.arg(counted(share.count, u"message", u"messages"), queue,
                                                            causetexts::title(messages.cause)));
            else
                note(co_await carryOut(queue, *share.decision, &messages));
        }
    }

    QCoro::Task<ExitCode> carryOut(QString queue, Decision decision, const SortedMessages *messages)
    {
        CommandOutput &out = m_context.out();
        JsonRecord json;
        json.text("queue", queue)
            .text("cause", messages->cause)
            .number("letters", messages->share.count)
            .raw("decision", StoredDecisions::toJson(decision));
        if (out.isJson())
            out.record(JsonRecord().raw("decided", json.take()).take());
        else
            out.line(u"%1: %2 (%3): %4"_s.arg(queue, causetexts::title(messages->cause),
                                              QString::number(messages->share.count), decisiontexts::line(decision)));

        Broker *broker = m_connection.broker.get();
        PlanChoices choices = decision.choices();
        choices.onlyRepaired = false; // as sorted
        PlanDraft draft(planConnectionOf(m_connection), broker, {.letters = PlannedLetters::of(messages->letters)},
                        choices);
        co_await completeDraft(&m_context, broker, &draft);
        SavedPlan plan = draft.plan();
        plan.head.followsDecisions = true;
        PlanExecution execution(m_context, m_connection, m_mode);
        if (const ExitCode may = co_await execution.checkAllowed(plan.head); may != ExitCode::Done)
            co_return may;
        m_connection.listed = std::make_shared<const LoadedList>(m_list);
        execution.setRecorder([&](qint64 run) {
            note(m_stored.change(queue, decision.cause, [&](CauseNote stored) {
                return withRun(std::move(stored), decision, messages->share.perDay, run);
            }));
        });
        const ExitCode code = co_await execution.execute(plan);
        const PlanCheck *check = execution.check();
        if (!check || check->state() != PlanCheck::State::Finished)
            co_return code;
        m_leftOut += check->leftOutCount();
        if (code == ExitCode::Done)
            dropFromList(plan.letters);
        // Another cause may well be carried out.
        co_return code == ExitCode::Refused && check->leftOutCount() > 0 ? ExitCode::Incomplete : code;
    }

    void dropFromList(const PlannedLetters &done)
    {
        QSet<LetterKey> keys;
        for (size_t row = 0; row < done.size(); ++row)
            keys += done.key(row);
        std::vector<LetterEntry> rest;
        std::ranges::copy_if(*m_list.entries, std::back_inserter(rest),
                             [&keys](const LetterEntry &each) { return !keys.contains(each.key()); });
        m_list.entries = std::make_shared<const EntryList>(std::move(rest));
    }

    CommandContext &m_context;
    CommandConnection &m_connection;
    StoredDecisions m_stored;
    PlanExecution::Mode m_mode;
    LoadedList m_list; //!< of the current queue, without what has been done
    ExitCode m_code = ExitCode::Done;
    qint64 m_decided = 0;
    qint64 m_leftOut = 0;
    qint64 m_waiting = 0;
    qint64 m_undecided = 0;
};

} // namespace

QCoro::Task<ExitCode> redriveDecided(CommandContext *context, PlanExecution::Mode mode)
{
    const auto opened = co_await context->open();
    if (!opened)
        co_return opened.error();
    CommandConnection &connection = **opened;
    auto stored = StoredDecisions::load(*context, connection);
    if (!stored)
        co_return stored.error();
    // Before a DLQ is read, which may count as a delivery.
    if (connection.lock && mode != PlanExecution::Mode::DryRun)
        co_return context->out().fail(ExitCode::Refused, *connection.lock, {.code = u"read-only"_s});

    QStringList queues;
    for (const auto &[queue, causes] : stored->decisions().asKeyValueRange()) {
        const auto acts = [](const Decision &decision) { return decision.kind != Decision::Kind::Wait; };
        if (std::ranges::any_of(causes | std::views::join, acts))
            queues += queue;
    }
    if (const QString named = context->arguments().value(u"queue"_s); !named.isEmpty()) {
        if (const ExitCode known = co_await checkQueue(context, connection.broker.get(), named);
            known != ExitCode::Done)
            co_return known;
        queues.removeIf([name = connection.broker->canonicalName(named).value_or(named)](const QString &queue) {
            return queue != name;
        });
    }
    if (queues.isEmpty())
        context->out().note(
            u"Nothing is decided here. Use `redrive --queue QUEUE --remember`, or a review in the window."_s);
    else if (const ExitCode may = mayList(*context, connection); may != ExitCode::Done)
        co_return may;
    DecidedRedrive redrive(*context, connection, *std::move(stored), mode);
    co_return co_await redrive.run(queues);
}

} // namespace dlo
