// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "practice/entities.h"

#include <cstdint>

namespace dlo::practice {

class LetterIndex;

//! Decides whether a failure is filed as a dead letter, and counts what is not (queen-mq/queen 3.0.0,
//! server/src/rsm/consume/dlq_budget.rs).
class DlqBudget
{
public:
    enum class Filing : std::uint8_t
    {
        Whole,
        WithoutBody,
        OverTotal, //!< not filed: the row does not fit even without its body
        OverQueue //!< not filed: its queue has twice its limit of rows
    };

    //! Appended to the error of a dead letter without a body.
    static constexpr QByteArrayView errorSuffix = " (body not kept: the dead letters held QUEEN_DLQ_MAX_BYTES_TOTAL)";

    DlqLimits limits;
    qint64 bodyBytes = 0; //!< see PracticeBroker::setBodyBudget()

    [[nodiscard]] Filing decide(const DeadLetter &candidate, const LetterIndex &filed) const;
    void record(Filing filing) { ++m_counts[filing]; }
    [[nodiscard]] qint64 count(Filing filing) const { return m_counts.value(filing); }
    //! Removes the oldest dead letters of \a queue that are past its limit of rows, as Queen's maintenance does.
    void trim(const Queue &queue, LetterIndex &filed) const;

private:
    QHash<Filing, qint64> m_counts;
};

} // namespace dlo::practice
