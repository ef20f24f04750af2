// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/redrive/runlistmodel.h"

#include "core/displaytime.h"
#include "session/brokerkey.h"
#include "views/text/visibletext.h"
#include "views/redrive/runstatus.h"
#include "views/text/runtexts.h"

#include <QApplication>
#include <QIcon>
#include <QPalette>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

QIcon runMark(const RedriveSummary &summary)
{
    const auto kind = runstatus::of(summary, QDateTime::currentMSecsSinceEpoch()).kind;
    const QPalette palette = QApplication::palette();
    const auto state = runstatus::colourOf(kind);
    const int side = QFontMetrics(QApplication::font()).height();
    const qreal ratio = qApp->devicePixelRatio();
    QIcon mark(runstatus::icon(kind, state ? colours::accent(*state, palette) : colours::muted(palette), side, ratio));
    mark.addPixmap(runstatus::icon(kind, palette.color(QPalette::HighlightedText), side, ratio), QIcon::Selected);
    return mark;
}

} // namespace

RunListModel::RunListModel(QObject *parent)
    : QAbstractTableModel(parent)
{
    connect(DisplayTime::notifier(), &DisplayTime::zoneChanged, this, [this] {
        Q_EMIT headerDataChanged(Qt::Horizontal, Begun, Begun);
        if (!m_runs.empty())
            Q_EMIT dataChanged(index(0, Begun), index(rowCount() - 1, Begun));
    });
}

void RunListModel::setRuns(std::vector<RedriveSummary> runs)
{
    // The same ones with other figures keep selection and scroll position.
    if (std::ranges::equal(m_runs, runs, {}, &RedriveSummary::id, &RedriveSummary::id)) {
        m_runs = std::move(runs);
        if (!m_runs.empty())
            Q_EMIT dataChanged(index(0, 0), index(int(m_runs.size()) - 1, ColumnCount - 1));
        return;
    }
    beginResetModel();
    m_runs = std::move(runs);
    endResetModel();
}

int RunListModel::rowOf(qint64 id) const
{
    const auto found = std::ranges::find(m_runs, RedriveId{.run = id}, &RedriveSummary::id);
    return found == m_runs.cend() ? -1 : int(found - m_runs.cbegin());
}

int RunListModel::rowCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : int(m_runs.size());
}

int RunListModel::columnCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : int(ColumnCount);
}

QString RunListModel::text(const RedriveSummary &summary, int column)
{
    const RunRecord &run = summary.run;
    switch (column) {
    case Begun:
        return DisplayTime::dateTime(run.at);
    case What: {
        const auto what = runtexts::title(run.action, run.counts.matched(), settlementOf(run.broker, run.firstLetter));
        return run.name.isEmpty() ? what : tr("%1: %2", "name of a plan, what it does").arg(visible(run.name), what);
    }
    case Queue:
        return runtexts::queues(summary.note);
    case Patch:
        return run.action == RedriveAction::Remove ? QString() : runtexts::patch(summary.note);
    case Outcome:
        return runstatus::outcome(summary);
    case Repeats:
        if (summary.run.isWorkedOn && summary.sentCount() > 0 && !summary.verdict()) // a canary or a pause
            return summary.verification.text();
        return runstatus::verification(summary, QDateTime::currentMSecsSinceEpoch());
    case State:
        return runtexts::state(run);
    case Connection:
        return visible(run.connectionName);
    case Who:
        return visible(run.who);
    default:
        return {};
    }
}

QVariant RunListModel::data(const QModelIndex &index, int role) const
{
    if (!checkIndex(index, CheckIndexOption::IndexIsValid | CheckIndexOption::ParentIsInvalid))
        return {};
    if (role == Qt::DecorationRole)
        return index.column() == Begun ? QVariant(runMark(summary(index.row()))) : QVariant();
    const auto words = text(summary(index.row()), index.column());
    switch (role) {
    case Qt::DisplayRole:
        return words.isEmpty() ? u"–"_s : words;
    case Qt::ToolTipRole:
        return words.isEmpty() ? QString() : u"<p>%1</p>"_s.arg(words.toHtmlEscaped());
    default:
        return {};
    }
}

QVariant RunListModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation != Qt::Horizontal)
        return {};
    if (role == Qt::TextAlignmentRole)
        return int(Qt::AlignVCenter | Qt::AlignLeft);
    if (role != Qt::DisplayRole)
        return {};
    switch (section) {
    case Begun:
        return tr("Started (%1)", "a time zone").arg(DisplayTime::zoneName());
    case What:
        return tr("Action");
    case Queue:
        return tr("Queue");
    case Patch:
        return tr("Patch");
    case Repeats:
        return tr("Verification");
    case Connection:
        return tr("Connection");
    case State:
        return tr("Status");
    case Outcome:
        return tr("Outcome");
    case Who:
        return tr("User");
    default:
        return {};
    }
}

} // namespace dlo
