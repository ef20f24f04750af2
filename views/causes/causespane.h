// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "core/error.h"
#include "letters/lettertablemodel.h"
#include "journal/verdict.h"
#include "session/causenote.h"
#include "views/common/banner.h"
#include "views/causes/decisionform.h"
#include "views/causes/causenotedialog.h"

#include <QPointer>
#include <QTimer>
#include <QWidget>

#include <cstdint>
#include <functional>
#include <vector>

class QAction;
class QMenu;
class QSettings;
class QToolButton;
class QVBoxLayout;

namespace dlo {

class Session;

class CauseChoice;
class GroupByChoice;
class GroupRows;
class GroupsTable;
class PlainLabel;

/*! The table on a queue's Summary: the listed messages in groups, each with its status and next step. A row is
   highlighted exactly while its clause is a term of the list's filter. The pane only asks for filters and actions;
   CausesController carries them out. objectName "groupsPane". */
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
    };

    CausesPane(QSettings &settings, QWidget *parent = nullptr);

    void setLetters(LetterTableModel *letters); //!< null: none
    [[nodiscard]] GroupRows *rows() { return m_rows; }
    [[nodiscard]] QByteArrayList visibleKeys() const; //!< none while the pane is hidden
    //! The drop-down of the same rows, and a button with the same menu, for the message list. Call it once.
    [[nodiscard]] QWidget *createChoice(QWidget *parent);
    void setColours(std::function<QColor(const QByteArray &key)> colours);
    void updateColours();
    void setListState(const ListState &state);
    void setListNotices(QWidget *notices) { m_notices = notices; } //!< they move here whenever the pane is shown
    //! Takes the place of the table while all queues of a connection are shown by cause. Call it once.
    void setOverviewTable(QWidget *table);
    void setAllQueues(bool isAll);
    void showCause(const QByteArray &key); //!< like a click on its row
    //! The term of the list's filter that stands for the chosen cause; empty: none.
    [[nodiscard]] QString causeClause() const { return m_cause.clause; }
    //! If the chosen cause has no messages left, asks to clear its filter and shows the largest one. Not while the list
    //! is loading, when the cause may still appear.
    void dropEmptiedCause();
    //! \a whyNot gives the reason why the connection does not allow an action, or nothing.
    void setRestrictions(const std::function<QString(RedriveAction)> &whyNot);
    void setBroker(const Session &session); //!< call it before setRestrictions()
    void addCauseAction(QAction *action); //!< to the menu, after the redrive actions

    [[nodiscard]] const QByteArray &requestedKey() const { return m_requested.key; } //!< during filterRequested()

Q_SIGNALS:
    //! \a clause is to replace causeClause() in the list's filter; empty: to remove it.
    void filterRequested(const QString &clause, dlo::CausesPane::Then then);
    //! For all messages of the row with this GroupValue::key.
    void redriveRequested(dlo::RedriveAction action, const QByteArray &key);
    void groupByChanged(); //!< notes are wanted
    void causeChanged(); //!< causeClause() may have changed
    void stepRequested(const QByteArray &key); //!< one that leads to a review
    void visibleRowsChanged();
    void notified(dlo::Banner::Kind kind, const dlo::sentences::Message &message); //!< while the pane is hidden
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
    struct Redrive
    {
        RedriveAction kind;
        QAction *action;
        QString tip;
        QString whyNot = {};
    };

    QAction *add(const char *name, const QString &text, const QString &tip);
    void addRedrive(RedriveAction kind, const char *name, const QString &text, const QString &tip);
    void buildMenu();
    void build();
    [[nodiscard]] QToolButton *menuButton(const QString &name, QWidget *parent);
    void updateActivity();
    void chooseTable();
    void notify(Banner::Kind kind, const sentences::Message &message);
    void takeStep(int row);
    void applyChoice();
    void updateUi();
    void followFilter();
    void updateActions();
    void narrowCauseClause();
    [[nodiscard]] QString emptyText() const;
    void choose(int row, Then then);
    void requestFilter(Cause cause, Then then);
    void clearCause();
    void editNote();
    void openTicket(int row);

    QSettings &m_settings;
    QPointer<LetterTableModel> m_letters;
    GroupRows *m_rows;
    Banner *m_banner;
    GroupsTable *m_table;
    PlainLabel *m_empty;
    PlainLabel *m_amount;
    PlainLabel *m_remark;
    QToolButton *m_remedy;
    GroupByChoice *m_choice;
    QVBoxLayout *m_column;
    QMenu *m_menu;
    QAction *m_step;
    QAction *m_filter;
    QAction *m_select;
    QAction *m_note;
    QAction *m_ticket;
    QAction *m_onlyFiltered;
    std::vector<Redrive> m_redrives;
    Cause m_cause; //!< in the list's filter; its row may be gone
    Cause m_requested; //!< while filterRequested() is being emitted
    QHash<const LetterTableModel *, Cause> m_formerCauses; //!< each connection keeps its filter
    QString m_emptyListText;
    DecisionSubject m_broker; //!< without a cause
    QWidget *m_overviewTable = nullptr;
    bool m_isAllQueues = false;
    QPointer<CauseChoice> m_dropDown;
    QPointer<QWidget> m_notices;
    QTimer m_clock; //!< "3 min ago" grows older
    QPointer<CauseNoteDialog> m_noteDialog;
};

} // namespace dlo
