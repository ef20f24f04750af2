// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/job.h"
#include "messages/groups/letterfollower.h"
#include "messages/groups/lettergroups.h"

class QThreadPool;

namespace dlo {

/*! The messages of a table in groups. Computed and sorted on a worker while it is active, and again when the messages
    change. GUI thread. */
class LetterGroupsModel final : public QObject
{
    Q_OBJECT
public:
    enum class SortKey : std::uint8_t
    {
        Value,
        Count,
        First,
        Last,
    };

    //! \a pool must outlive the model; null is the global one.
    explicit LetterGroupsModel(QThreadPool *pool, QObject *parent = nullptr);

    void setLetters(LetterTableModel *letters); //!< null: none
    [[nodiscard]] const LetterTableModel *letters() const { return m_follower.letters(); }
    void setGroupBy(const GroupBy &by);
    [[nodiscard]] const GroupBy &groupBy() const { return m_by; }
    //! All letters at first.
    void setOf(LetterSnapshot::Of of);
    //! Nothing is computed while it is not; not active at first.
    void setActive(bool active);
    void setLoading(bool isLoading); //!< meanwhile, grouping a long list does not slow its load down
    void setOrder(SortKey key, Qt::SortOrder order); //!< the largest first, at first

    //! As last computed, which may have been by something else than groupBy().
    [[nodiscard]] const LetterGroups &groups() const { return m_groups; }
    [[nodiscard]] bool isBusy() const { return m_follower.letters() && (m_job.isRunning() || m_follower.isDue()); }
    //! The letters of now, for more work.
    [[nodiscard]] LetterSnapshot snapshot() const { return m_follower.snapshot(m_of); }

    //! A note is saved with the value of its group, so not if that may have been decrypted.
    [[nodiscard]] bool acceptsNotes() const;

Q_SIGNALS:
    void computed();
    void busyChanged();

private:
    void start();
    void clear();

    QThreadPool &m_pool;
    LetterFollower m_follower;
    LatestJob<LetterGroups> m_job;
    GroupBy m_by;
    LetterSnapshot::Of m_of = LetterSnapshot::Of::All;
    LetterGroups m_groups;
    SortKey m_sortKey = SortKey::Count;
    Qt::SortOrder m_sortOrder = Qt::DescendingOrder;
    bool m_isLoading = false;
};

} // namespace dlo
