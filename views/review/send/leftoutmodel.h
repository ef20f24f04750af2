// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/preflight/preflight.h"

#include <QAbstractTableModel>
#include <QPointer>

#include <vector>

namespace dlo {

class NameCache;

//! The messages that a run would not process, with the reason for each. GUI thread.
class LeftOutModel final : public QAbstractTableModel
{
    Q_OBJECT
public:
    enum Column : std::uint8_t
    {
        Message,
        Outcome,
        Reason,
        ColumnCount
    };
    using QAbstractTableModel::QAbstractTableModel;

    void setNames(NameCache &names); //!< without them, messages have their IDs
    //! The rows of \a dryRun, which has finished or is null, followed by \a leftAlone, which a fix does not match.
    void setMessages(const Preflight *dryRun, const PlannedLetters &leftAlone);

    int rowCount(const QModelIndex &parent = {}) const override;
    int columnCount(const QModelIndex &parent = {}) const override;
    QVariant data(const QModelIndex &index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

private:
    [[nodiscard]] QString nameOf(const DeadLetter &letter) const;
    [[nodiscard]] QString text(std::size_t row, int column) const;

    QPointer<NameCache> m_names;
    QPointer<const Preflight> m_dryRun;
    std::vector<quint32> m_rows; //!< of m_dryRun
    PlannedLetters m_leftAlone;
};

} // namespace dlo
