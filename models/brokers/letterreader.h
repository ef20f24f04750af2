// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"
#include "base/core/result.h"

#include <QCoroTask>

#include <functional>
#include <memory>

namespace dlo {

class BlockBuilder;

//! How much of a list the caller expects to read.
enum class ReadAhead : std::uint8_t
{
    None, //!< it may stop after any page, so nothing is requested early
    Allowed, //!< it reads to the end: a broker may prefetch pages if reading has no side effects
};

/*! One pass over the dead letters that match a query, newest first where the broker has an order.

    The reader owns whatever the pass holds on the broker (hidden or unacknowledged messages, prefetched pages). It
    releases that at the end of the list, or when it is destroyed. It may outlive its broker: next() is then Cancelled.

    GUI thread. Made by std::make_shared, so that a pending next() keeps it alive. */
class LetterReader : public std::enable_shared_from_this<LetterReader>
{
public:
    LetterReader() = default;
    Q_DISABLE_COPY_MOVE(LetterReader)
    virtual ~LetterReader() = default;

    /*! The next page. One call at a time, and only until atEnd(). After an error, call it again to retry the page.

        A page may repeat letters of an earlier one (by key), but the pass misses no letter that stays in the list. If
        reading would move letters to another queue, it is Rejected "reading-moves-letters" without a request, unless
        LetterQuery::whateverItDoes. */
    QCoro::Task<Result<LetterPage>> next();
    //! The same, but fills \a blocks: the new letters are in LetterPage::packed. A reader that wraps this one passes
    //! null, and gets them in either form.
    QCoro::Task<Result<LetterPage>> nextPacked(std::shared_ptr<BlockBuilder> blocks = nullptr);
    [[nodiscard]] bool atEnd() const { return m_atEnd; }

private:
    //! LetterPage::next is empty on the last page.
    virtual QCoro::Task<Result<LetterPage>> fetch() = 0;
    //! The default adds the result of fetch() to \a blocks, which may be null.
    virtual QCoro::Task<Result<LetterPage>> fill(std::shared_ptr<BlockBuilder> blocks);

    bool m_atEnd = false;
};

//! Moves LetterPage::packed into LetterPage::letters. For a worker.
void unpack(LetterPage &page);

//! The reader of a broker that pages by cursor and holds nothing. \a fetch is not called once \a broker is destroyed.
using PageFetcher = std::function<QCoro::Task<Result<LetterPage>>(LetterCursor)>;
[[nodiscard]] std::shared_ptr<LetterReader> makeCursorReader(const QObject *broker, PageFetcher fetch);

} // namespace dlo
