// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/plannedletters.h"
#include "session/connectionprofile.h"
#include "views/redrive/foundletters.h"

#include <QObject>
#include <QPointer>

class QWidget;

namespace dlo {

class BulkRedriveController;
class PlanReview;
class Session;
class Workspace;

/*! One line of a combined review: some messages of one connection. It makes the PlanReview once the connection is
   ready, replaces it when the user chooses a remedy, and says whether the run may start. The caller shows the review.
    GUI thread. */
class ConnectionReview final : public QObject
{
    Q_OBJECT
public:
    enum class State : std::uint8_t
    {
        Checking,
        Ready,
        Locked,
        LeftOut
    };
    struct Status
    {
        State state = State::Checking;
        QString reason = {}; //!< for Locked and LeftOut
        qsizetype ready = 0; //!< messages that the run would process
        bool removes = false; //!< they are discarded instead of redriven
        qsizetype warnings = 0; //!< about the messages that go

        bool operator==(const Status &) const = default;
    };

    //! \a window is the parent of this object, and at first of its reviews.
    ConnectionReview(FoundLetters found, Workspace &workspace, BulkRedriveController &redrives, QWidget *window);

    [[nodiscard]] const QString &name() const { return m_found.connectionName; }
    [[nodiscard]] const FoundLetters &found() const { return m_found; }
    [[nodiscard]] std::optional<Environment> environment() const { return m_environment; }
    [[nodiscard]] const LetterList &letters() const { return m_found.letters; }
    [[nodiscard]] Session *session() const; //!< null: closed
    [[nodiscard]] PlanReview *review() const; //!< null before it is made and after it has closed
    [[nodiscard]] bool isPreparing() const { return m_stage == Stage::Preparing; }
    [[nodiscard]] Status status() const; //!< asks the lock and the connection on every call
    void refresh();
    //! Messages of the same DLQ that another line deletes before this one runs, and that it therefore does not
    //! overtake.
    void setDeletedFirst(const PlannedLetters &deleted);

Q_SIGNALS:
    void reviewCreated();
    void changed();
    void exportRequested();

private:
    enum class Stage : std::uint8_t
    {
        Waiting,
        Preparing,
        Reviewing
    };

    void prepare();
    void restart();
    void showDecisions(PlanReview &review);
    void adopt(PlanReview *review);
    [[nodiscard]] QString obstacle() const; //!< other than the lock
    [[nodiscard]] bool isLocked() const;

    FoundLetters m_found;
    QPointer<Session> m_session;
    QPointer<BulkRedriveController> m_redrives;
    QWidget *m_window;
    std::optional<Environment> m_environment;
    QString m_identity;
    Stage m_stage = Stage::Waiting;
    quint64 m_preparation = 0; //!< number of the latest
    QSet<int> m_unticked; //!< rows of the DecisionList
    std::optional<int> m_toggled; //!< the row that gets the focus back
    std::optional<DecidedPlan> m_decided; //!< without the unticked
    PlannedLetters m_deletedFirst;
    PlannedLetters m_planned;
    QString m_notice;
    QPointer<PlanReview> m_review;
};

} // namespace dlo
