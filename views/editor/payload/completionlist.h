// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "messages/diagnosis/assist/fieldadvisor.h"

#include <QTreeView>

class QStandardItemModel;

namespace dlo {

//! Completions with their evidence, on top of an editor that keeps the focus. Object name: completionList.
class CompletionList final : public QTreeView
{
    Q_OBJECT
public:
    explicit CompletionList(QWidget *editor);

    //! Below or above \a cursor, which is in the editor's coordinates. Without completions, it says so.
    void open(const std::vector<Completion> &completions, const QRect &cursor);
    void place(const QRect &cursor); //!< again, after the editor has changed its size
    void step(int rows); //!< wraps around
    [[nodiscard]] QString currentJson() const; //!< empty: there is none

private:
    void announce();

    QStandardItemModel *m_model;
};

} // namespace dlo
