// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/redrive/pastrunmodel.h"

#include "journal/entries/runentries.h"
#include "journal/outcometable.h"
#include "session/brokerkey.h"
#include "views/common/plainlabel.h"
#include "views/text/entrytexts.h"
#include "views/text/runtexts.h"

#include <ranges>

namespace dlo {

namespace {

QCoro::Task<RunResults::Page> readPastResults(Journal *journal, QList<qint64> ids)
{
    const auto messages = co_await runentries::read(journal, ids);
    if (!messages)
        co_return fail(messages.error());
    std::vector<RunResultRow> rows;
    for (const auto &[entry, letter] : *messages) {
        const RowState state = isKnownSent(entry) ? RowState::SentNotRemoved : statesOf(entry.step).row;
        QString outcome = runtexts::outcome(state, settlementOf(entry.broker, entry.letter));
        if (entry.diedAgainAt)
            outcome = PastRunModel::tr("%1, failed again", "the outcome of an action").arg(outcome);
        rows.push_back({letter, outcome, entrytexts::known(entry)});
    }
    co_return rows;
}

} // namespace

PastRunModel::PastRunModel(Journal &journal, const RunRecord &run, MessageDecoder decoder, QObject *parent)
    : QAbstractTableModel(parent)
    , m_journal(&journal)
    , m_run(run)
    , m_decoder(std::move(decoder))
    , m_names(run.connection, m_decoder)
{
    connect(&m_names, &NameCache::invalidated, this, [this] {
        ++m_generation;
        m_pages.clear();
        if (!m_ids.isEmpty())
            Q_EMIT dataChanged(index(0, 0), index(rowCount() - 1, ColumnCount - 1));
    });
    loadIds();
}

QCoro::Task<> PastRunModel::loadIds()
{
    const QPointer self(this);
    const auto ids = co_await runentries::ids(m_journal, m_run.id);
    if (!self)
        co_return;
    if (!ids)
        co_return Q_EMIT failed(ids.error());
    beginResetModel();
    m_ids = *ids;
    endResetModel();
}

QCoro::Task<> PastRunModel::loadPage(qsizetype first)
{
    const QPointer self(this);
    const quint64 generation = m_generation;
    m_pages.insert(first, new QList<Row>);
    const auto rows = co_await readPastResults(m_journal, m_ids.mid(first, RunResults::pageSize));
    if (!self)
        co_return;
    if (!rows)
        co_return Q_EMIT failed(rows.error());
    std::vector<DeadLetter> letters(rows->size());
    std::ranges::transform(*rows, letters.begin(), &RunResultRow::letter);
    const auto names = co_await nameOnWorker(m_names.namer(), std::move(letters));
    if (!self || generation != m_generation)
        co_return;
    auto *page = new QList<Row>;
    for (const auto &[row, name] : std::views::zip(*rows, names)) {
        const Address &address = row.letter.address;
        const QString source = sentences::destination({address.queue, address.partition.value_or(QString())});
        page->append(Row{{name.text, source, row.outcome, row.details}, row.letter.name()});
    }
    m_pages.insert(first, page);
    Q_EMIT dataChanged(index(int(first), 0), index(int(first + std::ssize(names)) - 1, ColumnCount - 1));
}

RunResults PastRunModel::results() const
{
    return {.run = m_run.id,
            .count = m_ids.size(),
            .page = [journal = m_journal, ids = m_ids](
                        qsizetype first) { return readPastResults(journal, ids.mid(first, RunResults::pageSize)); },
            .connection = m_run.connection,
            .decoder = m_decoder};
}

int PastRunModel::rowCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : int(m_ids.size());
}

int PastRunModel::columnCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : int(ColumnCount);
}

QVariant PastRunModel::data(const QModelIndex &index, int role) const
{
    if (!checkIndex(index, CheckIndexOption::IndexIsValid) || (role != Qt::DisplayRole && role != Qt::ToolTipRole))
        return {};
    const qsizetype offset = index.row() % RunResults::pageSize;
    const QList<Row> *page = m_pages.object(index.row() - offset);
    if (!page) // This only fills the cache, and its result arrives through the event loop.
        const_cast<PastRunModel *>(this)->loadPage(index.row() - offset);
    if (!page || page->isEmpty())
        return QStringLiteral("…");
    const Row &row = page->at(offset);
    if (role == Qt::DisplayRole)
        return row.cells.at(index.column());
    return PlainLabel::literalToolTip(index.column() == Message ? row.id : row.cells.at(index.column()));
}

QVariant PastRunModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation != Qt::Horizontal || role != Qt::DisplayRole)
        return {};
    return QStringList{tr("Message"), tr("Source"), tr("Outcome"), tr("Details")}.value(section);
}

} // namespace dlo
