// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/messages/export/maskreviewmodel.h"

#include "views/common/text/visibletext.h"

#include <QFont>

using namespace Qt::StringLiterals;

namespace dlo {

MaskReviewModel::MaskReviewModel(MaskRules fixed, const MaskRules &chosen, QObject *parent)
    : QAbstractTableModel(parent)
    , m_fixed(std::move(fixed))
    , m_chosen(chosen.list())
    , m_rows(rules().list())
{ }

void MaskReviewModel::ensureRow(const MaskRule &rule)
{
    if (m_rows.contains(rule))
        return;
    beginInsertRows({}, rowCount(), rowCount());
    m_rows.append(rule);
    endInsertRows();
}

void MaskReviewModel::add(const MaskRule &rule)
{
    ensureRow(rule);
    setData(index(int(m_rows.indexOf(rule)), Rule), Qt::Checked, Qt::CheckStateRole);
}

void MaskReviewModel::setSurvey(std::optional<MaskSurvey> survey)
{
    m_survey = std::move(survey);
    if (m_survey) {
        for (const auto &[rule, suspect] : m_survey->suspects)
            ensureRow(rule);
    }
    Q_EMIT dataChanged(index(0, Rule), index(rowCount() - 1, Example));
}

int MaskReviewModel::rowCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : int(m_rows.size());
}

int MaskReviewModel::columnCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : ColumnCount;
}

QVariant MaskReviewModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation != Qt::Horizontal || role != Qt::DisplayRole)
        return {};
    return QStringList{tr("Hide"), tr("Values"), tr("Example")}.value(section);
}

QString MaskReviewModel::resultOf(const MaskRule &rule) const
{
    if (!m_survey)
        return u"…"_s;
    if (m_survey->suspects.contains(rule))
        return tr("%L1 readable").arg(m_survey->suspects.at(rule).values);
    return m_survey->hidden.contains(rule) ? tr("%L1 hidden").arg(m_survey->hidden.at(rule)) : tr("none found");
}

QVariant MaskReviewModel::data(const QModelIndex &index, int role) const
{
    if (!index.isValid())
        return {};
    const MaskRule &rule = m_rows.at(index.row());
    const bool isFixed = m_fixed.list().contains(rule);
    const bool isSuspect = m_survey && m_survey->suspects.contains(rule);
    if (role == Qt::CheckStateRole && index.column() == Rule)
        return isFixed || m_chosen.contains(rule) ? Qt::Checked : Qt::Unchecked;
    if (role == Qt::ToolTipRole && isFixed)
        return tr("One of the connection's masking rules");
    if (role == Qt::FontRole && isSuspect && index.column() == Result) {
        QFont bold;
        bold.setBold(true);
        return bold;
    }
    if (role != Qt::DisplayRole)
        return {};
    if (index.column() == Example)
        return isSuspect ? visible(m_survey->suspects.at(rule).example) : QString();
    return index.column() == Rule ? visible(rule.title()) : resultOf(rule);
}

Qt::ItemFlags MaskReviewModel::flags(const QModelIndex &index) const
{
    return QAbstractTableModel::flags(index).setFlag(
        Qt::ItemIsUserCheckable, index.column() == Rule && !m_fixed.list().contains(m_rows.at(index.row())));
}

bool MaskReviewModel::setData(const QModelIndex &index, const QVariant &value, int role)
{
    if (role != Qt::CheckStateRole || !flags(index).testFlag(Qt::ItemIsUserCheckable))
        return false;
    m_chosen.removeAll(m_rows.at(index.row()));
    if (value.toInt() == Qt::Checked)
        m_chosen.append(m_rows.at(index.row()));
    Q_EMIT dataChanged(index, index);
    Q_EMIT rulesChanged();
    return true;
}

} // namespace dlo
