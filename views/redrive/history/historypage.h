// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "journal/trash/trashquery.h"
#include "redrive/verification/verification.h"
#include "views/common/banner.h"
#include "views/redrive/history/historyexport.h"

#include <QTimer>

class QComboBox;
class QTableView;

namespace dlo {

class ActionModel;
class ActionPane;
class BulkRedriveController;
class JournalArchive;
class MaintenanceBar;
class PlainLabel;
class ProgressPane;
class SearchHint;
class SearchLine;
class TotalsLabel;
class TrashKeeper;
class Workspace;

/*! Every action of every connection, running or past, with its messages below. A filter text, or the trash, lists
    messages across actions instead, unless the text names a run. It reads the journal only while it is visible.
   objectName "historyPage". */
class HistoryPage final : public QWidget
{
    Q_OBJECT
public:
    HistoryPage(Workspace &workspace, JournalArchive &archive, TrashKeeper &keeper, BulkRedriveController &redrives,
                QWidget *parent);

    // These clear the filters.
    void showScope(HistoryScope scope);
    void showAction(RedriveId action, qint64 entry = 0);
    void showProgress(ProgressPane *pane);

    void focusFilter();
    void notify(Banner::Kind kind, const sentences::Message &message);
    [[nodiscard]] ActionPane &actionPane() const { return *m_pane; }
    [[nodiscard]] MaintenanceBar &maintenanceBar() const { return *m_maintenance; }
    //! What the filters select, also beyond the rows that are loaded. If several actions are selected, only those.
    [[nodiscard]] ShownHistory shown() const;
    [[nodiscard]] HistoryExport shownForExport() const;

protected:
    void showEvent(QShowEvent *event) override;

private:
    //! What to select once the actions are listed.
    struct Wanted
    {
        std::optional<RedriveId> action = std::nullopt;
        qint64 entry = 0;
        QPointer<ProgressPane> progress = {};
    };

    void buildFilters();
    void buildLayout();
    void listConnections();
    void reset(HistoryScope scope, const Wanted &wanted);
    [[nodiscard]] HistoryScope scope() const;
    QCoro::Task<> applyFilters();
    void refresh();
    void selectWanted();
    void showSelection(qint64 entry = 0);
    [[nodiscard]] std::vector<int> selectedRows() const;
    [[nodiscard]] std::vector<RedriveId> actionsAt(const std::vector<int> &rows) const;
    void updateTotals();

    QPointer<Workspace> m_workspace;
    ActionModel *m_actions;
    SearchLine *m_filter;
    QComboBox *m_scope;
    QComboBox *m_connection;
    QComboBox *m_time;
    TotalsLabel *m_totals;
    SearchHint *m_hint;
    Banner *m_banner;
    MaintenanceBar *m_maintenance;
    PlainLabel *m_empty;
    QTableView *m_table;
    ActionPane *m_pane;
    QTimer m_filterLater;
    QTimer m_refreshSoon;
    QTimer m_poll; //!< for checks and other processes, which the journal does not signal
    std::optional<Wanted> m_wanted;
    TrashQuery m_query; //!< the one that is applied
    std::optional<qint64> m_onlyRun;
    quint64 m_filterNumber = 0;
    bool m_listsActions = true;
};

} // namespace dlo
