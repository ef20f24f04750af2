// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/broker.h"

#include <QPointer>

#include <functional>

namespace dlo {

//! The counts add up to the number of letters that were given.
struct ReopenReport
{
    qint64 reopened = 0;
    qint64 alreadyOpen = 0;
    qint64 redriven = 0; //!< left alone, with Reopening::Discarded
    qint64 gone = 0; //!< the broker no longer has them
    qint64 failed = 0;
    qint64 unknown = 0;
    qint64 notStarted = 0;
    std::optional<Error> error = std::nullopt; //!< the first failure, after which nothing more is started

    [[nodiscard]] bool isComplete() const { return redriven + gone + failed + unknown + notStarted == 0; }
};

enum class Reopening : std::uint8_t
{
    AnyMark,
    Discarded, //!< not a record that anyone has redriven since
};

/*! Reopens the letters keyAt(0) to keyAt(count - 1), several at a time. Before each batch, \a proceed is given the
    number finished so far; it must check the write lock. GUI thread. */
QCoro::Task<ReopenReport> reopenLetters(QPointer<Broker> broker, size_t count, std::function<LetterKey(size_t)> keyAt,
                                        std::function<bool(size_t)> proceed, Reopening which = Reopening::AnyMark);

} // namespace dlo
