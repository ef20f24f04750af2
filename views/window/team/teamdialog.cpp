// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/window/team/teamdialog.h"

#include "triage/workspace/workspace.h"
#include "views/common/banner.h"
#include "views/common/dialogparts.h"
#include "views/common/growtofit.h"
#include "views/common/namedparts.h"
#include "views/common/text/teamtexts.h"
#include "views/common/text/visibletext.h"
#include "views/review/send/questiondialog.h"
#include "views/window/team/teamitems.h"

#include <QCheckBox>
#include <QFormLayout>
#include <QLineEdit>
#include <QPushButton>

using namespace Qt::StringLiterals;

namespace dlo {

TeamDialog::TeamDialog(Workspace &workspace, QWidget *parent)
    : QDialog(parent)
    , m_workspace(workspace)
    , m_state(wrappedLabel("teamState", this))
    , m_online(wrappedLabel("teamOnline", this))
    , m_address(namedWidget<QLineEdit>("teamAddress", this))
    , m_password(namedWidget<QLineEdit>("teamPassword", this))
    , m_sharesHistory(checkBox("teamSharesHistory", tr("&Upload my earlier history"), this))
    , m_items(new TeamItems(workspace.team(), this))
    , m_outcome(hiddenBanner("teamOutcome", this))
    , m_join(plainButton("teamJoin", {}, this))
    , m_upload(plainButton("teamUpload", tr("Upload earlier &history…"), this))
    , m_leave(plainButton("teamLeave", tr("&Leave team…"), this))
{
    setUpDialog(this, "teamDialog", tr("Team"));
    m_address->setPlaceholderText(u"postgresql://anna@db.example.com/dlo"_s);
    m_password->setEchoMode(QLineEdit::Password);
    m_password->setPlaceholderText(tr("Kept in the keychain"));

    auto *form = new QFormLayout;
    form->addRow(tr("&Database:"), m_address);
    form->addRow(tr("&Password:"), m_password);
    form->addRow(QString(), m_sharesHistory);
    auto *buttons = dialogButtons(this, QDialogButtonBox::Close, &TeamDialog::join);
    buttons->addButton(m_join, QDialogButtonBox::AcceptRole);
    buttons->addButton(m_leave, QDialogButtonBox::ResetRole);
    buttons->addButton(m_upload, QDialogButtonBox::ResetRole);

    QVBoxLayout *column = dialogColumn(this);
    column->addWidget(m_state);
    column->addLayout(form);
    column->addWidget(m_online);
    column->addWidget(m_items, 1);
    column->addWidget(m_outcome);
    column->addStretch();
    column->addWidget(buttons);
    setMinimumWidth(96 * fontMetrics().averageCharWidth());

    connect(m_upload, &QPushButton::clicked, this, &TeamDialog::askToUpload);
    connect(m_leave, &QPushButton::clicked, this, &TeamDialog::askToLeave);
    connect(m_items, &TeamItems::failed, this, &TeamDialog::end);
    connect(&workspace.team(), &Team::changed, this, &TeamDialog::refresh);
    refresh();
    (workspace.team().status().isMember ? m_password : m_address)->setFocus();
}

void TeamDialog::refresh()
{
    const Team &team = m_workspace.team();
    const Team::Status &status = team.status();
    QStringList state{status.isMember ? teamtexts::state(status)
                                      : tr("A team shares its decisions, notes and history in a PostgreSQL database. "
                                           "Payloads and credentials stay on this computer.")};
    if (status.error)
        state += visible(teamtexts::outage(status));
    if (status.error && status.unsent > 0)
        state += tr("The team does not have %Ln of your change(s) yet.", nullptr, int(status.unsent));
    m_state->setText(state.join(u'\n'));

    QStringList online;
    for (const Team::Presence &each : team.colleagues())
        online += tr("%1 on %2", "a person and a computer").arg(visible(each.who), visible(each.computer));
    online.removeDuplicates();
    const QString others = online.isEmpty() ? tr("Nobody else is online.") : tr("Online: %1").arg(online.join(", "_L1));
    showLine(m_online, status.isCurrent ? others : QString());

    if (status.address && m_address->text() != status.address->text())
        m_address->setText(status.address->text());
    const bool asksForPassword = !status.isMember || status.error;
    m_address->setReadOnly(status.address || m_isBusy);
    setFormRowVisible(m_password, asksForPassword);
    setFormRowVisible(m_sharesHistory, !status.isMember);
    m_join->setText(status.isMember ? tr("&Reconnect") : tr("&Join"));
    m_join->setVisible(asksForPassword);
    m_join->setDefault(asksForPassword);
    m_upload->setVisible(status.isCurrent);
    m_leave->setVisible(status.isMember);
    for (QPushButton *button : {m_join, m_upload, m_leave})
        button->setEnabled(!m_isBusy);
    m_items->refresh();
    growToFit(*this);
}

void TeamDialog::begin(const QString &work)
{
    m_isBusy = true;
    m_outcome->show(Banner::Kind::Info, {work, {}});
    refresh();
}

void TeamDialog::end(const std::optional<Error> &error)
{
    m_isBusy = false;
    if (error)
        m_outcome->show(Banner::Kind::Error,
                        {visible(teamtexts::failure(*error)),
                         error->kind == ErrorKind::Auth ? tr("Check the user name and the password.") : QString()});
    else
        m_outcome->dismiss();
    refresh();
}

QCoro::Task<> TeamDialog::join()
{
    const auto address = TeamAddress::parse(m_address->text().trimmed());
    if (!address) {
        m_outcome->show(Banner::Kind::Error, {address.error(), {}});
        co_return growToFit(*this);
    }
    const QPointer self(this);
    const QPointer workspace(&m_workspace);
    const Secret password(m_password->text().toUtf8());
    const bool wasMember = m_workspace.team().status().isMember;
    const bool sharesHistory = !wasMember && m_sharesHistory->isChecked();
    begin(tr("Connecting…"));
    Result<void> done = co_await workspace->team().join(*address, password);
    // The first exchange may fail after the database has accepted the password.
    const bool isAccepted = workspace && (done || (!wasMember && workspace->team().status().isMember));
    Result<void> kept;
    if (isAccepted && !password.isEmpty())
        kept = co_await workspace->secrets().write(address->keychainEntry(), password);
    if (isAccepted && sharesHistory && workspace)
        done = co_await workspace->team().shareHistory();
    if (!self)
        co_return;
    if (isAccepted)
        m_password->clear();
    end(done ? std::nullopt : std::optional(done.error()));
    if (done && !kept) {
        m_outcome->show(Banner::Kind::Warning,
                        {tr("The keychain did not take the password."),
                         tr("Enter it here after each start, or set DLO_TEAM_PASSWORD.")});
        growToFit(*this);
    }
}

void TeamDialog::askToUpload()
{
    auto *question = new QuestionDialog(
        {.name = u"teamUpload"_s,
         .title = tr("Upload earlier history"),
         .subject = m_address->text(),
         .lines = {tr("Your team gets your actions from before you joined, with the names of the messages and your "
                      "reasons, but no payloads. You cannot take this back.")},
         .confirm = tr("&Upload")},
        nullptr, this);
    connect(question, &ConfirmationDialog::confirmed, this, &TeamDialog::upload);
    question->open();
}

QCoro::Task<> TeamDialog::upload()
{
    const QPointer self(this);
    begin(tr("Uploading…"));
    const auto done = co_await m_workspace.team().shareHistory();
    if (!self)
        co_return;
    if (!done)
        co_return end(done.error());
    end();
    m_outcome->show(Banner::Kind::Success, {tr("Your team has your earlier history."), {}});
    growToFit(*this);
}

void TeamDialog::askToLeave()
{
    auto *question = new QuestionDialog(
        {.name = u"teamLeave"_s,
         .title = tr("Leave team"),
         .subject = m_address->text(),
         .lines = {tr("You and your colleagues no longer see each other's work, and can send the same messages twice."),
                   tr("What has been shared stays with the team and on this computer.")},
         .confirm = tr("&Leave")},
        nullptr, this);
    connect(question, &ConfirmationDialog::confirmed, this, &TeamDialog::leave);
    question->open();
}

QCoro::Task<> TeamDialog::leave()
{
    const QPointer self(this);
    const QPointer workspace(&m_workspace);
    const auto address = m_workspace.team().status().address;
    begin(tr("Leaving…"));
    const auto done = co_await workspace->team().leave();
    if (!workspace)
        co_return;
    const bool isBehind = workspace->team().status().unsent > 0;
    workspace->team().start(); // for the next team, or this one if leaving has failed
    if (done && address)
        std::ignore = co_await workspace->secrets().remove(address->keychainEntry()); // there may be none
    if (!self)
        co_return;
    end(done ? std::nullopt : std::optional(done.error()));
    if (done && isBehind) {
        m_outcome->show(Banner::Kind::Warning,
                        {tr("The team could not be given your latest actions. They stay in your history."), {}});
        growToFit(*this);
    }
}

} // namespace dlo
