// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/masking/maskrules.h"
#include "redrive/team/runprogress.h"

#include <QCoroTask>
#include <QObject>

namespace dlo {

class RedriveRunner;

//! Counts by cause the messages that one of our runs has left. It belongs to the run. GUI thread.
class FollowedRun final : public QObject
{
    Q_OBJECT
public:
    enum class Causes : std::uint8_t
    {
        Plain,
        Shared, //!< without masked or decrypted values
    };

    FollowedRun(RedriveRunner &run, const MaskRules &masks);

    //! Nothing before it is started or scheduled, and once it has ended.
    [[nodiscard]] std::optional<RunProgress> progress(Causes causes) const;

Q_SIGNALS:
    void changed();

private:
    struct Cause
    {
        RunProgress::Place place = {};
        QString shared = {};
        qint64 planned = 0;
        qint64 ended = 0;
        qint64 sent = 0; //!< of those
    };
    struct Sorted
    {
        std::vector<Cause> causes = {};
        std::vector<quint32> causeOfRow = {};
    };

    QCoro::Task<> sort();
    void count(const QList<qsizetype> &rows);

    RedriveRunner &m_run;
    MaskRules m_masks;
    Sorted m_sorted;
    size_t m_rows = 0; //!< of the plan that is sorted, or being sorted
    std::vector<bool> m_hasEnded; //!< by row, like the next
    std::vector<bool> m_isSent;
    QList<qsizetype> m_uncounted; //!< rows that have changed during sort()
};

} // namespace dlo
