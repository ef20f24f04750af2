// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/connections/connectioncontroller.h"

#include "redrive/redriverunner.h"
#include "triage/workspace/namedsecretstore.h"
#include "session/profilestore.h"
#include "triage/workspace/workspace.h"
#include "views/common/dialogparts.h"
#include "views/common/text/visibletext.h"
#include "views/review/send/unlockdialog.h"
#include "views/connections/busyquestion.h"
#include "views/connections/connectiondialog.h"
#include "views/connections/credentialdialog.h"
#include "views/common/windowactions.h"

#include <QLocale>
#include <QMessageBox>
#include <QPointer>
#include <QPushButton>

#include <algorithm>

namespace dlo {

namespace {
using namespace Qt::StringLiterals;

QStringList removalTexts(const Result<int> &unfinished)
{
    QStringList lines{
        ConnectionController::tr("Its address and saved credentials are removed. Nothing changes on the broker.")};
    if (!unfinished)
        lines.append(ConnectionController::tr(
            "The journal cannot be read, so it is unknown whether this broker has unfinished actions."));
    else if (*unfinished > 0)
        lines.append(
            ConnectionController::tr("%Ln action(s) on this broker are incomplete or have an unknown outcome. They "
                                     "stay in the journal and are listed for any connection to the same address.",
                                     nullptr, *unfinished));
    return lines;
}
} // namespace

ConnectionController::ConnectionController(Workspace &workspace, WindowActions &actions, QWidget *window)
    : QObject(window)
    , m_workspace(workspace)
    , m_actions(actions)
    , m_window(window)
{
    connect(actions.newConnection, &QAction::triggered, this, [this] { openDialog({}); });
    connect(actions.editConnection, &QAction::triggered, this, [this] { openDialog(m_selected); });
    connect(actions.removeConnection, &QAction::triggered, this, [this] { askRemoval(); });
    connect(actions.connectNow, &QAction::triggered, this, [this] { connectTo(m_selected); });
    connect(actions.disconnectNow, &QAction::triggered, this, [this] { disconnectFrom(m_selected); });
    connect(actions.unlock, &QAction::triggered, this, &ConnectionController::askUnlock);
    connect(actions.lock, &QAction::triggered, this, [this] {
        if (Session *session = m_workspace.current())
            session->writeLock().lock();
    });
    connect(&workspace, &Workspace::secretNeeded, this, &ConnectionController::noteSecretNeeded);
    connect(&workspace, &Workspace::accountNotBound, this, &ConnectionController::failed);
    connect(&workspace, &Workspace::currentChanged, this, &ConnectionController::reflect);
    // Later, when the window shows it.
    connect(&workspace, &Workspace::currentChanged, this, &ConnectionController::askNextSecret, Qt::QueuedConnection);
    connect(&workspace, &Workspace::sessionClosing, this,
            [this](const Session *session) { forgetSecretNeeded(session->profile().id); });
    connect(&workspace, &Workspace::sessionClosing, this, &ConnectionController::reflect, Qt::QueuedConnection);
    connect(&workspace.profiles(), &ProfileStore::changed, this, &ConnectionController::reflect);
    connect(this, &ConnectionController::attempted, this, [this] { m_unasked.clear(); });
    workspace.forEachSession(this, &ConnectionController::watch);
    reflect();
}

void ConnectionController::setSelected(const QString &profileId)
{
    m_selected = profileId;
    reflect();
}

void ConnectionController::watch(Session *session)
{
    connect(session, &Session::stateChanged, this, &ConnectionController::reflect);
    connect(session, &Session::permissionsChanged, this, &ConnectionController::reflect);
    connect(session, &Session::stateChanged, this, [this, session] {
        if (session->state() == Session::State::Connecting && !session->error())
            forgetSecretNeeded(session->profile().id); // opened anew, perhaps with another credential
        if (session->isReady())
            m_unasked.remove(session->profile().id);
    });
    reflect();
}

void ConnectionController::reflect()
{
    const ConnectionProfile *profile = m_workspace.profiles().find(m_selected);
    const Session *selected = m_workspace.session(m_selected);
    const Session *current = m_workspace.current();
    const bool open
        = selected && (selected->state() == Session::State::Ready || selected->state() == Session::State::Connecting);
    const auto unless = [](bool possible, const QString &reason) { return possible ? QString() : reason; };
    const QString noneSelected = tr("Select a connection in the tree.");
    const QString noneOpen = tr("No connection is open.");
    WindowActions::permit(m_actions.connectNow,
                          profile ? unless(!open, tr("This connection is already open.")) : noneSelected);
    WindowActions::permit(m_actions.disconnectNow,
                          unless(selected != nullptr, profile ? tr("This connection is not open.") : noneSelected));
    for (QAction *action : {m_actions.editConnection, m_actions.removeConnection})
        WindowActions::permit(
            action, profile ? unless(!profile->temporary, tr("This connection is temporary.")) : noneSelected);
    WindowActions::permit(m_actions.refresh, unless(current != nullptr, noneOpen));
    WindowActions::permit(m_actions.unlock,
                          current ? unless(current->writeLock().isLocked(), tr("This connection is not locked."))
                                  : noneOpen);
    const bool unlocked = current && !current->writeLock().isLocked() && current->writeLock().unlockedFor().count() > 0;
    WindowActions::permit(m_actions.lock,
                          current ? unless(unlocked, tr("This connection has not been unlocked.")) : noneOpen);
}

void ConnectionController::connectTo(const QString &profileId)
{
    if (profileId.isEmpty())
        return;
    Q_EMIT attempted();
    Session *session = m_workspace.session(profileId);
    if (session && session->state() == Session::State::Ready)
        return m_workspace.setCurrent(session);
    if (session)
        m_workspace.setCurrent(session); // its secret may have to be asked for
    m_workspace.open(profileId);
}

void ConnectionController::connectWithoutAsking(const QString &profileId)
{
    m_unasked.insert(profileId);
    m_workspace.open(profileId);
}

void ConnectionController::reconnect()
{
    m_unasked.clear();
    Session *session = m_workspace.current();
    if (!session)
        return;
    // Another credential or other files may be there by now; anything else is tried again as it was.
    const auto &error = session->error();
    const bool anew = error && (error->kind == ErrorKind::Auth || error->kind == ErrorKind::Tls);
    if (session->state() == Session::State::Failed && anew)
        m_workspace.open(session->profile().id);
    else
        session->refresh();
}

void ConnectionController::askRebind()
{
    const Session *session = m_workspace.current();
    if (!session)
        return;
    auto *box = questionBox(
        "rebindQuestion", QMessageBox::Question, tr("Rebind connection"),
        tr("Use “%1” for the broker that its address leads to now?").arg(visible(session->profile().name)), m_window);
    box->setInformativeText(tr("Do this only if the broker was rebuilt or renamed. If a tunnel leads to the wrong "
                               "place, correct the tunnel."));
    QPushButton *rebind = addAnswer(box, "rebindConfirm", tr("&Rebind"));
    connect(rebind, &QPushButton::clicked, this, [this, id = session->profile().id] {
        Q_EMIT attempted();
        if (const Result<void> result = m_workspace.rebind(id); !result)
            Q_EMIT failed(result.error());
    });
    box->open();
}

void ConnectionController::openDialog(const QString &profileId)
{
    const ConnectionProfile *existing = m_workspace.profiles().find(profileId);
    auto *dialog = new ConnectionDialog(m_workspace, existing ? *existing : ConnectionProfile{}, m_window);
    connect(dialog, &ConnectionDialog::saved, this,
            [this](const QString &id, const std::optional<Credential> &credential) {
                Q_EMIT attempted();
                if (credential)
                    m_workspace.open(id, *credential,
                                     false); // saving has put it into the keychain already, if that was wished
                else
                    m_workspace.open(id);
            });
    dialog->open();
}

//! A run that waits would end with its connection, without a word.
void ConnectionController::askToLeaveRun(const QString &profileId, const RedriveRunner &run)
{
    if (m_window->findChild<QMessageBox *>(u"openRunQuestion"_s))
        return;
    const auto &counts = run.counts();
    const QLocale locale;
    const auto what = run.state() == RedriveRunner::State::Ready
        ? tr("A run of %Ln message(s) is scheduled on this connection.", nullptr, int(counts.matched()))
        : tr("A run on this connection is paused at %1 of %2.")
              .arg(locale.toString(counts.ended()), locale.toString(counts.matched()));
    auto *box = questionBox("openRunQuestion", QMessageBox::Question, tr("Disconnect"), what, m_window);
    box->setInformativeText(
        tr("If you disconnect, no more messages are sent. You can resume the run later under “History”."));
    auto *close = addAnswer(box, "openRunClose", tr("&Disconnect"));
    connect(close, &QPushButton::clicked, this, [this, profileId] { this->close(profileId); });
    box->open();
}

void ConnectionController::disconnectFrom(const QString &profileId)
{
    if (!m_workspace.isBusy(profileId)) {
        for (const auto &[session, run] : m_workspace.openRuns()) {
            if (session == m_workspace.session(profileId))
                return askToLeaveRun(profileId, *run);
        }
    }
    close(profileId);
}

//! Or asks, while something is under way.
void ConnectionController::close(const QString &profileId)
{
    if (m_workspace.close(profileId))
        return;
    for (auto *asked : m_window->findChildren<BusyQuestion *>()) {
        if (asked->profileId() == profileId)
            asked->deleteLater();
    }
    auto *question = new BusyQuestion(m_workspace, profileId, m_window); // deletes itself
    connect(question, &BusyQuestion::closeNow, this, [this, profileId](bool anyway) {
        const auto closed
            = m_workspace.close(profileId, anyway ? Workspace::Closing::Anyway : Workspace::Closing::WhenIdle);
        if (!closed)
            Q_EMIT failed(closed.error());
    });
}

QCoro::Task<void> ConnectionController::askRemoval()
{
    const QPointer<ConnectionController> self(this);
    const QString id = m_selected;
    if (!m_workspace.profiles().find(id))
        co_return;
    const auto unfinished = co_await m_workspace.unfinished(id);
    if (!self)
        co_return;
    const ConnectionProfile *profile = m_workspace.profiles().find(id);
    if (profile && !m_window->findChild<QMessageBox *>(u"removeConnectionQuestion"_s))
        askRemoval(*profile, unfinished);
}

void ConnectionController::askRemoval(const ConnectionProfile &profile, const Result<int> &unfinished)
{
    auto *box = questionBox("removeConnectionQuestion", QMessageBox::Question, tr("Remove connection"),
                            tr("Remove the connection “%1”?").arg(visible(profile.name)), m_window);
    box->setInformativeText(removalTexts(unfinished).join(u"\n\n"_s));
    QPushButton *remove = addAnswer(box, "removeConnectionConfirm", tr("&Remove"));
    connect(remove, &QPushButton::clicked, this, [this, id = profile.id] {
        Q_EMIT attempted();
        if (const Result<void> result = m_workspace.remove(id); !result)
            Q_EMIT failed(result.error());
    });
    box->open();
}

void ConnectionController::noteSecretNeeded(const QString &profileId, const std::optional<Error> &reason)
{
    if (m_unasked.contains(profileId))
        return;
    if (m_credentialDialog && m_credentialDialog->profileId() == profileId)
        return askNextSecret();
    const auto known = std::ranges::find(m_needed, profileId, &Needed::profileId);
    if (known == m_needed.end())
        m_needed.append({profileId, reason});
    else
        known->reason = reason;
    askNextSecret();
}

void ConnectionController::forgetSecretNeeded(const QString &profileId)
{
    m_needed.removeIf([&profileId](const Needed &needed) { return needed.profileId == profileId; });
}

//! One that is not open at all was to be opened by the person just now.
bool ConnectionController::isToBeAsked(const QString &profileId) const
{
    const Session *open = m_workspace.session(profileId);
    return open == nullptr || open == m_workspace.current();
}

void ConnectionController::askNextSecret()
{
    if (m_credentialDialog)
        return raiseWindow(m_credentialDialog);
    const auto next
        = std::ranges::find_if(m_needed, [this](const Needed &needed) { return isToBeAsked(needed.profileId); });
    if (next == m_needed.end())
        return;
    const Needed needed = m_needed.takeAt(next - m_needed.begin());
    askSecret(needed.profileId, needed.reason);
}

void ConnectionController::askSecret(const QString &profileId, const std::optional<Error> &reason)
{
    const ConnectionProfile *profile = m_workspace.profiles().find(profileId);
    if (!profile)
        return askNextSecret();
    m_credentialDialog = new CredentialDialog(*profile, reason, m_window); // deletes itself when closed
    connect(m_credentialDialog, &CredentialDialog::confirmed, this,
            [this](const QString &id, const Credential &credential, bool remember) {
                Q_EMIT attempted();
                m_workspace.namedSecrets().set(id, credential.named, remember);
                if (credential.secret.isEmpty())
                    m_workspace.open(id);
                else
                    m_workspace.open(id, credential, remember);
            });
    // A closed one lives until the event loop turns.
    connect(m_credentialDialog, &QDialog::finished, this, [this] {
        m_credentialDialog.clear();
        QMetaObject::invokeMethod(this, &ConnectionController::askNextSecret, Qt::QueuedConnection);
    });
    m_credentialDialog->open();
}

void ConnectionController::askUnlock()
{
    Session *session = m_workspace.current();
    if (!session || !session->writeLock().isLocked())
        return;
    auto *dialog = new UnlockDialog(session, m_window); // deletes itself
    dialog->open();
}

} // namespace dlo
