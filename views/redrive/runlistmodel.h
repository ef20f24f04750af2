// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "repeats/redrivesummary.h"

#include <QAbstractTableModel>

#include <vector>

namespace dlo {

/*! Runs as the journal keeps them, newest first, a row each. GUI thread. */
class RunListModel : public QAbstractTableModel
{
    Q_OBJECT
public:
    enum Column
    {
        Begun,
        What,
        Queue,
        Patch,
        Outcome,
        Repeats,
        State,
        Connection,
        Who,
        ColumnCount
    };
    explicit RunListModel(QObject *parent = nullptr);

    void setRuns(std::vector<RedriveSummary> runs);
    [[nodiscard]] const RedriveSummary &summary(int row) const { return m_runs[std::size_t(row)]; }
    [[nodiscard]] const RunRecord &run(int row) const { return summary(row).run; }
    [[nodiscard]] int rowOf(qint64 id) const; //!< -1: not here
    //! Its process has died or was closed, and letters of it wait still.
    [[nodiscard]] static bool isInterrupted(const RunRecord &run)
    {
        return run.state == RunRecord::State::Open && !run.isWorkedOn;
    }

    int rowCount(const QModelIndex &parent = {}) const override;
    int columnCount(const QModelIndex &parent = {}) const override;
    QVariant data(const QModelIndex &index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

private:
    [[nodiscard]] static QString text(const RedriveSummary &summary, int column);

    std::vector<RedriveSummary> m_runs;
};

} // namespace dlo
