// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/redrive/fixes/causereviewcontroller.h"

#include "base/core/job.h"
#include "triage/repair/causestep.h"
#include "triage/repair/typicalmessage.h"
#include "triage/notes/decisionstore.h"
#include "session/heldfixes.h"
#include "session/session.h"
#include "triage/workspace/workspace.h"
#include "views/overview/causes/overviewcausetexts.h"
#include "views/redrive/combinedredrivecontroller.h"
#include "views/review/send/questiondialog.h"
#include "views/common/text/visibletext.h"
#include "triage/decisions/coverage.h"

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

//! What was read on one connection.
struct ConnectionReading
{
    FoundLetters base = {};
    QueueReading reading = {};
    FixSources fixes = {};
};

//! The messages of \a part as they are now. A decision that has returned to the user meanwhile is not among them.
std::vector<const SortedMessages *> messagesOf(const CausePart &part, const ConnectionReading &connection)
{
    const QueueReading &reading = connection.reading;
    std::vector<const SortedMessages *> found;
    if (part.profileId != connection.base.connection)
        return found;
    if (const auto sorted = reading.sorted.find(part.queue); sorted != reading.sorted.end()) {
        for (const SortedMessages &each : sorted->second) {
            const bool isSame = part.share.reason == CauseShare::Reason::NotChecked
                ? !each.share.decision
                : each.share.id() == part.share.id();
            if (each.cause == part.cause.text && isSame
                && (part.share.state != CauseShare::State::Decided || each.share.state == part.share.state))
                found.push_back(&each);
        }
    }
    return found;
}

//! False if there is nothing to review.
bool chooseAction(FoundLetters &found, CauseRequest::Kind kind, FixSources fixes)
{
    if (kind == CauseRequest::Kind::Delete)
        found.choices.action = RedriveAction::Remove;
    if (kind != CauseRequest::Kind::Fix)
        return true;
    fixes.shown = typicalMessage(oldestLetter(found.letters), found.letters, fixes.rules.decoder());
    const auto offer = findFixOffer(fixes, std::vector<LetterEntry>(found.letters.begin(), found.letters.end()),
                                    std::atomic_bool(false));
    if (!offer || offer->question || offer->matching == 0 || offer->fix.change.isNone())
        return false;
    found.choices = {
        .action = RedriveAction::Republish, .name = offer->fix.name, .change = offer->fix.change, .onlyRepaired = true};
    return true;
}

//! For a new action on \a cause: one line, or none. For a worker.
std::vector<FoundLetters> linesOf(const OverviewCause &cause, CauseRequest::Kind kind,
                                  const ConnectionReading &connection)
{
    FoundLetters found = connection.base;
    std::vector<LetterEntry> letters;
    std::vector<CausePart> parts;
    for (const CausePart &part : cause.parts) {
        for (const SortedMessages *messages : messagesOf(part, connection)) {
            const Decision decision = messages->share.decision.value_or(Decision());
            letters.insert(letters.end(), messages->letters.begin(), messages->letters.end());
            parts.push_back(part);
            found.filter = decision.filter;
            found.remembers = !decision.plan.isEmpty();
        }
    }
    found.letters = std::move(letters);
    found.subtitle = overviewcausetexts::where(parts);
    if (parts.empty() || !chooseAction(found, kind, connection.fixes))
        return {};
    return {std::move(found)};
}

//! One line for each DecidedPlan of each DLQ, with only the messages of \a causes. For a worker.
std::vector<FoundLetters> decidedLinesOf(const std::vector<OverviewCause> &causes, const ConnectionReading &connection)
{
    std::map<QString, std::vector<SortedMessages>> byQueue;
    QSet<const SortedMessages *> taken;
    for (const OverviewCause &cause : causes) {
        for (const CausePart &part : cause.parts) {
            for (const SortedMessages *messages : messagesOf(part, connection)) {
                if (taken.contains(messages) || !messages->share.decision || messages->share.decision->plan.isEmpty())
                    continue;
                taken += messages;
                // The user may also review a decision that waits, or that has returned.
                byQueue[part.queue].emplace_back(*messages).share.state = CauseShare::State::Decided;
            }
        }
    }
    std::map<QString, std::vector<LetterEntry>> listed;
    if (const auto &all = connection.reading.all) {
        for (const LetterEntry &entry : *all)
            listed[entry.queue()].push_back(entry);
    }
    std::vector<FoundLetters> lines;
    for (const auto &[queue, sorted] : byQueue) {
        const auto all = std::make_shared<const EntryList>(std::move(listed[queue]));
        for (DecidedPlan &plan : DecidedPlan::ofQueue(sorted)) {
            FoundLetters &line = lines.emplace_back(connection.base);
            line.all = all;
            line.letters = plan.letters();
            line.remembers = std::ranges::any_of(plan.decided(), &awaitsFirstReview, &SortedMessages::share);
            line.decided = std::move(plan);
        }
    }
    return lines;
}

void nameDecidedLine(FoundLetters &line, const DecidedPlan &plan, const QHash<QString, QString> &causeTitles)
{
    QStringList causes;
    size_t fixes = 0;
    for (const SortedMessages &messages : plan.decided()) {
        causes += causeTitles.value(messages.cause);
        fixes += messages.share.decision && messages.share.decision->kind == Decision::Kind::Fix ? 1 : 0;
    }
    causes.removeDuplicates();
    QString title = CauseReviewController::tr("Redrive from %1");
    if (plan.deletes())
        title = plan.letters().front().letter().isLogRecord() ? CauseReviewController::tr("Discard in %1")
                                                              : CauseReviewController::tr("Delete in %1");
    else if (fixes > 0)
        title = fixes == plan.decided().size() ? CauseReviewController::tr("Fix in %1")
                                               : CauseReviewController::tr("Fix and redrive in %1");
    line.title = title.arg(visible(plan.letters().front().queue()));
    line.subtitle = causes.join(u" · "_s);
    line.causeTitles = causeTitles;
}

//! The lines of a new action have \a request's only cause.
void nameLines(std::vector<FoundLetters> &lines, const CauseRequest &request, bool namesConnections)
{
    QHash<QString, QString> causeTitles;
    for (const OverviewCause &cause : request.causes) {
        for (const CausePart &part : cause.parts)
            causeTitles.insert(part.cause.text, overviewcausetexts::title(cause));
    }
    for (FoundLetters &line : lines) {
        if (line.decided)
            nameDecidedLine(line, *line.decided, causeTitles);
        else
            line.title = overviewcausetexts::title(request.causes.front());
        if (namesConnections)
            line.subtitle.prepend(visible(line.connectionName) + u" › "_s);
    }
}

} // namespace

CauseReviewController::CauseReviewController(Workspace &workspace, DecisionStore &notes,
                                             CombinedRedriveController &reviews, QWidget *window)
    : QObject(window)
    , m_workspace(workspace)
    , m_notes(notes)
    , m_reviews(reviews)
    , m_window(window)
{ }

//! True if a question was opened, which repeats the request.
bool CauseReviewController::askForConsent(const CauseRequest &request, const QMap<QString, QStringList> &queues)
{
    for (const QString &profileId : queues.keys()) {
        Session *session = m_workspace.session(profileId);
        if (!session || session->info().capabilities.reading != ReadEffect::Received || session->hasReadConsent()
            || session->loader().isReadingAllowed())
            continue;
        auto *question
            = new QuestionDialog({.name = u"causeRead"_s,
                                  .title = tr("Read messages"),
                                  .subject = sentences::connection(session->profile()),
                                  .lines = {tr("The review reads %Ln DLQ(s). That briefly hides the messages from "
                                               "other consumers, and counts as a delivery of each.",
                                               nullptr, int(queues[profileId].size()))},
                                  .confirm = tr("&Read")},
                                 session, m_window);
        connect(
            question, &ConfirmationDialog::confirmed, session,
            [this, session, request] {
                session->loader().allowReading();
                review(request);
            },
            Qt::QueuedConnection);
        question->open();
        return true;
    }
    return false;
}

FixSources CauseReviewController::fixSourcesOf(Session &session) const
{
    return {.saved = m_notes.offeredFixes(session.decisionScope()),
            .rules = RepublishRules::of(session.client()),
            .held = session.heldFixes().fixes()};
}

QStringList CauseReviewController::problemsIn(const QueueReading &reading) const
{
    QStringList problems;
    for (const auto &[queue, error] : reading.errors)
        problems += tr("Could not read %1: %2").arg(visible(queue), sentences::ofError(error).what);
    for (const QString &queue : reading.partlyRead)
        problems += tr("Only a part of %1 could be read.").arg(visible(queue));
    return problems;
}

QCoro::Task<> CauseReviewController::review(CauseRequest request)
{
    QMap<QString, QStringList> queues; // by profile ID
    for (const OverviewCause &cause : request.causes) {
        for (const CausePart &part : cause.parts) {
            if (!queues[part.profileId].contains(part.queue))
                queues[part.profileId] += part.queue;
        }
    }
    if (m_isReading || askForConsent(request, queues))
        co_return;
    const QPointer self(this);
    m_isReading = true;
    Q_EMIT progressed(tr("Reading the messages for the review…"));
    std::vector<std::pair<QPointer<Session>, QCoro::Task<QueueReading>>> reads;
    for (const auto &[profileId, names] : std::as_const(queues).asKeyValueRange()) {
        if (Session *session = m_workspace.session(profileId); session && session->isReady())
            reads.emplace_back(session, readQueues(session, &m_notes, names));
    }
    std::vector<ConnectionReading> connections;
    QStringList problems;
    for (auto &[session, read] : reads) {
        QueueReading reading = co_await read;
        if (!self || !session)
            continue;
        problems += problemsIn(reading);
        connections.push_back({{.connection = session->profile().id,
                                .connectionName = session->profile().name,
                                .broker = session->broker(),
                                .readAt = reading.startedAt,
                                .notice = problemsIn(reading).join(u' '),
                                .all = reading.all},
                               std::move(reading),
                               fixSourcesOf(*session)});
    }
    std::vector<FoundLetters> found = co_await onWorker([request, connections] {
        std::vector<FoundLetters> lines;
        for (const ConnectionReading &connection : connections) {
            std::ranges::move(request.kind == CauseRequest::Kind::Review
                                  ? decidedLinesOf(request.causes, connection)
                                  : linesOf(request.causes.front(), request.kind, connection),
                              std::back_inserter(lines));
        }
        return lines;
    });
    if (!self)
        co_return;
    m_isReading = false;
    Q_EMIT progressed({});
    nameLines(found, request, connections.size() > 1);
    if (!problems.isEmpty())
        Q_EMIT notified(Banner::Kind::Warning, {problems.mid(0, 3).join(u' '), {}});
    else if (found.empty() && request.kind == CauseRequest::Kind::Fix)
        Q_EMIT messagesRequested(request.causes.front());
    else if (found.empty())
        Q_EMIT notified(Banner::Kind::Info, {tr("These messages have left the DLQ, or need a new decision."), {}});
    m_reviews.review(found,
                     request.kind == CauseRequest::Kind::Review ? tr("Review decided causes")
                                                                : tr("Review a cause on several connections"));
}

} // namespace dlo
