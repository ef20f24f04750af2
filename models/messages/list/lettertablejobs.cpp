// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

// The part of LetterTableModel that sorts and filters: on the spot, or as a job of the worker.

#include "messages/list/lettertablemodel.h"

#include "payload/fields/namefields.h"
#include "base/core/displaytime.h"
#include "messages/list/letterordering.h"
#include "messages/list/lettersorter.h"
#include "messages/list/payloadcells.h"
#include "payload/masking/displaymask.h"

#include <QFutureWatcher>
#include <QThreadPool>
#include <QtConcurrent>

#include <algorithm>
#include <chrono>
#include <utility>

namespace dlo {

namespace {

using Rows = std::vector<quint32>;
using namespace std::chrono_literals;

constexpr auto earlyAfter = 40ms; // what is all there by then is shown once

} // namespace

struct LetterTableModel::Job
{
    Job(LetterSorter sorter, const LetterStore &store, LetterOrdering::Early early, qsizetype from)
        : ordering(std::move(sorter), store.snapshot(), std::move(early), from)
        , isPart(from > 0)
    { }

    LetterOrdering ordering;
    std::vector<quint64> serials; //!< of its rows; empty: they are still those of the store
    bool isPart; //!< of the letters: those that came last
};

LetterTableModel::LetterTableModel(QThreadPool *pool, QObject *parent)
    : QAbstractTableModel(parent)
    , m_pool(pool != nullptr ? pool : QThreadPool::globalInstance())
    , m_cells(std::make_unique<PayloadCells>(*m_pool))
{
    connect(m_cells.get(), &PayloadCells::found, this, &LetterTableModel::showPayloadCells);
    connect(NameFields::notifier(), &NameFieldsNotifier::changed, this, &LetterTableModel::refreshNames);
    m_cells->setMasks(DisplayMask::active());
    connect(&DisplayMask::instance(), &DisplayMask::changed, this, [this] {
        m_cells->setMasks(DisplayMask::active());
        emitColumnsChanged(Error, columnCount() - 1, {Qt::DisplayRole});
    });
    connect(DisplayTime::notifier(), &DisplayTime::zoneChanged, this, [this] {
        Q_EMIT headerDataChanged(Qt::Horizontal, 0, ColumnCount - 1);
        emitColumnsChanged(0, ColumnCount - 1, {Qt::DisplayRole});
        setFilter(std::exchange(m_filter, {})); // times without a zone now mean other moments
    });
}

LetterTableModel::~LetterTableModel()
{
    if (m_job) {
        m_job->ordering.cancel();
    }
}

LetterSorter LetterTableModel::sorter() const
{
    std::optional<FieldPath> path;
    if (m_sortColumn >= ColumnCount)
        path = payloadPaths()[size_t(m_sortColumn - ColumnCount)];
    else if (m_sortColumn == Preview)
        path = *FieldPath::parse(previewColumnPath);
    else if (m_sortColumn == Error && !faultField().isEmpty())
        path = FieldPath::parse(QString(faultField()).replace(QLatin1String("/*"), QLatin1String("/0")))
                   .value_or(FieldPath());
    return {m_search,
            m_failedBetween,
            {.column = m_sortColumn, .path = path, .order = m_sortOrder},
            m_countsOnlyReceives,
            m_tail};
}

bool LetterTableModel::isSmall(qsizetype firstRow, bool readsPayloads) const
{
    if (!readsPayloads) {
        return true;
    }
    const bool sortsByPayload = sorter().sortsByPayload();
    qsizetype bytes = 0;
    for (auto row = firstRow; row < m_store.size() && bytes <= inlineBytes; ++row) {
        bytes += m_store.entry(row).payload().value_or(QByteArrayView()).size();
        if (bytes <= inlineBytes
            && !(sortsByPayload ? m_decoder.isQuick(m_store.entry(row)) : m_search.isQuickFor(m_store.entry(row)))) {
            return false;
        }
    }
    return bytes <= inlineBytes;
}

//! \a search: for another filter. One that is under way stays one, whatever else is asked for meanwhile.
void LetterTableModel::reorder(bool search)
{
    const auto sorting = sorter();
    if (m_store.size() > inlineRows || !isSmall(0, sorting.readsPayloads())) {
        m_searches = m_searches || search;
        startJob();
        return;
    }
    cancelJob();
    m_untested = 0;
    Rows rows = sorting.filter(m_store.entries(), 0, size_t(m_store.size()), false, m_untested);
    sorting.sort(rows, m_store.entries(), false);
    setOrder(std::move(rows));
    Q_EMIT orderChanged();
}

//! For the rows from \a from on, where those before are in their places.
void LetterTableModel::startJob(qsizetype from)
{
    const bool wasBusy = isBusy();
    letGoOfJob();
    m_outdated = false;
    LetterOrdering::Early early{.after = earlyAfter};
    if (auto first = m_searches && m_showsEarly ? rowsKept() : std::nullopt) {
        early.wanted = true;
        early.first = *std::move(first);
    }
    m_job = std::make_shared<Job>(sorter(), m_store, std::move(early), from);
    watchJob(++m_jobNumber);
    if (!wasBusy) {
        Q_EMIT busyChanged();
    }
}

//! Rows of the store that views hold on to: found first, they stay where they are when the first results are shown.
//! Nothing: they are many.
std::optional<std::vector<quint32>> LetterTableModel::rowsKept() const
{
    constexpr qsizetype most = 2000;
    const auto kept = persistentIndexList();
    if (kept.size() > most * columnCount()) {
        return std::nullopt;
    }
    Rows rows;
    rows.reserve(size_t(kept.size()));
    for (const auto &index : kept) {
        rows.push_back(m_order[size_t(index.row())]);
    }
    std::ranges::sort(rows);
    const auto again = std::ranges::unique(rows);
    rows.erase(again.begin(), again.end());
    return rows;
}

//! Looks out for what the newest job finds; what others find comes too late.
void LetterTableModel::watchJob(quint64 number)
{
    auto *watcher = new QFutureWatcher<bool>(this);
    connect(watcher, &QFutureWatcherBase::resultReadyAt, this, [this, number] {
        if (number == m_jobNumber && m_job) {
            showEarly();
        }
    });
    connect(watcher, &QFutureWatcherBase::finished, this, [this, number, watcher] {
        watcher->deleteLater();
        if (number == m_jobNumber && m_job) {
            finishJob();
        }
    });
    watcher->setFuture(QtConcurrent::run(m_pool, [job = m_job, pool = m_pool](QPromise<bool> &promise) {
        job->ordering.run(*pool, [&promise] { promise.addResult(false); });
    }));
}

void LetterTableModel::showEarly()
{
    auto rows = m_job->ordering.takeEarly();
    if (!rows) {
        return;
    }
    m_partial = true;
    setOrder(rowsNow(*std::move(rows), m_job->serials));
    Q_EMIT earlyShown();
}

void LetterTableModel::finishJob()
{
    auto rows = m_job->ordering.takeAll();
    if (!rows) {
        return;
    }
    const bool isPart = m_job->isPart;
    m_untested = m_job->ordering.untested() + (isPart ? m_untested : 0);
    auto next = rowsNow(*std::move(rows), m_job->serials);
    const auto notYet = m_notYet;
    letGoOfJob();
    m_searches = false;
    m_partial = false;
    if (isPart && !m_outdated) {
        mergeSorted(next);
    } else if (!isPart) {
        setOrder(std::move(next));
    }
    if (m_outdated) {
        startJob();
    } else if (notYet != noRow) {
        mergeIn(notYet);
    }
    Q_EMIT orderChanged();
    if (!m_job) {
        Q_EMIT busyChanged();
    }
}

void LetterTableModel::cancelJob()
{
    m_searches = false;
    m_partial = false;
    if (m_job) {
        letGoOfJob();
        Q_EMIT busyChanged();
    }
}

//! Before rows of the store get other numbers.
void LetterTableModel::outdateJob()
{
    if (!m_job) {
        return;
    }
    m_outdated = true;
    if (m_job->serials.empty()) {
        m_job->serials = m_store.serials();
    }
}

//! The worker frees what the job holds: there may be a million letters in it.
void LetterTableModel::letGoOfJob()
{
    if (!m_job) {
        return;
    }
    m_notYet = noRow;
    m_job->ordering.cancel();
    m_pool->start([job = std::exchange(m_job, nullptr)]() mutable { job.reset(); });
}

//! Rows of the store as it was when it had \a serials, as rows of today: some may have gone meanwhile.
std::vector<quint32> LetterTableModel::rowsNow(std::vector<quint32> rows, const std::vector<quint64> &serials) const
{
    const auto &current = m_store.serials();
    if (serials.empty() || (current.size() >= serials.size() && current[serials.size() - 1] == serials.back())) {
        return rows; // serial numbers only grow: if the last is where it was, so are all before it
    }
    const auto rowNow = m_store.rowsOf(serials);
    std::ranges::transform(rows, rows.begin(), [&](quint32 row) { return quint32(rowNow[row]); });
    std::erase(rows, quint32(-1));
    return rows;
}

void LetterTableModel::mergeIn(qsizetype firstRow)
{
    if (m_job) { // what runs will be swapped in, and then these rows
        m_notYet = std::min(m_notYet, firstRow);
        return;
    }
    const auto sorting = sorter();
    if (sorting.sortsByPayload()) { // to find a place among many takes many looks into payloads
        reorder();
        return;
    }
    if (!isSmall(firstRow, sorting.readsPayloads())) {
        startJob(firstRow);
        return;
    }
    Rows added = sorting.filter(m_store.entries(), size_t(firstRow), size_t(m_store.size()), false, m_untested);
    const auto before = [&](quint32 a, quint32 b) { return sorting.isBefore(m_store.entry(a), m_store.entry(b)); };
    std::ranges::stable_sort(added, before);
    mergeSorted(added);
}

//! \a added: rows of the store that are not shown yet, in the order that is shown.
void LetterTableModel::mergeSorted(const std::vector<quint32> &added)
{
    const auto sorting = sorter();
    const auto before = [&](quint32 a, quint32 b) { return sorting.isBefore(m_store.entry(a), m_store.entry(b)); };
    // Brokers tell the newest failure first: as the table is sorted at first, a page goes to its end, however long it
    // is.
    if (!added.empty() && (m_order.empty() || !before(added.front(), m_order.back()))) {
        const auto end = int(m_order.size());
        beginInsertRows({}, end, end + int(added.size()) - 1);
        reserveForLongList(m_order);
        m_order.insert(m_order.end(), added.begin(), added.end());
        endInsertRows();
        return;
    }
    std::vector<quint32> next;
    next.reserve(m_order.size() + added.size());
    auto from = m_order.cbegin();
    for (const auto row : added) {
        const auto to = std::upper_bound(from, m_order.cend(), row, before);
        next.insert(next.end(), from, to);
        next.push_back(row);
        from = to;
    }
    next.insert(next.end(), from, m_order.cend());
    setOrder(std::move(next));
}

} // namespace dlo
