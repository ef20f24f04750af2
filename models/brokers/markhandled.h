// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/handledmarks.h"
#include "brokers/lease.h"
#include "brokers/letterreader.h"

class QObject;

/* What a broker with Settlement::MarkHandled needs for read(), lease() and depth(). If the marks cannot be read, the
   call fails: a record is never taken for unhandled without a look. GUI thread. */
namespace dlo {

//! The pages of \a reader without the marked records, and without LetterPage::total. A page may become empty.
[[nodiscard]] std::shared_ptr<LetterReader> withoutHandled(std::shared_ptr<LetterReader> reader,
                                                           std::shared_ptr<HandledMarks> marks);

//! Settles by marking. A marked record is Gone. \a isClosed is not called once \a broker is destroyed.
[[nodiscard]] std::shared_ptr<Lease> makeMarkingLease(const QObject *broker, std::function<bool()> isClosed,
                                                      std::shared_ptr<HandledMarks> marks);

/*! \a readings, less the marks of each queue. Marks are not counted by group, so the depth of a group becomes unknown
   if its queue has any. Marks of records that the broker has since dropped count too; the result is never negative. */
[[nodiscard]] QCoro::Task<Result<std::vector<DepthReading>>> depthWithoutHandled(std::vector<DepthReading> readings,
                                                                                 std::shared_ptr<HandledMarks> marks);

} // namespace dlo
