// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/search/findmodel.h"

#include "base/core/displaytime.h"
#include "views/common/pill.h"
#include "views/common/text/changetexts.h"
#include "views/common/text/findtexts.h"
#include "views/common/text/sentences.h"
#include "views/common/text/visibletext.h"

#include <QThreadPool>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

pill::Tone toneOfResult(const FindRow &row)
{
    if (row.isNear)
        return pill::Tone::Warning;
    if (row.isOutcomeUnknown())
        return row.isInProgress() ? pill::Tone::Neutral : pill::Tone::Warning;
    if (row.state() == FindState::Open || row.hasFailedAgain())
        return pill::Tone::Problem;
    const bool hasHeld = row.state() == FindState::Redriven && row.hit()->action
        && row.hit()->action->verification == Verification::State::Held;
    return hasHeld ? pill::Tone::Healthy : pill::Tone::Neutral;
}

QString resultCell(const FindRow &row, int column, bool isPending)
{
    switch (column) {
    case FindModel::NameColumn:
        return row.name;
    case FindModel::StateColumn:
        return findtexts::state(row, isPending);
    case FindModel::MatchColumn:
        return findtexts::match(row);
    case FindModel::WhereColumn:
        return findtexts::where(row);
    case FindModel::WhenColumn:
        return row.time() ? DisplayTime::dateTime(*row.time()) : QString();
    default:
        return findtexts::why(row);
    }
}

//! Freeing 100,000 rows takes longer than a frame.
void releaseLines(std::shared_ptr<const FindLines> lines)
{
    QThreadPool::globalInstance()->start([lines = std::move(lines)]() mutable { lines.reset(); });
}

} // namespace

void FindModel::clear()
{
    m_job.cancel();
    beginResetModel();
    auto previous = std::exchange(m_lines, std::make_shared<FindLines>());
    m_latest = m_lines->results;
    m_rowCount = 0;
    m_expanded.clear();
    endResetModel();
    releaseLines(std::move(previous));
    Q_EMIT updated();
}

void FindModel::setResults(std::shared_ptr<const FindResults> results)
{
    m_latest = std::move(results);
    arrange();
}

void FindModel::setOrderHeld(bool held)
{
    m_isOrderHeld = held;
    if (held && !m_job.isRunning())
        return;
    m_job.cancel();
    arrange();
}

void FindModel::setExpanded(int line, bool expanded)
{
    if (!canExpand(line))
        return;
    if (expanded)
        m_expanded.insert(m_lines->at(line).id);
    else
        m_expanded.remove(m_lines->at(line).id);
    arrange();
}

void FindModel::setTickets(Tickets tickets)
{
    m_tickets = std::move(tickets);
    if (m_rowCount > 0)
        Q_EMIT dataChanged(index(0, WhyColumn), index(m_rowCount - 1, WhyColumn));
}

bool FindModel::isChild(int line) const
{
    return hasLine(line) && m_lines->lines[size_t(line)].hit >= 0;
}

bool FindModel::canExpand(int line) const
{
    return hasLine(line) && !isChild(line) && results().rows[size_t(m_lines->lines[size_t(line)].row)].partCount() > 1;
}

//! A running job is not replaced, or a steady stream of snapshots would never be shown.
void FindModel::arrange()
{
    m_isOutdated = m_job.isRunning();
    if (m_isOutdated)
        return;
    m_job.start(
        this,
        [latest = m_latest, previous = m_lines, expanded = m_expanded, held = m_isOrderHeld] {
            return std::make_shared<const FindLines>(FindLines::arrange(latest, *previous, expanded, held));
        },
        [this](std::shared_ptr<const FindLines> lines) {
            apply(std::move(lines));
            if (m_isOutdated)
                arrange();
        });
}

//! Rows are added and removed at the end, and one layout change in between moves the others.
void FindModel::apply(std::shared_ptr<const FindLines> lines)
{
    const int count = int(lines->lines.size());
    if (count > m_rowCount) {
        beginInsertRows({}, m_rowCount, count - 1);
        m_rowCount = count;
        endInsertRows();
    }
    const std::vector<int> &moves = lines->moves;
    if (!moves.empty())
        Q_EMIT layoutAboutToBeChanged({}, VerticalSortHint);
    auto previous = std::exchange(m_lines, std::move(lines));
    if (!moves.empty()) {
        const QModelIndexList from = persistentIndexList();
        QModelIndexList to;
        to.reserve(from.size());
        for (const QModelIndex &old : from)
            to.append(old.row() < std::ssize(moves) ? index(moves[size_t(old.row())], old.column()) : QModelIndex());
        changePersistentIndexList(from, to);
        Q_EMIT layoutChanged({}, VerticalSortHint);
    }
    if (count < m_rowCount) {
        beginRemoveRows({}, count, m_rowCount - 1);
        m_rowCount = count;
        endRemoveRows();
    }
    if (count > 0)
        Q_EMIT dataChanged(index(0, 0), index(count - 1, ColumnCount - 1));
    Q_EMIT headerDataChanged(Qt::Horizontal, NameColumn, NameColumn);
    releaseLines(std::move(previous));
    Q_EMIT updated();
}

QVariant FindModel::data(const QModelIndex &index, int role) const
{
    const int line = index.row();
    if (!hasLine(line))
        return {};
    if (role == Qt::AccessibleDescriptionRole && canExpand(line))
        return isExpanded(line) ? tr("Enter hides the messages of this value.")
                                : tr("Enter lists the messages of this value.");
    if (role != Qt::DisplayRole && role != Qt::ToolTipRole && role != toneRole)
        return {};
    // A value may have thousands of hits, so its row is not copied.
    const FindRow &whole = results().rows[size_t(m_lines->lines[size_t(line)].row)];
    const bool isPart = isChild(line) || whole.hasOnlyNearMatches();
    const FindRow part = isPart ? m_lines->at(line) : FindRow();
    const FindRow &row = isPart ? part : whole;
    if (role == toneRole)
        return int(toneOfResult(row));
    if (role == Qt::DisplayRole && index.column() == WhenColumn && row.time())
        return changetexts::shortTime(*row.time(), QDateTime::currentMSecsSinceEpoch());
    if (role == Qt::ToolTipRole && index.column() != WhenColumn)
        return {};
    const bool hasTicket = index.column() == WhyColumn && row.state() == FindState::Open && m_tickets;
    return sentences::dotted(
        {hasTicket ? visible(m_tickets(*row.hit())) : QString(), resultCell(row, index.column(), results().isPending)});
}

QVariant FindModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation != Qt::Horizontal || role != Qt::DisplayRole)
        return {};
    if (section == NameColumn && results().isList)
        return results().field.isEmpty() ? tr("Value") : findtexts::fieldName(results().field);
    return QStringList{tr("Message"), tr("State"), tr("Match"), tr("Where"), tr("When"), tr("Why")}.value(section);
}

QString FindModel::toText(const FindLines &lines, FindLines::Ranges selection)
{
    std::ranges::sort(selection);
    QStringList text;
    for (const auto &[first, last] : selection) {
        for (int line = first; line <= last; ++line) {
            const FindRow row = lines.at(line);
            QStringList cells;
            for (int column = 0; column < ColumnCount; ++column) {
                if (column == MatchColumn && lines.results->isList)
                    continue;
                const QString cell = resultCell(row, column, lines.results->isPending).simplified();
                // A spreadsheet would read such a cell as a formula, or as the start of a quoted one.
                cells.append(!cell.isEmpty() && "=+-@\""_L1.contains(cell.front()) ? u'\'' + cell : cell);
            }
            text.append(cells.join(u'\t'));
        }
    }
    return text.join(u'\n');
}

} // namespace dlo
