// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "letters/groups/commonfields.h"
#include "core/latestjob.h"

#include <QDialog>

class QPushButton;
class QTableView;

namespace dlo {

class CommonRows;
class PlainLabel;

//! What letters have in common that others do not have, found on a worker. objectName "commonDialog".
class CommonDialog final : public QDialog
{
    Q_OBJECT
public:
    //! \a of: which letters, in words, as it is to be shown.
    explicit CommonDialog(const QString &of, QWidget *parent = nullptr);

    void ask(CommonQuestion question);

Q_SIGNALS:
    void filterRequested(const QString &clause);

private:
    void build(const QString &of);
    void showAnswer(const CommonFields &common);
    void reflectRow();
    void filter();
    [[nodiscard]] static QString answer(const CommonFields &common);

    CommonRows *m_rows;
    PlainLabel *m_answer;
    PlainLabel *m_whyNot;
    QTableView *m_table;
    QPushButton *m_filter;
    LatestJob<CommonFields> m_job;
};

} // namespace dlo
