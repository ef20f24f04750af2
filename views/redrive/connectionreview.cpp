// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/redrive/connectionreview.h"
#include <QCheckBox>

#include "base/core/job.h"
#include "redrive/plan/foundplan.h"
#include "session/profilestore.h"
#include "triage/workspace/workspace.h"
#include "views/redrive/bulkredrivecontroller.h"
#include "views/review/planreview.h"
#include "views/review/send/preflightpanel.h"
#include "views/review/send/reviewdialog.h"
#include "views/common/text/sentences.h"
#include "views/redrive/decisionlist.h"
#include "views/review/rememberform.h"

#include <QVBoxLayout>

#include <algorithm>

namespace dlo {

namespace {

struct PreparedLine
{
    FoundPlan plan = {};
    std::optional<DecidedPlan> decided = std::nullopt;
    bool hasDrafts = false;
};

std::optional<DecidedPlan> withoutUnticked(const std::optional<DecidedPlan> &all, const QSet<int> &unticked)
{
    if (!all || unticked.isEmpty())
        return all;
    std::vector<SortedMessages> ticked;
    for (int row = 0; const SortedMessages &messages : all->decided()) {
        if (!unticked.contains(row++))
            ticked.push_back(messages);
    }
    return DecidedPlan(std::move(ticked));
}

QSet<LetterKey> keysOfPlanned(const PlannedLetters &letters)
{
    QSet<LetterKey> keys;
    for (size_t row = 0; row < letters.size(); ++row)
        keys += letters.key(row);
    return keys;
}

} // namespace

ConnectionReview::ConnectionReview(FoundLetters found, Workspace &workspace, BulkRedriveController &redrives,
                                   QWidget *window)
    : QObject(window)
    , m_found(std::move(found))
    , m_session(workspace.session(m_found.connection))
    , m_redrives(&redrives)
    , m_window(window)
{
    for (const ConnectionProfile &profile : workspace.profiles().profiles()) {
        if (profile.id == m_found.connection) {
            m_found.connectionName = profile.name;
            m_environment = profile.environment;
        }
    }
    if (!m_session)
        return;
    for (const auto signal : {&Session::stateChanged, &Session::permissionsChanged, &Session::brokerChanged})
        connect(m_session, signal, this, &ConnectionReview::refresh);
    connect(&redrives, &BulkRedriveController::lineChanged, this, &ConnectionReview::refresh);
    refresh();
}

Session *ConnectionReview::session() const
{
    return m_session;
}

PlanReview *ConnectionReview::review() const
{
    return m_review;
}

void ConnectionReview::refresh()
{
    if (m_stage == Stage::Waiting && obstacle().isEmpty())
        prepare();
    if (m_review) {
        const QString text = obstacle();
        m_review->setObstacle(text.isEmpty() && isLocked() ? sentences::whyNot(Reason::ReadOnlyConnection) : text);
    }
    Q_EMIT changed();
}

void ConnectionReview::prepare()
{
    m_stage = Stage::Preparing;
    m_identity = m_session->info().identity.toString();
    onWorker([found = m_found, can = m_session->info().capabilities, queues = m_session->queues(),
              drafts = m_session->letters().drafts(), unticked = m_unticked, deleted = m_deletedFirst] {
        PreparedLine line{.decided = withoutUnticked(found.decided, unticked)};
        const LetterList &letters = line.decided ? line.decided->letters() : found.letters;
        line.plan = planFound(letters, found.readAt, can, queues, found.all);
        line.plan.letters = line.plan.letters.withSentEarlier(keysOfPlanned(deleted));
        line.hasDrafts = std::ranges::any_of(
            letters, [&drafts](const LetterEntry &entry) { return drafts.contains(entry.key()); });
        return line;
    }).then(this, [this, number = ++m_preparation](const PreparedLine &prepared) {
        if (number != m_preparation)
            return;
        const auto &[plan, decided, hasDrafts] = prepared;
        m_stage = obstacle().isEmpty() ? Stage::Reviewing : Stage::Waiting;
        if (m_stage == Stage::Waiting)
            return refresh();
        QStringList notices{m_found.notice};
        if (plan.impliedSources > 0)
            notices += tr("%Ln message(s) name no source and return to the only source of their DLQ.", nullptr,
                          int(plan.impliedSources));
        if (hasDrafts)
            notices += tr("Your drafts are not sent.");
        m_notice = notices.join(u' ').trimmed();
        m_planned = plan.letters;
        m_decided = decided;
        adopt(new PlanReview(decided ? decided->choices() : m_found.choices, m_planned, m_session, m_window));
    });
}

void ConnectionReview::restart()
{
    ++m_preparation;
    m_stage = Stage::Waiting;
    if (const QPointer<PlanReview> old = std::exchange(m_review, nullptr))
        old->dialog()->reject();
    refresh();
}

void ConnectionReview::setDeletedFirst(const PlannedLetters &deleted)
{
    if (std::exchange(m_deletedFirst, deleted).size() != deleted.size())
        restart();
}

void ConnectionReview::showDecisions(PlanReview &review)
{
    if (!m_decided)
        return;
    const std::vector<CauseShare> continued = m_decided->continued();
    if (continued.size() == 1)
        review.rememberForm()->offer(m_redrives->notes(), continued.front().decision.value_or(Decision()).filter);
    if (!continued.empty())
        review.rememberForm()->setContinued(m_decided->decided().front().letters.front().queue(), continued);

    auto *list = new DecisionList(m_found, m_unticked, review.dialog());
    review.dialog()->fields().insertWidget(0, list);
    connect(list, &DecisionList::toggled, this, [this](int row, bool isTicked) {
        if (isTicked)
            m_unticked.remove(row);
        else
            m_unticked.insert(row);
        m_toggled = row;
        restart();
    });
    if (const auto row = std::exchange(m_toggled, std::nullopt)) {
        list->setCurrentRow(*row);
        QMetaObject::invokeMethod(list, qOverload<>(&QWidget::setFocus), Qt::QueuedConnection);
    }
}

void ConnectionReview::adopt(PlanReview *review)
{
    m_review = review;
    ReviewDialog *dialog = review->dialog();
    m_redrives->equip(review);
    RememberForm *remember = review->rememberForm();
    remember->offer(m_redrives->notes(), m_found.filter);
    showDecisions(*review);
    remember->box().setChecked(m_found.remembers && !review->draft().change().specification().decrypted);
    dialog->setNotice(m_notice);
    connect(review, &PlanReview::changed, this, &ConnectionReview::changed);
    connect(dialog, &ReviewDialog::exportRequested, this, &ConnectionReview::exportRequested);
    connect(dialog, &QDialog::finished, this, [this, review] {
        if (m_review == review)
            m_review = nullptr;
        QMetaObject::invokeMethod(this, &ConnectionReview::changed, Qt::QueuedConnection); // a replacement may follow
    });
    connect(dialog, &ReviewDialog::switchRequested, this, [this, remember](RedriveAction other) {
        m_found.remembers = remember->box().isChecked();
        if (m_session)
            adopt(new PlanReview(PlanChoices{.action = other, .followsDecisions = m_decided.has_value()}, m_planned,
                                 m_session, m_window));
    });
    connect(review, &PlanReview::replacementRequested, this, [this](const SavedPlan &plan) {
        m_decided.reset();
        if (m_session && !plan.letters.empty())
            adopt(new PlanReview(plan, m_session, m_window));
    });
    Q_EMIT reviewCreated();
    refresh();
}

bool ConnectionReview::isLocked() const
{
    return m_session->policy().may(m_session->policy().preferredRedrive(), nullptr).reason
        == Reason::ReadOnlyConnection;
}

QString ConnectionReview::obstacle() const
{
    if (!m_session || !m_redrives || !m_session->isReady())
        return tr("Not connected to the broker.");
    if (m_session->broker() != m_found.broker || m_session->info().identity.contradicts(m_identity))
        return tr("The connection now leads to another broker. Search again.");
    if (m_session->isUnreachable())
        return tr("The broker is not responding.");
    if (m_redrives->hasOpenRun(m_session))
        return tr("Another run is in progress on this connection.");
    return {};
}

ConnectionReview::Status ConnectionReview::status() const
{
    if (const QString text = obstacle(); !text.isEmpty())
        return {State::LeftOut, text};
    if (m_stage == Stage::Reviewing && !m_review) // as after a failure mapping was accepted
        return {State::LeftOut, tr("The search results are out of date. Search again.")};
    if (isLocked())
        return {State::Locked, sentences::whyNot(Reason::ReadOnlyConnection)};
    if (!m_review || m_review->isChecking())
        return {};
    const PreflightReport *report = m_review->dialog()->preflight().report();
    if (const QString text = m_review->whyNot(); !text.isEmpty() || !report)
        return {State::LeftOut, text};
    return {.state = State::Ready,
            .ready = report->ready(),
            .removes = m_review->action() == RedriveAction::Remove,
            .warnings
            = report->findings.warnings() - std::ssize(m_review->dialog()->preflight().planCheck()->leftOut())};
}

} // namespace dlo
