// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/groups/lettergroupsmodel.h"

#include "messages/groups/maskedgroups.h"
#include "messages/list/idlepool.h"
#include "payload/masking/displaymask.h"
#include "messages/list/lettertablemodel.h"

#include <algorithm>
#include <utility>

namespace dlo {

namespace {

bool isLessBy(LetterGroupsModel::SortKey key, const LetterGroup &a, const LetterGroup &b)
{
    switch (key) {
    case LetterGroupsModel::SortKey::Value:
        return a.value.text.compare(b.value.text, Qt::CaseInsensitive) < 0;
    case LetterGroupsModel::SortKey::First:
        return a.first < b.first;
    case LetterGroupsModel::SortKey::Last:
        return a.last < b.last;
    case LetterGroupsModel::SortKey::Count:
        break;
    }
    return a.count < b.count;
}

} // namespace

LetterGroupsModel::LetterGroupsModel(QThreadPool *pool, QObject *parent)
    : QObject(parent)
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

void LetterGroupsModel::setOrder(SortKey key, Qt::SortOrder order)
{
    m_sortKey = key;
    m_sortOrder = order;
    m_follower.request();
    Q_EMIT busyChanged();
}

void LetterGroupsModel::clear()
{
    m_job.cancel();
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
        this,
        [snapshot = snapshot(), by = m_by, masks = DisplayMask::active(), key = m_sortKey, order = m_sortOrder,
         &pool](const std::atomic_bool &cancelled) {
            auto groups = groupLetters(snapshot, by, pool, cancelled);
            if (groups) {
                maskGroups(*groups, snapshot, masks, cancelled);
                std::ranges::stable_sort(groups->groups, [&](const LetterGroup &a, const LetterGroup &b) {
                    return order == Qt::AscendingOrder ? isLessBy(key, a, b) : isLessBy(key, b, a);
                });
            }
            return groups;
        },
        [this](LetterGroups groups) {
            m_follower.end();
            m_groups = std::move(groups);
            Q_EMIT computed();
            Q_EMIT busyChanged();
        },
        &pool);
    Q_EMIT busyChanged();
}

bool LetterGroupsModel::acceptsNotes() const
{
    return m_by.kind != GroupBy::Kind::Field || !m_by.field.header().isEmpty() || !m_follower.letters()
        || !m_follower.letters()->decoder().hasDecrypted();
}

} // namespace dlo
