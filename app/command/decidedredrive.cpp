// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/decidedredrive.h"

#include "command/causejson.h"
#include "command/counted.h"
#include "command/draft/draftcompletion.h"
#include "command/jsonrecord.h"
#include "command/queuecheck.h"
#include "triage/notes/decisionstore.h"
#include "redrive/preflight/plancheck.h"
#include "views/common/text/causetexts.h"
#include "views/common/text/decisiontexts.h"
#include "triage/decisions/decidedplan.h"
#include "command/resolvejob.h"
#include "command/decidedreading.h"
#include "triage/decisions/reviewedcauses.h"

#include <ranges>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

//! Carries out the decisions of one connection, a queue at a time. Errors have been reported when they are returned.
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
        for (const QString &queue : std::as_const(queues)) {
            if (mustStop()) {
                m_context.out().warn(u"not-started"_s,
                                     u"%1 was not read, and its decisions were not carried out."_s.arg(queue));
                continue;
            }
            const LetterQuery query{.queue = queue, .whateverItDoes = m_context.arguments().has(u"read-anyway"_s)};
            auto reading = co_await readDecided(&m_context, &m_connection, query, Returned::AreTriedAgain);
            note(reading ? reading->isComplete ? ExitCode::Done : ExitCode::Incomplete : reading.error());
            if (reading)
                co_await runQueue(queue, *std::move(reading));
        }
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
    void note(ExitCode code) { m_code = worse(m_code, code); }

    [[nodiscard]] bool mustStop() const
    {
        return m_context.isInterrupted() || m_code == ExitCode::Unknown || m_context.out().isBroken();
    }

    QCoro::Task<> runQueue(QString queue, DecidedReading reading)
    {
        for (const SortedMessages &messages : reading.sorted)
            count(queue, messages);
        m_list = reading.list;
        m_deleted.clear();
        m_handled.clear();
        for (const DecidedPlan &plan : DecidedPlan::ofQueue(reading.sorted)) {
            const bool starts = !mustStop();
            for (const SortedMessages &messages : plan.decided()) {
                if (starts)
                    announce(queue, messages);
                else
                    warn(u"not-started"_s, queue, messages, u"not started."_s);
            }
            if (starts)
                note(co_await carryOut(queue, &plan));
        }
        if (m_mode != PlanExecution::Mode::DryRun)
            recordLeftBehind(queue, reading.sorted);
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

    QCoro::Task<ExitCode> carryOut(QString queue, const DecidedPlan *decided)
    {
        Broker *broker = m_connection.broker.get();
        PlanDraft draft(planConnectionOf(m_connection), broker,
                        {.letters = PlannedLetters::of(decided->letters()).withSentEarlier(m_deleted)},
                        decided->choices());
        co_await completeDraft(&m_context, broker, &draft);
        const SavedPlan plan = draft.plan();
        PlanExecution execution(m_context, m_connection, m_mode);
        if (const ExitCode may = co_await execution.checkAllowed(plan.head); may != ExitCode::Done)
            co_return may;
        m_connection.listed = std::make_shared<const LoadedList>(m_list);
        execution.setRecorder([&](qint64 run) {
            m_context.decisions().changeDecisions(m_context.decisionScope(m_connection), queue,
                                                  std::bind_front(addRun, decided->continued(), run));
        });
        const ExitCode code = co_await execution.execute(plan);
        m_handled += execution.handled();
        const PlanCheck *check = execution.check();
        if (!check || check->state() != PlanCheck::State::Finished)
            co_return code;
        const QHash<LetterKey, QString> leftOut = decided->leftOut(*check);
        m_leftOut += leftOut.size();
        if (decided->deletes() && (code == ExitCode::Done || code == ExitCode::Incomplete))
            dropFromList(decided->letters(), leftOut);
        // Another plan may well be carried out.
        co_return !leftOut.isEmpty() && (code == ExitCode::Done || code == ExitCode::Refused) ? ExitCode::Incomplete
                                                                                              : code;
    }

    //! Stores which decided messages are still in the DLQ, so that they count as undecided until the next run.
    void recordLeftBehind(const QString &queue, const std::vector<SortedMessages> &sorted)
    {
        QSet<quint64> left;
        for (const SortedMessages &messages : sorted) {
            for (const LetterEntry &entry : messages.letters) {
                if (messages.share.state == CauseShare::State::Decided && !m_handled.contains(entry.key()))
                    left += FailureRecord::idOf(entry);
            }
        }
        m_context.decisions().setLeftBehind(m_context.decisionScope(m_connection), queue, left);
        if (!left.isEmpty())
            note(ExitCode::Incomplete);
    }

    //! Also in a dry run, so that no redrive counts as overtaking them.
    void dropFromList(const LetterList &deleted, const QHash<LetterKey, QString> &leftOut)
    {
        for (const LetterEntry &entry : deleted) {
            if (const LetterKey key = entry.key(); !leftOut.contains(key))
                m_deleted += key;
        }
        std::vector<LetterEntry> rest;
        std::ranges::copy_if(*m_list.entries, std::back_inserter(rest),
                             [this](const LetterEntry &each) { return !m_deleted.contains(each.key()); });
        m_list.entries = std::make_shared<const EntryList>(std::move(rest));
    }

    CommandContext &m_context;
    CommandConnection &m_connection;
    PlanExecution::Mode m_mode;
    LoadedList m_list; //!< of the current queue, without m_deleted
    QSet<LetterKey> m_deleted;
    QSet<LetterKey> m_handled; //!< by the runs of the current queue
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
