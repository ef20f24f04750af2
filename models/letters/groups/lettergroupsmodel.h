// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "core/latestjob.h"
#include "letters/groups/letterfollower.h"
#include "letters/groups/lettergroups.h"

#include <QAbstractTableModel>
#include <QHash>

#include <vector>

class QThreadPool;

namespace dlo {

/*! The letters of a table in groups, a row each. Computed on a worker while it is active, and again when the letters
   change; a group that stays keeps its persistent indexes, and with them selection and place. It gives values and
   codes; headers and words are those of a view. GUI thread. */
class LetterGroupsModel : public QAbstractTableModel
{
    Q_OBJECT
public:
    enum Column
    {
        Value,
        Count,
        FirstSeen,
        LastSeen,
        Status,
        Step,
        ColumnCount
    };

    //! \a pool must outlive the model; null is the global one.
    explicit LetterGroupsModel(QThreadPool *pool, QObject *parent = nullptr);

    void setLetters(LetterTableModel *letters); //!< null: none
    [[nodiscard]] const LetterTableModel *letters() const { return m_follower.letters(); }
    void setGroupBy(const GroupBy &by);
    [[nodiscard]] const GroupBy &groupBy() const { return m_by; }
    //! Shown instead of the failure causes of a list that has not been read. Empty: none.
    void setIndexed(std::optional<LetterGroups> causes);
    [[nodiscard]] bool showsIndexed() const { return m_indexed && m_by.kind == GroupBy::Kind::Signature; }
    //! All letters at first.
    void setOf(LetterSnapshot::Of of);
    //! Nothing is computed while it is not; not active at first.
    void setActive(bool active);
    void setLoading(bool isLoading); //!< meanwhile, grouping a long list does not slow its load down
    //! While the order is held, rows keep their places and new ones are appended. sort() still takes effect.
    void setOrderHeld(bool held);

    //! As last computed, which may have been by something else than groupBy().
    [[nodiscard]] const LetterGroups &groups() const { return m_groups; }
    [[nodiscard]] const LetterGroup *group(int row) const; //!< null when out of range; valid until the next change
    [[nodiscard]] int rowOf(const QByteArray &key) const; //!< -1: none
    [[nodiscard]] bool isBusy() const { return m_follower.letters() && (m_job.isRunning() || m_follower.isDue()); }
    //! The letters of now, for more work.
    [[nodiscard]] LetterSnapshot snapshot() const { return m_follower.snapshot(m_of); }

    //! A note is saved with the value of its group, so not if that may have been decrypted.
    [[nodiscard]] bool acceptsNotes() const;

    int rowCount(const QModelIndex &parent = {}) const override;
    int columnCount(const QModelIndex &parent = {}) const override;
    QVariant data(const QModelIndex &index, int role) const override; //!< nothing: a subclass supplies the text
    void sort(int column, Qt::SortOrder order) override;

Q_SIGNALS:
    void computed();
    void busyChanged();

private:
    void start();
    void swapIn(LetterGroups groups);
    void clear();
    [[nodiscard]] bool isBefore(const LetterGroup &a, const LetterGroup &b) const;
    //! Puts the rows of m_groups into this order: for each new row the old one.
    void permute(const std::vector<int> &order);

    QThreadPool &m_pool;
    LetterFollower m_follower;
    LatestJob<LetterGroups> m_job;
    GroupBy m_by;
    LetterSnapshot::Of m_of = LetterSnapshot::Of::All;
    LetterGroups m_groups;
    std::optional<LetterGroups> m_indexed;
    int m_sortColumn = Count;
    Qt::SortOrder m_sortOrder = Qt::DescendingOrder;
    bool m_isOrderHeld = false;
    bool m_isLoading = false;
};

} // namespace dlo
