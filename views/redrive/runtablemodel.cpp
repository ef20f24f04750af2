// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/redrive/runtablemodel.h"

#include "redrive/plannames.h"
#include "views/common/plainlabel.h"
#include "views/text/sentences.h"
#include "views/text/runtexts.h"

#include <QLocale>

#include <algorithm>
#include <utility>

namespace dlo {

RunTableModel::RunTableModel(RedriveRunner *run, QObject *parent)
    : QAbstractTableModel(parent)
    , m_run(run)
    , m_decoder(MessageDecoder::of(run->redriver().broker()))
    , m_names(new NameCache(run->redriver().origin().connection, m_decoder, this))
{
    connect(m_names, &NameCache::changed, this, [this] {
        if (rowCount() > 0)
            Q_EMIT dataChanged(index(0, Letter), index(rowCount() - 1, Letter));
    });
    connect(run, &RedriveRunner::progressed, this, &RunTableModel::take);
}

RunResults RunTableModel::results() const
{
    RunResults results{.page = std::bind_front(&RunTableModel::resultPage, QPointer(this)), .decoder = m_decoder};
    if (m_run) {
        results.run = m_run->run();
        results.count = std::ssize(m_run->plan().letters);
        results.connection = m_run->redriver().origin().connection;
        results.whole = m_run->plan().whole;
    }
    return results;
}

QCoro::Task<RunResults::Page> RunTableModel::resultPage(QPointer<const RunTableModel> model, qsizetype first)
{
    if (!model || !model->m_run)
        co_return fail({.kind = ErrorKind::Cancelled});
    const PlannedLetters &letters = model->m_run->plan().letters;
    std::vector<RunResultRow> rows;
    for (qsizetype at = first; at < first + RunResults::pageSize && at < std::ssize(letters); ++at)
        rows.push_back({letters[std::size_t(at)], model->text(at, Outcome), model->text(at, Why)});
    co_return rows;
}

bool RunTableModel::isTrouble(RowState state)
{
    switch (state) {
    case RowState::NotStarted:
    case RowState::UnderWay:
    case RowState::Done:
    case RowState::Repeated:
    case RowState::StateCount:
        return false;
    case RowState::Refused:
    case RowState::Failed:
    case RowState::Gone:
    case RowState::Duplicate:
    case RowState::SentNotRemoved:
    case RowState::Unknown:
    case RowState::Skipped:
        break;
    }
    return true;
}

void RunTableModel::show(Show which)
{
    if (which == m_show)
        return;
    beginResetModel();
    m_show = which;
    fill();
    endResetModel();
}

void RunTableModel::fill()
{
    m_some.clear();
    if (m_show == Show::All || !m_run)
        return;
    for (qsizetype letter = 0; letter < qsizetype(m_run->plan().letters.size()); ++letter) {
        if (belongs(letter))
            m_some.push_back(letter);
    }
}

bool RunTableModel::belongs(qsizetype letter) const
{
    const RedriveRow &row = m_run->row(letter);
    return (m_show == Show::Trouble && isTrouble(row.state)) || (row.verdict && m_died.contains(row.verdict->letter));
}

void RunTableModel::setDied(QSet<LetterKey> died)
{
    if (died == m_died)
        return;
    if (m_show != Show::All)
        beginResetModel();
    m_died = std::move(died);
    if (m_show != Show::All) {
        fill();
        endResetModel();
    } else if (rowCount() > 0) {
        Q_EMIT dataChanged(index(0, Outcome), index(rowCount() - 1, Outcome));
    }
}

void RunTableModel::take(const QList<qsizetype> &rows)
{
    if (rows.isEmpty() || !m_run)
        return;
    if (m_show == Show::All) {
        const auto [first, last] = std::ranges::minmax(rows);
        Q_EMIT dataChanged(index(int(first), Outcome), index(int(last), Why));
        return;
    }
    for (const auto letter : rows)
        reflect(letter);
}

void RunTableModel::reflect(qsizetype letter)
{
    const auto place = std::ranges::lower_bound(m_some, letter);
    const auto row = int(place - m_some.begin());
    const bool isHere = place != m_some.end() && *place == letter;
    const bool isOne = belongs(letter);
    if (isHere && isOne) {
        Q_EMIT dataChanged(index(row, Outcome), index(row, Why));
    } else if (isHere) {
        beginRemoveRows({}, row, row);
        m_some.erase(place);
        endRemoveRows();
    } else if (isOne) {
        beginInsertRows({}, row, row);
        m_some.insert(place, letter);
        endInsertRows();
    }
}

qsizetype RunTableModel::letterOf(int row) const
{
    return m_show == Show::All ? row : m_some[std::size_t(row)];
}

int RunTableModel::rowCount(const QModelIndex &parent) const
{
    if (parent.isValid() || !m_run)
        return 0;
    return int(m_show == Show::All ? m_run->plan().letters.size() : m_some.size());
}

int RunTableModel::columnCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : ColumnCount;
}

QVariant RunTableModel::data(const QModelIndex &index, int role) const
{
    if (!checkIndex(index, CheckIndexOption::IndexIsValid) || !m_run)
        return {};
    if (role == Qt::DisplayRole)
        return text(letterOf(index.row()), index.column());
    if (role == Qt::ToolTipRole && index.column() == Letter)
        return PlainLabel::literalToolTip(m_run->plan().letters[std::size_t(letterOf(index.row()))].name());
    if (role == Qt::ToolTipRole)
        return PlainLabel::literalToolTip(text(letterOf(index.row()), index.column()));
    if (role == Qt::TextAlignmentRole && index.column() == Tries)
        return int(Qt::AlignRight | Qt::AlignVCenter);
    return {};
}

QString RunTableModel::text(qsizetype letter, int column) const
{
    const auto &dead = m_run->plan().letters[std::size_t(letter)];
    const auto &row = m_run->row(letter);
    switch (column) {
    case Letter:
        return m_names->nameOf(dead, payloadLoader(m_run->plan().whole)).text;
    case Place:
        return sentences::destination({dead.address.queue, dead.address.partition.value_or(QString())});
    case Outcome:
        return m_died.isEmpty() || !m_died.contains(dead.key())
            ? runtexts::outcome(row.state, runtexts::settlement(*m_run))
            : tr("%1, failed again", "the outcome of an action")
                  .arg(runtexts::outcome(row.state, runtexts::settlement(*m_run)));
    case Tries:
        return row.attempts == 0 ? QString() : QLocale().toString(row.attempts);
    default:
        break;
    }
    return runtexts::reason(row);
}

QVariant RunTableModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation != Qt::Horizontal || role != Qt::DisplayRole)
        return {};
    switch (section) {
    case Letter:
        return tr("Message");
    case Place:
        return tr("Source");
    case Outcome:
        return tr("Outcome");
    case Tries:
        return tr("Attempts");
    default:
        break;
    }
    return tr("Details");
}

} // namespace dlo
