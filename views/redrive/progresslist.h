// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QHash>
#include <QObject>
#include <QPointer>

class QWidget;

namespace dlo {

class MovePane;
class ProgressPane;
class RunPane;
class Session;

/*! The runs and server-side redrives of one connection, each with its pane. The panes stay hidden until the History
    page shows one. Deletes itself and them with the session. */
class ProgressList final : public QObject
{
    Q_OBJECT
public:
    ProgressList(Session *session, QWidget *window);
    ~ProgressList() override;

    [[nodiscard]] Session *session() const;
    [[nodiscard]] RunPane *run() const; //!< the latest; may be null
    [[nodiscard]] RunPane *blockingRun() const; //!< one that is open, and neither scheduled nor waiting; may be null
    void addRun(RunPane *pane); //!< takes ownership, and deletes the runs that have ended
    //! Gives each move that the session watches a pane.
    void addMoves();
    [[nodiscard]] MovePane *moveOf(const QString &queue) const { return m_moves.value(queue); }
    [[nodiscard]] QList<ProgressPane *> panes() const;

    //! The one that matters most: one that needs the user, else one in progress, else the last to end. May be null.
    [[nodiscard]] ProgressPane *foremost() const;
    //! The status text of foremost(), and how many others are in progress; empty if there is none.
    [[nodiscard]] QString line() const;

Q_SIGNALS:
    void lineChanged();

private:
    void add(ProgressPane *pane);
    [[nodiscard]] QList<ProgressPane *> openPanes() const;

    QPointer<Session> m_session;
    QWidget *m_window;
    QList<QPointer<ProgressPane>> m_panes;
    QPointer<RunPane> m_run;
    QHash<QString, MovePane *> m_moves; //!< by queue
};

} // namespace dlo
