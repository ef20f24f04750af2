// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/letterreader.h"
#include "brokers/queen/queenletters.h"
#include "brokers/queen/queenlink.h"

#include <deque>
#include <memory>
#include <stop_token>

namespace dlo::queen {

/*! Requests the pages of one list, and the next few ahead of time at predicted offsets. It does not judge them: Pager
    checks each page against the one before, and that check holds in whatever order the server computed the two.

    The window starts closed and grows by one with each advance(), so a list of one page takes one request and a list
    that keeps shifting is read sequentially. Full pages that have arrived wait outside the window, so the server has
    work while the caller catches up. Destroying the prefetcher aborts its requests. GUI thread. */
class Prefetcher
{
public:
    //! QNetworkAccessManager opens six connections to a host: nothing is prefetched while this many are busy.
    static constexpr int mostRequests = 4;
    //! A longer page is not prefetched, which bounds the memory of the window.
    static constexpr qint64 mostPageBytes = qint64(16) * 1024 * 1024;
    //! The most pages that are requested or waiting, if together they are no longer than mostPageBytes.
    static constexpr int mostBuffered = 12;

    Prefetcher(QueenLink *link, LetterQuery query, ReadAhead ahead);
    ~Prefetcher() { reset(); }
    Q_DISABLE_COPY_MOVE(Prefetcher)

    //! One call at a time. A prefetched request that failed is repeated alone, since prefetching may be the cause.
    QCoro::Task<Result<LetterRows>> rows(qint64 offset, qint64 limit);
    //! The last page was accepted. The following ones are expected \a step rows apart, up to \a lastOffset if known.
    void advance(qint64 step, std::optional<qint64> lastOffset);
    //! The prediction failed: aborts the prefetched requests and closes the window.
    void reset();
    //! The list has ended. Requests beyond its end are left to finish, which keeps their connections open.
    void finish() { m_window.clear(); }

private:
    struct Pending
    {
        qint64 offset = 0;
        qint64 limit = 0;
        std::shared_ptr<const bool> isFull; //!< true once the page has arrived with \c limit rows
        QCoro::Task<Result<LetterRows>> rows;
    };
    [[nodiscard]] HttpRequest requestFor(qint64 offset, qint64 limit) const;
    QCoro::Task<Result<LetterRows>> send(HttpRequest request);
    [[nodiscard]] bool hasRoom() const;
    void fillWindow(qint64 offset, qint64 limit);

    QPointer<QueenLink> m_link;
    LetterQuery m_query;
    std::deque<Pending> m_window;
    std::stop_source m_stop;
    int m_width = 0; //!< pages that may be in the window now
    int m_mostWidth; //!< halved when the server pushes back
    qint64 m_step = 0;
    std::optional<qint64> m_lastOffset;
    qint64 m_pageBytes = 0; //!< of the last page
};

} // namespace dlo::queen
