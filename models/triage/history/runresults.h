// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/fields/messagedecoder.h"
#include "base/core/result.h"
#include "redrive/redriveplan.h"

#include <QCoroTask>

namespace dlo {

//! What became of one message of a run, in words.
struct RunResultRow
{
    DeadLetter letter = {};
    QString outcome = {};
    QString details = {};
};

//! The results of a run, to be read a page at a time.
struct RunResults
{
    static constexpr qsizetype pageSize = 64;
    using Page = Result<std::vector<RunResultRow>>;

    qint64 run = 0;
    qsizetype count = 0;
    std::function<QCoro::Task<Page>(qsizetype first)> page = {};
    QString connection = {}; //!< profile ID, for the masking rules
    MessageDecoder decoder = {};
    RedrivePlan::LetterFor whole = {};
};

//! Writes \a results as CSV, without masked or decrypted values. Before each page, \a proceed is given the number of
//! rows written; if it returns false, the result is Cancelled. GUI thread.
QCoro::Task<Result<void>> writeRunResults(RunResults results, QString path, std::function<bool(qsizetype)> proceed);

} // namespace dlo
