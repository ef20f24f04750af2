// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "letters/groups/commonfields.h"

#include <QAbstractTableModel>

namespace dlo {

//! The rows of a CommonFields: field, value, and both shares. Plain text.
class CommonRows final : public QAbstractTableModel
{
    Q_OBJECT
public:
    enum Column
    {
        Field,
        Value,
        InGroup,
        InRest,
        ColumnCount
    };

    using QAbstractTableModel::QAbstractTableModel;

    void setFields(std::vector<CommonField> fields);
    [[nodiscard]] const CommonField *field(int row) const; //!< null when out of range

    int rowCount(const QModelIndex &parent = {}) const override;
    int columnCount(const QModelIndex &parent = {}) const override;
    QVariant data(const QModelIndex &index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

private:
    std::vector<CommonField> m_fields;
};

} // namespace dlo
