// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/fixes/causereviewcontroller.h"

#include "decisions/decisionwatch.h"
#include "repair/causestep.h"
#include "session/groupnotes.h"
#include "session/heldfixes.h"
#include "session/savedfixes.h"
#include "session/session.h"
#include "session/workspace.h"
#include "views/causes/overviewcausetexts.h"
#include "views/redrive/combinedredrivecontroller.h"
#include "views/send/questiondialog.h"
#include "views/text/decisiontexts.h"
#include "views/text/visibletext.h"

#include <QCoroFuture>
#include <QtConcurrentRun>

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

struct ReviewLine
{
    FoundLetters found = {};
    QByteArray plan = {}; //!< Decision::plan
    std::vector<LetterEntry> letters = {};
    std::vector<CausePart> parts = {};
};

//! The messages of \a part as they are now. A decision that has returned to the user meanwhile is not among them.
std::vector<const SortedMessages *> messagesOf(const CausePart &part, const QueueReading &reading)
{
    std::vector<const SortedMessages *> found;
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
    fixes.shown = oldestLetter(found.letters);
    const auto offer = findFixOffer(fixes, std::vector<LetterEntry>(found.letters.begin(), found.letters.end()),
                                    std::atomic_bool(false));
    if (!offer || offer->question || offer->matching == 0 || offer->fix.change.isNone())
        return false;
    found.choices = {
        .action = RedriveAction::Republish, .name = offer->fix.name, .change = offer->fix.change, .onlyRepaired = true};
    return true;
}

//! One for each cause and plan. For a worker.
std::vector<FoundLetters> linesOf(const OverviewCause &cause, CauseRequest::Kind kind,
                                  const ConnectionReading &connection)
{
    std::vector<ReviewLine> lines;
    for (const CausePart &part : cause.parts) {
        for (const SortedMessages *messages : part.profileId == connection.base.connection
                 ? messagesOf(part, connection.reading)
                 : std::vector<const SortedMessages *>()) {
            const Decision decision = messages->share.decision.value_or(Decision());
            const bool continues = kind == CauseRequest::Kind::Review;
            const QByteArray plan = continues ? decision.plan : QByteArray();
            auto line = std::ranges::find(lines, plan, &ReviewLine::plan);
            if (line == lines.end())
                line = lines.insert(line, {connection.base, plan});
            line->letters.insert(line->letters.end(), messages->letters.begin(), messages->letters.end());
            line->parts.push_back(part);
            line->found.filter = decision.filter;
            line->found.remembers = !continues && !decision.plan.isEmpty();
            if (continues) {
                line->found.choices = decision.choices();
                line->found.continued.push_back({part.queue, decision, messages->share.perDay});
            }
        }
    }
    std::vector<FoundLetters> found;
    for (ReviewLine &line : lines) {
        line.found.letters = std::move(line.letters);
        line.found.subtitle = overviewcausetexts::where(line.parts);
        if (chooseAction(line.found, kind, connection.fixes))
            found.push_back(std::move(line.found));
    }
    return found;
}

} // namespace

CauseReviewController::CauseReviewController(Workspace &workspace, GroupNotes &notes, SavedFixes &fixes,
                                             CombinedRedriveController &reviews, QWidget *window)
    : QObject(window)
    , m_workspace(workspace)
    , m_notes(notes)
    , m_fixes(fixes)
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
    FixSources sources{
        .saved = m_fixes.fixes(), .rules = RepublishRules::of(session.client()), .held = session.heldFixes().fixes()};
    std::ranges::copy(fixesOf(m_notes.decisions(session)), std::back_inserter(sources.saved));
    return sources;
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
    m_notes.load();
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
    auto making = QtConcurrent::run([request, connections] {
        std::vector<std::pair<size_t, FoundLetters>> lines;
        for (size_t at = 0; at < request.causes.size(); ++at) {
            for (const ConnectionReading &connection : connections) {
                for (FoundLetters &line : linesOf(request.causes[at], request.kind, connection))
                    lines.emplace_back(at, std::move(line));
            }
        }
        return lines;
    });
    auto lines = co_await qCoro(making).takeResult();
    if (!self)
        co_return;
    m_isReading = false;
    Q_EMIT progressed({});
    std::vector<FoundLetters> found;
    for (auto &[at, line] : lines) {
        line.title = overviewcausetexts::title(request.causes[at]);
        if (connections.size() > 1)
            line.subtitle.prepend(visible(line.connectionName) + u" › "_s);
        if (!line.continued.empty())
            line.subtitle.prepend(decisiontexts::line(line.continued.front().decision) + u" · "_s);
        found.push_back(std::move(line));
    }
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
