// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "letters/groups/failurecounts.h"
#include "core/latestjob.h"
#include "letters/groups/letterfollower.h"

#include <QObject>

class QThreadPool;

namespace dlo {

/*! How many letters of a table failed when, of those that fit its filter line, whenever they failed: computed on a
   worker while it is active, and again when they change. GUI thread. */
class FailureHistogram final : public QObject
{
    Q_OBJECT
public:
    //! \a pool must outlive this; null is the global one.
    explicit FailureHistogram(QThreadPool *pool, QObject *parent = nullptr);

    void setLetters(LetterTableModel *letters); //!< null: none
    [[nodiscard]] LetterTableModel *letters() const { return m_follower.letters(); }
    void setActive(bool active); //!< not at first
    [[nodiscard]] const FailureCounts &counts() const { return m_counts; }

Q_SIGNALS:
    void changed();

private:
    void start();

    QThreadPool &m_pool;
    LetterFollower m_follower;
    LatestJob<FailureCounts> m_job;
    FailureCounts m_counts;
};

} // namespace dlo
