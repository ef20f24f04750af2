// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/redrive/connectionreview.h"
#include "views/review/send/confirmationdialog.h"

class QListView;
class QStackedWidget;
class QStandardItem;
class QStandardItemModel;

namespace dlo {

class PlainLabel;

/*! One confirmation for several reviews: a row for each, and the review of the selected one beside
    them. One that cannot start is left out. The dialog can be confirmed once the dry runs of the others have
    ended. Object names: combinedDialog, combinedConnections,
    combinedReason, combinedCounts, combinedWhyNot, combinedUnlock, combinedConfirm, combinedCancel.
 */
class CombinedReviewDialog final : public ConfirmationDialog
{
    Q_OBJECT
public:
    //! Takes ownership of \a reviews, of which there is at least one.
    CombinedReviewDialog(const std::vector<ConnectionReview *> &reviews, const QString &title, QWidget *parent);

    [[nodiscard]] std::vector<ConnectionReview *> included() const; //!< those that a confirmation starts
    [[nodiscard]] qsizetype notStartedCount() const; //!< the messages of the other ticked rows

private:
    struct Row
    {
        ConnectionReview *connection = nullptr;
        QStandardItem *item = nullptr;
        ConnectionReview::Status status = {}; //!< as shown

        [[nodiscard]] ConnectionReview::Status currentStatus() const;
        [[nodiscard]] bool isChecking() const { return status.state == ConnectionReview::State::Checking; }
        [[nodiscard]] bool isLocked() const { return status.state == ConnectionReview::State::Locked; }
    };

    void buildLayout();
    void addRow(ConnectionReview *connection);
    void addPage(const ConnectionReview &connection);
    void shareFields(const ConnectionReview &source);
    void refresh();
    void passOnDeletes(const Row &deleting);
    void showRow(const Row &row) const;
    void showPage();
    void showFooter();
    [[nodiscard]] bool isUpToDate();
    //! The selected row if it meets \a condition, otherwise the first that does. May be null.
    [[nodiscard]] const Row *findRow(bool (Row::*condition)() const) const;
    void select(const Row &row);

    std::vector<Row> m_rows;
    size_t m_selected = 0;
    bool m_isRefreshing = false;
    QStandardItemModel *m_model;
    QListView *m_list;
    QStackedWidget *m_pages;
    PlainLabel *m_reason;
    PlainLabel *m_counts;
    PlainLabel *m_whyNot;
    QPushButton *m_unlock;
    QPushButton *m_confirm;
};

} // namespace dlo
