// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/review/send/leftoutmodel.h"

#include "redrive/plannames.h"
#include "views/common/plainlabel.h"
#include "views/common/text/preflightsentences.h"
#include "views/common/text/runtexts.h"

#include <algorithm>

namespace dlo {

namespace {
//! A tree view lays out every row on the GUI thread. The last row counts the rest.
constexpr std::size_t mostLeftOutRows = 10'000;
} // namespace

void LeftOutModel::setNames(NameCache &names)
{
    m_names = &names;
    connect(&names, &NameCache::changed, this, [this] {
        if (rowCount() > 0)
            Q_EMIT dataChanged(index(0, Message), index(rowCount() - 1, Message));
    });
}

QString LeftOutModel::nameOf(const DeadLetter &letter) const
{
    return m_names ? m_names->nameOf(letter, m_dryRun ? payloadLoader(m_dryRun->plan().whole) : nullptr).text
                   : letter.name();
}

void LeftOutModel::setMessages(const Preflight *dryRun, const PlannedLetters &leftAlone)
{
    beginResetModel();
    m_dryRun = dryRun;
    m_leftAlone = leftAlone;
    m_rows.clear();
    const auto wanted = dryRun ? dryRun->counts().matched() - dryRun->counts().of(RowState::Done) : 0;
    for (quint32 row = 0; std::ssize(m_rows) < wanted && row < dryRun->plan().letters.size(); ++row) {
        if (const RowState state = dryRun->row(row).state; state != RowState::Done && state != RowState::Repeated)
            m_rows.push_back(row);
    }
    endResetModel();
}

int LeftOutModel::rowCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : int(std::min(m_rows.size() + m_leftAlone.size(), mostLeftOutRows));
}

int LeftOutModel::columnCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : int(ColumnCount);
}

QVariant LeftOutModel::data(const QModelIndex &index, int role) const
{
    if (!checkIndex(index, CheckIndexOption::IndexIsValid) || (role != Qt::DisplayRole && role != Qt::ToolTipRole))
        return {};
    const QString cell = text(std::size_t(index.row()), index.column());
    return role == Qt::DisplayRole ? cell : PlainLabel::literalToolTip(cell);
}

QString LeftOutModel::text(std::size_t row, int column) const
{
    if (const std::size_t rest = m_rows.size() + m_leftAlone.size() - row; row + 1 == mostLeftOutRows && rest > 1)
        return column == Message ? tr("and %Ln more message(s)", nullptr, int(rest)) : QString();
    if (row >= m_rows.size()) {
        if (column == Message)
            return nameOf(m_leftAlone[row - m_rows.size()]);
        return column == Outcome ? tr("Left alone") : tr("The fix does not match this payload, or leaves it invalid.");
    }
    if (!m_dryRun)
        return {};
    const RedriveRow &checked = m_dryRun->row(m_rows[row]);
    if (column == Message)
        return nameOf(m_dryRun->plan().letters[m_rows[row]]);
    if (column == Outcome && (checked.code == VerdictCode::TakenAlong || checked.code == VerdictCode::SentWithOther))
        return tr("Handled together");
    if (column == Outcome)
        return runtexts::outcome(checked.state, m_dryRun->report().settlement);
    const LetterRefusal why{checked.code, checked.detail};
    const PreflightReport &report = m_dryRun->report();
    if (checked.verdict && checked.verdict->offset >= 0)
        return sentences::refusal({checked.detail, checked.verdict->offset});
    return report.refusals.contains(why) ? sentences::ofRefusal(why, report) : runtexts::reason(checked);
}

QVariant LeftOutModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation != Qt::Horizontal || role != Qt::DisplayRole)
        return {};
    return section == Message ? tr("Message") : section == Outcome ? tr("Outcome") : tr("Reason");
}

} // namespace dlo
