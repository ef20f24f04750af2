// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/decidedredrive.h"

#include "base/core/turns.h"
#include "command/causejson.h"
#include "command/counted.h"
#include "command/draft/draftcompletion.h"
#include "command/jsonrecord.h"
#include "command/queuecheck.h"
#include "triage/notes/decisionstore.h"
#include "redrive/pacing/runreach.h"
#include "redrive/preflight/plancheck.h"
#include "views/common/text/causetexts.h"
#include "views/common/text/decisiontexts.h"
#include "triage/decisions/decidedplan.h"
#include "command/resolvejob.h"
#include "command/decidedreading.h"
#include "triage/decisions/reviewedcauses.h"

#include <deque>
#include <ranges>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

/*! Carries out the decisions of one connection. The runs of independent queues go side by side, but their results are
    printed a queue at a time. Errors have been reported when they are returned. */
class DecidedRedrive
{
public:
    DecidedRedrive(CommandContext &context, CommandConnection &connection, PlanExecution::Mode mode)
        : m_context(context)
        , m_connection(connection)
        , m_mode(mode)
    { }

    QCoro::Task<ExitCode> run(QStringList queues)
    {
        const CommandArguments &arguments = m_context.arguments();
        const bool isSideBySide = m_mode == PlanExecution::Mode::Run && queues.size() > 1 && !arguments.has(u"rate"_s)
            && !arguments.has(u"at-once"_s);
        for (const QString &queue : std::as_const(queues)) {
            RunReach reach{.queues = {queue}, .isKnown = isSideBySide};
            co_await awaitRuns(&reach);
            if (mustStop()) {
                m_context.out().warn(u"not-started"_s,
                                     u"%1 was not read, and its decisions were not carried out."_s.arg(queue));
                continue;
            }
            const LetterQuery query{.queue = queue, .whateverItDoes = arguments.has(u"read-anyway"_s)};
            auto reading = co_await readDecided(&m_context, &m_connection, query, Returned::AreTriedAgain);
            note(reading ? reading->isComplete ? ExitCode::Done : ExitCode::Incomplete : reading.error());
            if (!reading)
                continue;
            Work work{.queue = queue, .section = m_started.size(), .reading = *std::move(reading)};
            work.plans = DecidedPlan::ofQueue(work.reading.sorted);
            if (isSideBySide)
                reach.unite(co_await reachOf(&work.plans));
            co_await awaitRuns(&reach);
            m_started.push_back({reach, runQueue(std::move(work))});
        }
        for (Started &each : m_started)
            co_await each.task;
        note(co_await m_context.syncDecisions());
        JsonRecord json;
        json.number("decided", m_decided)
            .number("leftOut", m_leftOut)
            .number("waiting", m_waiting)
            .number("undecided", m_undecided);
        m_context.out().result(u"%1 decided, of which %2 left out; %3 waiting; %4 undecided."_s
                                   .arg(counted(m_decided, u"message", u"messages"))
                                   .arg(m_leftOut)
                                   .arg(m_waiting)
                                   .arg(m_undecided),
                               json.takeAs("decisions"));
        co_return m_context.isInterrupted() && m_code == ExitCode::Done ? ExitCode::Failed : m_code;
    }

private:
    //! For one queue.
    struct Work
    {
        QString queue = {};
        size_t section = 0; //!< of the output
        DecidedReading reading = {}; //!< its list is without \c deleted
        std::vector<DecidedPlan> plans = {};
        QSet<LetterKey> deleted = {};
        QSet<LetterKey> handled = {};
    };
    struct Started
    {
        RunReach reach;
        QCoro::Task<> task;
    };

    void note(ExitCode code) { m_code = worse(m_code, code); }

    [[nodiscard]] bool mustStop() const
    {
        return m_context.isInterrupted() || m_code == ExitCode::Unknown || m_context.out().isBroken();
    }

    QCoro::Task<RunReach> reachOf(const std::vector<DecidedPlan> *plans)
    {
        RunReach reach;
        for (const DecidedPlan &each : *plans) {
            const PlanChoices &choices = each.choices();
            const SavedPlan plan{.head = {.action = choices.action.value_or(RedriveAction::Republish),
                                          .to = choices.to,
                                          .copy = choices.copy,
                                          .parts = choices.parts},
                                 .letters = PlannedLetters::of(each.letters())};
            reach.unite(co_await RunReach::of(m_connection.broker.get(), plan));
        }
        co_return reach;
    }

    //! Until there is room for a queue with this \a reach.
    QCoro::Task<> awaitRuns(const RunReach *reach)
    {
        for (size_t at = 0; at < m_started.size(); ++at) {
            if (at + RunReach::mostRuns <= m_started.size() || m_started[at].reach.overlaps(*reach))
                co_await m_started[at].task;
        }
    }

    QCoro::Task<> runQueue(Work given)
    {
        Work work = std::move(given); // a parameter would last as long as the task
        const QString &queue = work.queue;
        for (const SortedMessages &messages : work.reading.sorted)
            count(queue, messages);
        for (const DecidedPlan &plan : work.plans) {
            co_await Turns::enter(m_checks);
            m_context.out().setSection(work.section);
            const bool starts = !mustStop();
            for (const SortedMessages &messages : plan.decided()) {
                if (starts)
                    announce(queue, messages);
                else
                    warn(u"not-started"_s, queue, messages, u"not started."_s);
            }
            if (starts)
                note(co_await carryOut(&work, &plan));
            else
                Turns::leave(m_checks);
        }
        if (m_mode != PlanExecution::Mode::DryRun)
            recordLeftBehind(work);
        m_context.out().endSection(work.section);
    }

    void count(const QString &queue, const SortedMessages &messages)
    {
        const CauseShare &share = messages.share;
        if (share.state == CauseShare::State::Decided) {
            m_decided += share.count;
        } else if (share.state == CauseShare::State::Waiting) {
            m_waiting += share.count;
        } else {
            m_undecided += share.count;
            if (share.reason != CauseShare::Reason::None) // a cause without a decision is not this command's job
                note(ExitCode::Incomplete);
            warn(u"needs-decision"_s, queue, messages,
                 share.reason == CauseShare::Reason::None ? u"Nothing is decided for this cause."_s
                                                          : decisiontexts::explanation(share));
        }
    }

    void warn(const QString &code, const QString &queue, const SortedMessages &messages, const QString &text)
    {
        m_context.out().warn(code,
                             u"%1 in %2, \"%3\": %4"_s.arg(counted(messages.share.count, u"message", u"messages"),
                                                           queue, causetexts::title(messages.cause), text));
    }

    void announce(const QString &queue, const SortedMessages &messages)
    {
        const Decision decision = messages.share.decision.value_or(Decision());
        JsonRecord json;
        json.text("queue", queue)
            .text("cause", messages.cause)
            .number("letters", messages.share.count)
            .raw("decision", decisionJson(decision));
        m_context.out().result(u"%1: %2 (%3): %4"_s.arg(queue, causetexts::title(messages.cause),
                                                        QString::number(messages.share.count),
                                                        decisiontexts::line(decision)),
                               json.takeAs("decided"));
    }

    //! Leaves m_checks when the run starts, or else at its end.
    QCoro::Task<ExitCode> carryOut(Work *work, const DecidedPlan *decided)
    {
        auto leaving = [turns = m_checks] { Turns::leave(turns); };
        std::optional<QScopeGuard<decltype(leaving)>> turn(leaving);
        Broker *broker = m_connection.broker.get();
        PlanDraft draft(planConnectionOf(m_connection), broker,
                        {.letters = PlannedLetters::of(decided->letters()).withSentEarlier(work->deleted)},
                        decided->choices());
        co_await completeDraft(&m_context, broker, &draft);
        const SavedPlan plan = draft.plan();
        PlanExecution execution(m_context, m_connection, m_mode);
        if (const ExitCode may = co_await execution.checkAllowed(plan.head); may != ExitCode::Done)
            co_return may;
        m_connection.listed = std::make_shared<const LoadedList>(work->reading.list);
        execution.setRecorder([&](qint64 run) {
            m_context.decisions().changeDecisions(m_context.decisionScope(m_connection), work->queue,
                                                  std::bind_front(addRun, decided->continued(), run));
            turn.reset();
        });
        const ExitCode code = co_await execution.execute(plan);
        work->handled += execution.handled();
        const PlanCheck *check = execution.check();
        if (!check || check->state() != PlanCheck::State::Finished)
            co_return code;
        const QHash<LetterKey, QString> leftOut = decided->leftOut(*check);
        m_leftOut += leftOut.size();
        if (decided->deletes() && (code == ExitCode::Done || code == ExitCode::Incomplete))
            dropFromList(*work, decided->letters(), leftOut);
        // Another plan may well be carried out.
        co_return !leftOut.isEmpty() && (code == ExitCode::Done || code == ExitCode::Refused) ? ExitCode::Incomplete
                                                                                              : code;
    }

    //! Stores which decided messages are still in the DLQ, so that they count as undecided until the next run.
    void recordLeftBehind(const Work &work)
    {
        QSet<quint64> left;
        for (const SortedMessages &messages : work.reading.sorted) {
            for (const LetterEntry &entry : messages.letters) {
                if (messages.share.state == CauseShare::State::Decided && !work.handled.contains(entry.key()))
                    left += FailureRecord::idOf(entry);
            }
        }
        m_context.decisions().setLeftBehind(m_context.decisionScope(m_connection), work.queue, left);
        if (!left.isEmpty())
            note(ExitCode::Incomplete);
    }

    //! Also in a dry run, so that no redrive counts as overtaking them.
    static void dropFromList(Work &work, const LetterList &deleted, const QHash<LetterKey, QString> &leftOut)
    {
        for (const LetterEntry &entry : deleted) {
            if (const LetterKey key = entry.key(); !leftOut.contains(key))
                work.deleted += key;
        }
        std::vector<LetterEntry> rest;
        std::ranges::copy_if(*work.reading.list.entries, std::back_inserter(rest),
                             [&work](const LetterEntry &each) { return !work.deleted.contains(each.key()); });
        work.reading.list.entries = std::make_shared<const EntryList>(std::move(rest));
    }

    CommandContext &m_context;
    CommandConnection &m_connection;
    PlanExecution::Mode m_mode;
    std::deque<Started> m_started;
    std::shared_ptr<Turns> m_checks = std::make_shared<Turns>(); //!< they share CommandConnection::listed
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
    if (const ExitCode loaded = co_await context->syncDecisions(); loaded != ExitCode::Done)
        co_return loaded;
    const DecisionsByQueue decisions = context->decisions().decisions(context->decisionScope(connection));
    // Before a DLQ is read, which may count as a delivery.
    if (connection.lock && mode != PlanExecution::Mode::DryRun)
        co_return context->out().fail(ExitCode::Refused, *connection.lock, {.code = u"read-only"_s});
    if (mode != PlanExecution::Mode::DryRun)
        co_await ResolveJob::finishReturned(context, &connection);

    QStringList queues;
    for (const auto &[queue, causes] : decisions.asKeyValueRange()) {
        const auto acts = [](const Decision &decision) {
            return decision.kind != Decision::Kind::Wait || !decision.unreadable.isEmpty();
        };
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
    if (queues.isEmpty() && !decisions.isEmpty())
        context->out().note(u"No decision sends or deletes anything here, so no DLQ was read or counted."_s);
    else if (queues.isEmpty())
        context->out().note(
            u"Nothing is decided here. Use `redrive --queue QUEUE --remember`, or a review in the window."_s);
    else if (const ExitCode may = mayList(*context, connection); may != ExitCode::Done)
        co_return may;
    DecidedRedrive redrive(*context, connection, mode);
    co_return co_await redrive.run(queues);
}

} // namespace dlo
