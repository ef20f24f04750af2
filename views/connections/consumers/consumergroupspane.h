// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "session/consumergroupmodel.h"
#include "views/connections/consumers/deadletteractions.h"

#include <QPointer>
#include <QTimer>
#include <QWidget>

class QStackedLayout;
class QTableView;
class QToolButton;

namespace dlo {

class PlainLabel;
class Session;

/*! The table of consumer groups, with the actions on the selected group's dead letters as buttons and as a context
   menu. Polls the broker only while it is visible. objectName "consumerGroupsPane". */
class ConsumerGroupsPane final : public QWidget
{
    Q_OBJECT
public:
    explicit ConsumerGroupsPane(QWidget *parent = nullptr);
    ~ConsumerGroupsPane() override;

    //! Shows the groups of \a queue (empty: of all queues) and selects \a group, if there is one. Null: no connection.
    void setScope(Session *session, const QString &queue, const QString &group);
    [[nodiscard]] QString selectedQueue() const;
    [[nodiscard]] QString selectedGroup() const; //!< empty: none
    [[nodiscard]] DeadLetterActions &groupActions() { return m_actions; }
    //! What an action is waiting for, shown with a Cancel button; empty: nothing.
    void setProgress(const QString &text);

Q_SIGNALS:
    void selectionChanged();
    void cancelRequested();
    void blockingMessageRequested(const dlo::Blockage &blockage);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;
    void showEvent(QShowEvent *event) override;
    void hideEvent(QHideEvent *event) override;

private:
    void buildTable();
    void showMenu(const QPoint &at);
    void sizeColumns();
    void updateUi();
    void showDeadLetterParts(bool shown);
    void updateNote();
    void updateBlockedCells();
    void activateRow();
    [[nodiscard]] QString whyEmpty() const;
    [[nodiscard]] QModelIndex selectedRow() const;

    ConsumerGroupModel m_model;
    DeadLetterActions m_actions;
    QPointer<Session> m_session;
    QString m_progress;
    QTableView *m_table;
    PlainLabel *m_empty;
    QStackedLayout *m_stack;
    PlainLabel *m_note;
    QToolButton *m_cancel;
    QTimer m_sizing;
};

} // namespace dlo
