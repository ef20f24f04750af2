// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "journal/verdict.h"
#include "triage/notes/causenote.h"
#include "views/common/banner.h"
#include "views/overview/causes/causelist.h"
#include "views/overview/causes/causenotedialog.h"

#include <QPointer>
#include <QTimer>
#include <QWidget>

#include <cstdint>
#include <functional>

class QAction;
class QSettings;
class QToolButton;
class QVBoxLayout;

namespace dlo {

class Session;

class CauseChoice;
class GroupByChoice;
class PlainLabel;

/*! The CauseList on a queue's Summary, with the listed messages in groups. A row is highlighted exactly while its
    clause is a term of the list's filter. The pane only asks for filters and actions; CausesController carries them
    out. objectName "groupsPane". */
class CausesPane final : public QWidget
{
    Q_OBJECT
public:
    //! What the list does once it is filtered.
    enum class Then : std::uint8_t
    {
        Nothing,
        SelectOldest,
        FocusList, //!< and select the oldest message
        SelectAll
    };
    Q_ENUM(Then)

    //! How well the listed messages represent the DLQ.
    struct ListState
    {
        QString emptyText = {}; //!< why there are no messages
        QString remark = {}; //!< what the rows leave out
        QAction *remedy = nullptr;
        bool isAllQueues = false;
        QString indexedAmount = {}; //!< if the list has not been read, and the index has its causes
    };

    CausesPane(QSettings &settings, QWidget *parent = nullptr);

    void setLetters(LetterTableModel *letters); //!< null: none
    [[nodiscard]] LetterGroupsModel &groups() const { return *m_groups; }
    [[nodiscard]] CauseList &list() const { return *m_table; }
    [[nodiscard]] CauseListModel &rows() const { return m_table->rows(); }
    //! The drop-down of the same rows, and a button with the same menu, for the message list. Call it once.
    [[nodiscard]] QWidget *createChoice(QWidget *parent);
    void setListState(const ListState &state);
    void setListNotices(QWidget *notices) { m_notices = notices; } //!< they move here whenever the pane is shown
    //! Takes the place of the table while the causes of all queues, or of an unread list, are shown. Call it once.
    void setOverviewTable(CauseList *table);
    void showCause(const QByteArray &key); //!< like a click on its row
    //! The term of the list's filter that stands for the chosen cause; empty: none.
    [[nodiscard]] QString causeClause() const { return m_cause.clause; }
    //! If the chosen cause has no messages left, asks to clear its filter and scrolls to the top. Not while the list
    //! is loading, when the cause may still appear.
    void dropEmptiedCause();
    //! \a whyNot gives the reason why the connection does not allow an action, or nothing.
    void setRestrictions(const std::function<QString(RedriveAction)> &whyNot);
    void setBroker(const Session &session); //!< call it before setRestrictions()

Q_SIGNALS:
    //! \a clause is to replace causeClause() in the list's filter; empty: to remove it.
    void filterRequested(const QString &clause, dlo::CausesPane::Then then);
    //! For all messages of the row with this GroupValue::key.
    void redriveRequested(dlo::RedriveAction action, const QByteArray &key);
    void requested(const dlo::CauseRequest &request); //!< to review or forget a decision
    void groupByChanged(); //!< notes are wanted
    void causeChanged(); //!< causeClause() may have changed
    void stepRequested(const QByteArray &key); //!< one that leads to a review
    void notified(dlo::Banner::Kind kind, const dlo::sentences::Message &message); //!< while the pane is hidden
    void noteOpened(dlo::CauseNoteDialog *dialog, const std::vector<dlo::CausePart> &parts);
    void noteEdited(const QByteArray &key, const dlo::CauseEdit &edit);

protected:
    void showEvent(QShowEvent *event) override;
    void hideEvent(QHideEvent *event) override;

private:
    struct Cause
    {
        QByteArray key = {};
        QString clause = {};
        QString label = {};
    };

    void extendMenu();
    void build();
    [[nodiscard]] static QToolButton *menuButton(const QString &name, QWidget *parent);
    void updateActivity();
    void chooseTable();
    void notify(Banner::Kind kind, const sentences::Message &message);
    void takeStep(int row);
    void act(CauseRequest::Kind kind, int row);
    void applyChoice();
    void updateUi();
    void followFilter();
    void narrowCauseClause();
    [[nodiscard]] QString emptyText() const;
    void choose(int row, Then then);
    void requestFilter(Cause cause, Then then);
    void clearCause();
    void editNote(int row, bool waits);

    QSettings &m_settings;
    QPointer<LetterTableModel> m_letters;
    LetterGroupsModel *m_groups;
    Banner *m_banner;
    CauseList *m_table;
    PlainLabel *m_amount;
    PlainLabel *m_remark;
    QToolButton *m_remedy;
    GroupByChoice *m_choice;
    QToolButton *m_actions;
    QVBoxLayout *m_column;
    QAction *m_onlyFiltered;
    Cause m_cause; //!< in the list's filter; its row may be gone
    Cause m_requested; //!< while filterRequested() is being emitted
    QHash<const LetterTableModel *, Cause> m_formerCauses; //!< each connection keeps its filter
    ListState m_listState;
    RedriveAction m_redrive = RedriveAction::Republish;
    DecisionSubject m_broker; //!< without a cause
    CauseList *m_overviewTable = nullptr;
    QPointer<CauseChoice> m_dropDown;
    QPointer<QWidget> m_notices;
    QTimer m_clock; //!< "3 min ago" grows older
    QPointer<CauseNoteDialog> m_noteDialog;
};

} // namespace dlo
