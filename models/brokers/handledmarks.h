// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"
#include "base/core/result.h"

#include <QCoroTask>
#include <QSet>

#include <memory>

namespace dlo {

//! The state of one record of a partitioned log.
struct LogMark
{
    QString log = {}; //!< an ID that is never reused
    int partition = 0;
    qint64 offset = 0;
    Handling handling = {};
    bool isShared = false; //!< it was copied to a shared ledger
    quint64 stamp = 0; //!< tells its record from others that have had the offset; 0: unknown
};

//! The marks of one cluster's logs, as a feed of changes, so that a reader can keep them in memory. Writes return once
//! they are durable. GUI thread.
class LogMarks
{
public:
    struct Changes
    {
        std::vector<LogMark> marks = {}; //!< oldest first; HandledState::Open undoes a mark
        qint64 cursor = 0;
        bool hasMore = false;
    };

    LogMarks() = default;
    Q_DISABLE_COPY_MOVE(LogMarks)
    virtual ~LogMarks() = default;

    //! What any process has written after \a cursor, which starts at 0.
    virtual QCoro::Task<Result<Changes>> changes(qint64 cursor) = 0;
    //! False: the record was marked already.
    virtual QCoro::Task<Result<bool>> mark(LogMark mark) = 0;
    //! Undoes the mark, if there is one, and logs that \a letter was reopened: what took it off the list before no
    //! longer counts as sent before. False: there was no mark.
    virtual QCoro::Task<Result<bool>> reopen(LogMark mark, LetterKey letter) = 0;
    //! Undoes those of \a marks that have not changed since Handling::at, because their records are lost.
    virtual QCoro::Task<Result<void>> withdraw(std::vector<LogMark> marks) = 0;
    virtual QCoro::Task<Result<void>> noteShared(std::vector<LogMark> marks) = 0;
    //! Deletes the marks below \a offset. That is not among changes().
    virtual QCoro::Task<Result<void>> prune(QString log, int partition, qint64 offset) = 0;
};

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
    //! A separate set of marks, the same for every address of \a cluster. Null: not supported.
    [[nodiscard]] virtual std::shared_ptr<LogMarks> logMarks(const QString & /*cluster*/) const { return nullptr; }
};

} // namespace dlo
