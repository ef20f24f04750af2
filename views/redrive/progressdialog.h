// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QDialog>
#include <QHash>
#include <QPointer>

class QTabWidget;

namespace dlo {

class MovePane;
class ProgressPane;
class RunPane;
class Session;

/*! How far the redrives of one connection are, whoever carries them out: the run of this program and the moves of the
   broker, with a tab for each when there are several. Not modal; closing only hides it, the work goes on. Deletes
   itself with its session. objectName "progressDialog". */
class ProgressDialog final : public QDialog
{
    Q_OBJECT
public:
    ProgressDialog(Session *session, QWidget *parent);
    ~ProgressDialog() override;

    [[nodiscard]] Session *session() const;
    [[nodiscard]] RunPane *run() const; //!< the latest; null: there is none
    [[nodiscard]] RunPane *blockingRun() const; //!< one that is open, and neither scheduled nor waiting; may be null
    void addRun(RunPane *pane); //!< takes it over, in place of those that have ended
    //! Gives each move that the session watches a pane.
    void addMoves();
    [[nodiscard]] MovePane *moveOf(const QString &queue) const { return m_moves.value(queue); }

    //! Comes to the front with \a pane; null: with the one that line() tells of.
    void present(ProgressPane *pane = nullptr);
    //! The one that matters most: one that needs the user, else one in progress, else the last to end. May be null.
    [[nodiscard]] ProgressPane *foremost() const;
    //! The status text of foremost(), and how many others are in progress; empty: there is none.
    [[nodiscard]] QString line() const;

Q_SIGNALS:
    void lineChanged();

private:
    void add(ProgressPane *pane);
    [[nodiscard]] QList<ProgressPane *> panes() const;
    [[nodiscard]] QList<ProgressPane *> openPanes() const;

    QPointer<Session> m_session;
    QTabWidget *m_tabs;
    QPointer<RunPane> m_run;
    QHash<QString, MovePane *> m_moves; //!< by queue
};

} // namespace dlo
