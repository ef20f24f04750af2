// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "letters/groups/lettergroupsmodel.h"

#include "letters/groups/maskedgroups.h"
#include "letters/idlepool.h"
#include "masking/displaymask.h"
#include "letters/lettertablemodel.h"

#include <algorithm>
#include <numeric>
#include <utility>

namespace dlo {

LetterGroupsModel::LetterGroupsModel(QThreadPool *pool, QObject *parent)
    : QAbstractTableModel(parent)
    , m_pool(pool ? *pool : *QThreadPool::globalInstance())
{
    connect(&m_follower, &LetterFollower::due, this, &LetterGroupsModel::start);
    connect(&DisplayMask::instance(), &DisplayMask::changed, this, [this] {
        m_follower.request();
        if (!DisplayMask::active().isEmpty())
            clear(); // the rows may show what is masked from now on
        Q_EMIT busyChanged();
    });
}

void LetterGroupsModel::setLetters(LetterTableModel *letters)
{
    if (letters == m_follower.letters())
        return;
    if (m_follower.letters())
        m_follower.letters()->disconnect(this);
    m_follower.setLetters(letters);
    clear();
    if (letters) {
        // The groups of one queue must not be shown under the heading of the next.
        connect(letters, &QAbstractItemModel::modelReset, this, [this, letters] {
            if (letters->total() > 0)
                return;
            m_follower.request();
            clear();
        });
    }
    Q_EMIT busyChanged();
}

void LetterGroupsModel::setGroupBy(const GroupBy &by)
{
    if (by.id() == m_by.id())
        return;
    m_by = by;
    clear(); // nobody reads queues for signatures meanwhile
    Q_EMIT headerDataChanged(Qt::Horizontal, Value, Value);
    m_follower.request();
    Q_EMIT busyChanged();
}

void LetterGroupsModel::setIndexed(std::optional<LetterGroups> causes)
{
    if (!causes && !m_indexed)
        return;
    m_indexed = std::move(causes);
    if (!m_indexed)
        clear();
    m_follower.request();
    Q_EMIT busyChanged();
}

void LetterGroupsModel::setOf(LetterSnapshot::Of of)
{
    if (of == m_of)
        return;
    m_of = of;
    m_follower.setParts(of <= LetterSnapshot::Of::InRange
                            ? LetterFollower::Content | LetterFollower::Range
                            : LetterFollower::Content | LetterFollower::Filter | LetterFollower::Range);
    m_follower.request();
    Q_EMIT busyChanged();
}

void LetterGroupsModel::setActive(bool active)
{
    m_follower.setActive(active);
}

void LetterGroupsModel::setLoading(bool isLoading)
{
    if (std::exchange(m_isLoading, isLoading) && !isLoading && m_job.isRunning())
        m_follower.request();
}

void LetterGroupsModel::setOrderHeld(bool held)
{
    if (std::exchange(m_isOrderHeld, held) && !held)
        sort(m_sortColumn, m_sortOrder);
}

void LetterGroupsModel::clear()
{
    m_job.cancel();
    if (!m_groups.groups.empty()) {
        beginRemoveRows({}, 0, int(m_groups.groups.size()) - 1);
        m_groups = {};
        endRemoveRows();
    }
    m_groups = {.by = m_by};
    Q_EMIT computed();
}

void LetterGroupsModel::start()
{
    if (!m_follower.letters())
        return;
    m_follower.begin();
    constexpr int quicklyGrouped = 20'000;
    QThreadPool &pool = m_isLoading && m_follower.letters()->total() > quicklyGrouped ? idlePool() : m_pool;
    m_job.start(
        pool, this,
        [snapshot = snapshot(), by = m_by, masks = DisplayMask::active(),
         indexed = showsIndexed() ? m_indexed : std::nullopt, &pool](const std::atomic_bool &cancelled) {
            if (indexed)
                return indexed;
            auto groups = groupLetters(snapshot, by, pool, cancelled);
            if (groups)
                maskGroups(*groups, snapshot, masks, cancelled);
            return groups;
        },
        [this](LetterGroups groups) {
            m_follower.end();
            swapIn(std::move(groups));
            Q_EMIT busyChanged();
        });
    Q_EMIT busyChanged();
}

//! Groups that have gone are taken out in one piece, new ones put in at the end, and then all go where they belong.
void LetterGroupsModel::swapIn(LetterGroups groups)
{
    QHash<QByteArray, int> place; // of the new ones
    place.reserve(qsizetype(groups.groups.size()));
    for (size_t i = 0; i < groups.groups.size(); ++i)
        place.insert(groups.groups[i].value.key, int(i));

    std::vector<int> order(m_groups.groups.size());
    std::iota(order.begin(), order.end(), 0);
    const auto stays = [&](int row) { return place.contains(m_groups.groups[size_t(row)].value.key); };
    const auto gone = std::ranges::stable_partition(order, stays);
    const int kept = int(gone.begin() - order.begin());
    if (!gone.empty()) {
        permute(order);
        beginRemoveRows({}, kept, int(m_groups.groups.size()) - 1);
        m_groups.groups.resize(size_t(kept));
        endRemoveRows();
    }
    for (LetterGroup &group : m_groups.groups) {
        const int from = place.take(group.value.key);
        group = std::move(groups.groups[size_t(from)]);
    }
    if (!place.isEmpty()) {
        std::vector<int> added(place.cbegin(), place.cend());
        std::ranges::sort(added);
        beginInsertRows({}, kept, kept + int(added.size()) - 1);
        for (const int from : added)
            m_groups.groups.push_back(std::move(groups.groups[size_t(from)]));
        endInsertRows();
    }
    groups.groups = std::move(m_groups.groups);
    m_groups = std::move(groups);
    if (!m_isOrderHeld || kept == 0)
        sort(m_sortColumn, m_sortOrder);
    if (rowCount() > 0)
        Q_EMIT dataChanged(index(0, 0), index(rowCount() - 1, ColumnCount - 1));
    Q_EMIT computed();
}

bool LetterGroupsModel::isBefore(const LetterGroup &a, const LetterGroup &b) const
{
    auto result = std::strong_ordering::equal;
    switch (m_sortColumn) {
    case Value:
        result = a.value.text.compare(b.value.text, Qt::CaseInsensitive) <=> 0;
        break;
    case FirstSeen:
        result = a.first <=> b.first;
        break;
    case LastSeen:
        result = a.last <=> b.last;
        break;
    default:
        result = a.count <=> b.count;
    }
    if (result != 0)
        return m_sortOrder == Qt::AscendingOrder ? result < 0 : result > 0;
    if (a.count != b.count)
        return a.count > b.count;
    return a.value.text != b.value.text ? a.value.text < b.value.text : a.value.key < b.value.key;
}

void LetterGroupsModel::sort(int column, Qt::SortOrder order)
{
    if (column < 0 || column >= ColumnCount)
        return;
    m_sortColumn = column;
    m_sortOrder = order;
    std::vector<int> rows(m_groups.groups.size());
    std::iota(rows.begin(), rows.end(), 0);
    std::ranges::sort(rows,
                      [&](int a, int b) { return isBefore(m_groups.groups[size_t(a)], m_groups.groups[size_t(b)]); });
    permute(rows);
}

void LetterGroupsModel::permute(const std::vector<int> &order)
{
    if (std::ranges::is_sorted(order))
        return;
    Q_EMIT layoutAboutToBeChanged({}, VerticalSortHint);
    std::vector<LetterGroup> groups;
    groups.reserve(order.size());
    std::vector<int> place(order.size());
    for (const int from : order) {
        place[size_t(from)] = int(groups.size());
        groups.push_back(std::move(m_groups.groups[size_t(from)]));
    }
    m_groups.groups = std::move(groups);
    const auto from = persistentIndexList();
    QModelIndexList to;
    to.reserve(from.size());
    for (const auto &old : from)
        to.append(createIndex(place[size_t(old.row())], old.column()));
    changePersistentIndexList(from, to);
    Q_EMIT layoutChanged({}, VerticalSortHint);
}

const LetterGroup *LetterGroupsModel::group(int row) const
{
    return row >= 0 && row < rowCount() ? &m_groups.groups[size_t(row)] : nullptr;
}

int LetterGroupsModel::rowOf(const QByteArray &key) const
{
    const LetterGroup *found = m_groups.find(key);
    return found ? int(found - m_groups.groups.data()) : -1;
}

bool LetterGroupsModel::acceptsNotes() const
{
    return m_by.kind != GroupBy::Kind::Field || !m_by.field.header().isEmpty() || !m_follower.letters()
        || !m_follower.letters()->decoder().hasDecrypted();
}

int LetterGroupsModel::rowCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : int(m_groups.groups.size());
}

int LetterGroupsModel::columnCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : int(ColumnCount);
}

QVariant LetterGroupsModel::data(const QModelIndex & /*index*/, int /*role*/) const
{
    return {};
}

} // namespace dlo
