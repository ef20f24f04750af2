// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/error.h"

#include <QCoroTask>
#include <QDialog>

class QCheckBox;
class QLineEdit;

namespace dlo {

class Banner;
class PlainLabel;
class TeamItems;
class Workspace;

/*! Joins a team, shows its state, and leaves it. Deletes itself when closed; what it has started goes on. Object names:
    teamDialog, teamAddress, teamPassword, teamSharesHistory, teamJoin, teamUpload, teamLeave, teamState, teamOnline,
    teamOutcome. */
class TeamDialog final : public QDialog
{
    Q_OBJECT
public:
    TeamDialog(Workspace &workspace, QWidget *parent);

private:
    void refresh();
    void begin(const QString &work);
    void end(const std::optional<Error> &error = std::nullopt);
    QCoro::Task<> join();
    QCoro::Task<> upload();
    void askToUpload();
    void askToLeave();
    QCoro::Task<> leave();

    Workspace &m_workspace;
    PlainLabel *m_state;
    PlainLabel *m_online;
    QLineEdit *m_address;
    QLineEdit *m_password;
    QCheckBox *m_sharesHistory;
    TeamItems *m_items;
    Banner *m_outcome;
    QPushButton *m_join;
    QPushButton *m_upload;
    QPushButton *m_leave;
    bool m_isBusy = false;
};

} // namespace dlo
