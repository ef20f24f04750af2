// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "session/savedfixes.h"

#include <QDialog>
#include <QPointer>

class QPushButton;
class QTreeWidget;
class QTreeWidgetItem;

namespace dlo {

class PlainLabel;

/*! Lists the saved fixes, renames them in place and removes them. Deletes itself when closed. Object names:
   savedFixesDialog, savedFixesList, savedFixesSummary, savedFixesStatus, savedFixesRename, savedFixesRemove,
   savedFixesUndo. */
class SavedFixesDialog final : public QDialog
{
    Q_OBJECT
public:
    SavedFixesDialog(SavedFixes &store, QWidget *parent);

private:
    void buildLayout();
    void fill();
    void showCurrent();
    [[nodiscard]] const SavedFix *current() const;
    void rename(const QTreeWidgetItem *item);
    void remove();
    void undoRemove();
    //! Shows the error of \a change, if any, and the list as it is afterwards.
    QCoro::Task<void> follow(QCoro::Task<Result<void>> change);

    QPointer<SavedFixes> m_store;
    std::vector<SavedFix> m_fixes; //!< one for each row
    std::optional<SavedFix> m_removed; //!< last
    QTreeWidget *m_list;
    PlainLabel *m_summary;
    PlainLabel *m_status;
    QPushButton *m_rename;
    QPushButton *m_remove;
    QPushButton *m_undo;
};

} // namespace dlo
