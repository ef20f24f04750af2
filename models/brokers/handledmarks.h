// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"
#include "core/result.h"

#include <QCoroTask>
#include <QSet>

namespace dlo {

//! Which records of one append-only broker are settled (Settlement::MarkHandled). GUI thread.
class HandledMarks
{
public:
    HandledMarks() = default;
    Q_DISABLE_COPY_MOVE(HandledMarks)
    virtual ~HandledMarks() = default;

    //! Returns once the mark is durable. False: the record was marked already.
    virtual QCoro::Task<Result<bool>> mark(LetterKey letter) = 0;
    //! Those of \a letters that are marked.
    virtual QCoro::Task<Result<QSet<LetterKey>>> markedAmong(std::vector<LetterKey> letters) = 0;
    virtual QCoro::Task<Result<qint64>> count(QString queue) = 0;
};

} // namespace dlo
