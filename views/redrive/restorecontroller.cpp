// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/redrive/restorecontroller.h"

#include "journal/entries/priorremoval.h"
#include "journal/entries/runentries.h"
#include "session/brokerkey.h"
#include "session/profilestore.h"
#include "triage/workspace/workspace.h"
#include "views/redrive/bulkredrivecontroller.h"
#include "views/review/planreview.h"
#include "views/review/send/questiondialog.h"
#include "views/review/send/reopenprogress.h"
#include "views/review/send/reviewdialog.h"
#include "views/common/text/restoretexts.h"
#include "views/review/send/unlockdialog.h"

#include <QProgressDialog>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

bool reachesBrokerOf(const Session &session, const JournalEntry &entry)
{
    return session.isReady() && session.isBrokerOf(entry.broker, entry.account)
        && !session.info().identity.contradicts(entry.account);
}

} // namespace

RestoreController::RestoreController(Workspace &workspace, BulkRedriveController &redrives, QWidget *window)
    : QObject(window)
    , m_workspace(workspace)
    , m_redrives(redrives)
    , m_window(window)
{
    connect(&redrives, &BulkRedriveController::undoRequested, this, [this](const RunRecord &run) {
        bringBackRun(run.id, canRestore(run) ? Purpose::Restore : Purpose::Redrive);
    });
    workspace.forEachSession(this, &RestoreController::watch);
}

bool RestoreController::canRestore(const RunRecord &run)
{
    return run.action == RedriveAction::Remove && !run.isWorkedOn && run.counts.of(RowState::Done) > 0
        && restoreMethodOf(run.broker, run.firstLetter) != RestoreMethod::None;
}

void RestoreController::restore(const std::vector<qint64> &entryIds)
{
    load({entryIds.begin(), entryIds.end()}, Purpose::Restore);
}

void RestoreController::redrive(const std::vector<qint64> &entryIds)
{
    load({entryIds.begin(), entryIds.end()}, Purpose::Redrive);
}

void RestoreController::undoDelete(const LetterKey &letter)
{
    if (const Session *session = m_workspace.current())
        loadDelete(session->broker(), letter);
}

void RestoreController::watch(Session *session)
{
    connect(
        session, &Session::stateChanged, this, [this, id = session->profile().id] { reviewIfConnected(id); },
        Qt::QueuedConnection);
}

QCoro::Task<> RestoreController::bringBackRun(qint64 runId, Purpose purpose)
{
    const QPointer self(this);
    const auto ids = co_await runentries::ids(&m_workspace.journal(), runId);
    if (self && ids)
        load(*ids, purpose);
    else if (self)
        Q_EMIT notified(Banner::Kind::Error, sentences::ofError(ids.error()));
}

QCoro::Task<> RestoreController::loadDelete(QString broker, LetterKey letter)
{
    const QPointer self(this);
    const auto removal = co_await priorRemoval(&m_workspace.journal(), broker, letter);
    if (!self)
        co_return;
    if (!removal)
        Q_EMIT notified(Banner::Kind::Error, sentences::ofError(removal.error()));
    else if (const auto &found = *removal)
        load({found->entry},
             restoreMethodOf(broker, letter) == RestoreMethod::None ? Purpose::Redrive : Purpose::Restore);
    else // it has been reopened
        connectFor({.leftOut = {{TrashSelection::LeftOut::AlreadyBack, 1}}});
}

QCoro::Task<> RestoreController::load(QList<qint64> ids, Purpose purpose)
{
    const QPointer self(this);
    const quint64 request = ++m_request;
    m_waiting.reset();
    const QPointer progress(new QProgressDialog(tr("Loading messages…"), tr("Cancel"), 0, int(ids.size()), m_window));
    progress->setMinimumDuration(500);
    const std::function<bool(qsizetype)> proceed = [self, request, progress](qsizetype done) {
        if (!self || self->m_request != request || !progress || progress->wasCanceled())
            return false;
        progress->setValue(int(done));
        return true;
    };
    auto selection = co_await TrashSelection::read(&m_workspace.journal(), std::move(ids), purpose, proceed);
    const bool isWanted = proceed(0);
    delete progress;
    if (isWanted && selection)
        connectFor(*std::move(selection));
    else if (isWanted)
        Q_EMIT notified(Banner::Kind::Error, sentences::ofError(selection.error()));
}

void RestoreController::connectFor(TrashSelection selection)
{
    if (selection.letters.empty()) {
        Q_EMIT notified(Banner::Kind::Warning, restoretexts::nothingToDo(selection));
        return;
    }
    const QString profileId = connectionFor(selection.first);
    if (profileId.isEmpty()) {
        Q_EMIT notified(Banner::Kind::Warning, restoretexts::noConnection(selection.first.connectionName));
        return;
    }
    if (Session *session = m_workspace.session(profileId); session && session->isReady())
        return review(*session, std::move(selection));
    m_waiting = Waiting{std::move(selection), profileId, QDeadlineTimer(std::chrono::minutes(2))};
    Q_EMIT connectRequested(profileId);
}

QString RestoreController::connectionFor(const JournalEntry &entry) const
{
    const Session *own = m_workspace.session(entry.connection);
    if (own && own->isReady() ? reachesBrokerOf(*own, entry) : bool(m_workspace.profiles().find(entry.connection)))
        return entry.connection;
    for (const Session *session : m_workspace.sessions()) {
        if (reachesBrokerOf(*session, entry))
            return session->profile().id;
    }
    for (const ConnectionProfile &profile : m_workspace.profiles().profiles()) {
        if (brokerKey(profile) == entry.broker)
            return profile.id;
    }
    return {};
}

void RestoreController::reviewIfConnected(const QString &profileId)
{
    Session *session = m_workspace.session(profileId);
    if (!m_waiting || m_waiting->profileId != profileId || !session
        || (!session->isReady() && session->state() != Session::State::Failed))
        return;
    Waiting waiting = std::move(*m_waiting);
    m_waiting.reset();
    if (waiting.until.hasExpired())
        return;
    if (session->isReady())
        review(*session, std::move(waiting.selection));
    else if (const auto &error = session->error())
        Q_EMIT notified(Banner::Kind::Error, sentences::ofError(*error));
}

void RestoreController::review(Session &session, TrashSelection selection)
{
    const JournalEntry &entry = selection.first;
    if (!reachesBrokerOf(session, entry)) {
        Q_EMIT notified(Banner::Kind::Warning, restoretexts::noConnection(entry.connectionName));
        return;
    }
    m_workspace.setCurrent(&session);
    if (session.writeLock().isLocked()) {
        auto *unlock = new UnlockDialog(&session, m_window); // deletes itself when closed
        const auto proceed
            = [this, owner = QPointer(&session), kept = std::make_shared<TrashSelection>(std::move(selection))] {
                  if (owner)
                      review(*owner, std::move(*kept));
              };
        connect(unlock, &QDialog::accepted, this, proceed, Qt::QueuedConnection);
        return unlock->open();
    }
    const bool restores = selection.purpose == Purpose::Restore;
    if (restores && restoreMethodOf(entry.broker, entry.letter) == RestoreMethod::Reopen)
        return askToReopen(session, std::move(selection));
    const QString notice = restoretexts::notice(selection);
    auto *planReview = new PlanReview(PlanChoices{.action = RedriveAction::Push, .copy = {.restores = restores}},
                                      std::move(selection.letters), &session, m_window);
    planReview->dialog()->setNotice(notice);
    m_redrives.review(planReview);
}

void RestoreController::askToReopen(Session &session, TrashSelection selection)
{
    const auto count = int(selection.letters.size());
    const auto guard = [owner = QPointer(&session), entry = selection.first] {
        return sentences::whyNot(owner && reachesBrokerOf(*owner, entry) ? owner->policy().mayReopen().reason
                                                                         : Reason::NotProbed);
    };
    auto *dialog = new QuestionDialog({.name = u"reopen"_s,
                                       .title = restoretexts::title(count),
                                       .subject = sentences::connection(session.profile()),
                                       .lines = {restoretexts::notice(selection)},
                                       .confirm = restoretexts::confirm(count),
                                       .whyNot = guard},
                                      &session, m_window); // deletes itself when closed
    connect(dialog, &ConfirmationDialog::confirmed, this,
            [this, owner = QPointer(&session), shared = std::make_shared<const TrashSelection>(std::move(selection))] {
                reopen(owner, shared);
            });
    dialog->open();
}

QCoro::Task<> RestoreController::reopen(QPointer<Session> session, std::shared_ptr<const TrashSelection> selection)
{
    const QPointer self(this);
    const auto keyAt = [selection](size_t at) { return selection->letters[at].key(); };
    const auto [kind, message]
        = co_await reopenWithProgress(session, selection->letters.size(), keyAt, Reopening::Discarded, m_window);
    if (self)
        Q_EMIT notified(kind, message);
}

} // namespace dlo
