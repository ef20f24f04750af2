// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/common/banner.h"
#include "views/redrive/history/actiontexts.h"
#include "views/redrive/history/historymessagemodel.h"

class QBoxLayout;
class QComboBox;
class QPushButton;
class QTableView;

namespace dlo {

class PlainLabel;
class ProgressPane;
class ResolveBar;
class Session;
class TrashLetterView;

/*! The lower part of the History page: the selected actions or the matches of a search, their messages, and what can be
    done with them. Its buttons act on the selected messages, or else on all that are listed. */
class ActionPane final : public QWidget
{
    Q_OBJECT
public:
    ActionPane(JournalArchive &archive, Workspace &workspace, QWidget *parent);

    //! \a progress: of the only action, if this window has started it. \a entry: the message to select, or 0.
    void showActions(const std::vector<RedriveId> &actions, ProgressPane *progress, qint64 entry = 0);
    void showMatches(const TrashQuery &query);
    //! What is known of the action, if there is exactly one.
    void setAction(const ActionRow *action);
    void setOutcomes(actionhistory::Outcomes which);
    [[nodiscard]] actionhistory::Outcomes outcomes() const;
    [[nodiscard]] HistoryMessageModel &messages() const { return *m_messages; }
    [[nodiscard]] QList<qint64> selectedKeys() const;

Q_SIGNALS:
    void outcomesChanged();
    void restoreRequested(const std::vector<qint64> &entries);
    void redriveRequested(const std::vector<qint64> &entries);
    void resumeRequested(const dlo::RunRecord &run);
    void abandonRequested(const dlo::RunRecord &run);
    void connectRequested(const QString &profileId);
    void entryRequested(qint64 entry);
    void resolved(const dlo::Verdict &verdict, const QString &connection);
    void notified(dlo::Banner::Kind kind, const dlo::sentences::Message &message);

private:
    enum class Target : std::uint8_t
    {
        Dlq,
        Consumers
    };

    void buildLayout();
    void connectButtons();
    void setSession(Session *session);
    void setProgress(ProgressPane *progress);
    [[nodiscard]] HistoryMessageModel::Source sourceOfActions() const;
    void listMessages();
    [[nodiscard]] QList<qint64> chosenKeys() const; //!< the selected ones, or else all
    [[nodiscard]] const HistoryMessage *currentMessage() const;
    QCoro::Task<> request(Target target);
    [[nodiscard]] QString searchState() const;
    [[nodiscard]] QString whyNotResume() const;
    void updateHeading();
    void updateMessage();
    void updateButtons();
    void updateUnfinished();

    QPointer<Workspace> m_workspace;
    QPointer<Session> m_session; //!< the current one
    HistoryMessageModel *m_messages;
    std::vector<RedriveId> m_actions;
    std::optional<ActionRow> m_action;
    QPointer<ProgressPane> m_progress;
    qint64 m_entry = 0;
    bool m_selectsEntry = false; //!< as soon as it is listed
    QString m_otherConnection; //!< the profile that has to be current to finish the action
    PlainLabel *m_title;
    PlainLabel *m_subtitle;
    QComboBox *m_outcomes;
    QPushButton *m_connect;
    QPushButton *m_abandon;
    QPushButton *m_resume;
    QPushButton *m_redrive;
    QPushButton *m_restore;
    PlainLabel *m_details;
    QBoxLayout *m_progressSlot;
    ResolveBar *m_resolve;
    QTableView *m_table;
    TrashLetterView *m_view;
};

} // namespace dlo
