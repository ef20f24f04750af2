// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "letters/groups/lettergroupsmodel.h"

namespace dlo {

//! LetterGroupsModel in words.
class GroupRows final : public LetterGroupsModel
{
    Q_OBJECT
public:
    enum Role
    {
        ShareRole = Qt::UserRole, //!< double, 0 to 1
        SparklineRole //!< QList<double>: letters over time
    };

    using LetterGroupsModel::LetterGroupsModel;

    [[nodiscard]] double share(int row) const; //!< of all letters in groups
    [[nodiscard]] bool isFilterable(int row) const; //!< a filter term can express it

    QVariant data(const QModelIndex &index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

private:
    [[nodiscard]] QString text(const LetterGroup &group, int column) const;
    [[nodiscard]] QString whole(const LetterGroup &group, int column) const;
};

} // namespace dlo
