// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/causes/commonrows.h"

#include "views/common/plainlabel.h"
#include "views/causes/grouptexts.h"

#include <utility>

namespace dlo {

void CommonRows::setFields(std::vector<CommonField> fields)
{
    beginResetModel();
    m_fields = std::move(fields);
    endResetModel();
}

const CommonField *CommonRows::field(int row) const
{
    return row >= 0 && row < rowCount() ? &m_fields[size_t(row)] : nullptr;
}

int CommonRows::rowCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : int(m_fields.size());
}

int CommonRows::columnCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : int(ColumnCount);
}

QVariant CommonRows::data(const QModelIndex &index, int role) const
{
    const CommonField *field = index.isValid() ? this->field(index.row()) : nullptr;
    if (!field)
        return {};
    const bool isShare = index.column() == InGroup || index.column() == InRest;
    if (role == Qt::TextAlignmentRole)
        return int(Qt::AlignVCenter | (isShare ? Qt::AlignRight : Qt::AlignLeft));
    if (role != Qt::DisplayRole && role != Qt::ToolTipRole)
        return {};
    QString text;
    switch (index.column()) {
    case Field:
        text = grouptexts::field(field->field);
        break;
    case Value:
        text = grouptexts::common(*field);
        break;
    case InGroup:
        text = grouptexts::share(field->inGroup);
        break;
    default:
        text = grouptexts::share(field->inRest);
    }
    return role == Qt::ToolTipRole ? PlainLabel::literalToolTip(text) : text;
}

QVariant CommonRows::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation == Qt::Horizontal && role == Qt::TextAlignmentRole) {
        const bool isNumber = section == InGroup || section == InRest;
        return int(Qt::AlignVCenter | (isNumber ? Qt::AlignRight : Qt::AlignLeft));
    }
    if (orientation != Qt::Horizontal || role != Qt::DisplayRole)
        return {};
    switch (Column(section)) {
    case Field:
        return tr("Field");
    case Value:
        return tr("Value");
    case InGroup:
        return tr("In these", "share of messages");
    case InRest:
        return tr("In others", "share of messages");
    case ColumnCount:
        break;
    }
    return {};
}

} // namespace dlo
