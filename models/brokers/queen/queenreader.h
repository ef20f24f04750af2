// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/letterreader.h"
#include "brokers/queen/queendlqcounter.h"
#include "brokers/queen/queenencryption.h"
#include "brokers/queen/queenpager.h"
#include "brokers/queen/queenprefetcher.h"
#include "brokers/failures/failurerules.h"
#include <QSet>

namespace dlo::queen {

/*! One pass over GET /api/v1/dlq. One row that the broker cannot read spoils the response for the whole page: then
    smaller and smaller pages are read up to that row, it is left out, and after it they grow again. */
class QueenReader final : public LetterReader
{
public:
    //! \a encryption and \a counter live as long as \a link. \a query may name a hidden queue, whose dead letters are
    //! its source's. The pass starts at \a cursor.
    QueenReader(QueenLink *link, QueueEncryption *encryption, DlqCounter *counter, LetterQuery query, PageSize size,
                ReadAhead ahead, LetterCursor cursor = {}, FailureRules rules = {});

private:
    QCoro::Task<Result<LetterPage>> fetch() override { return fill(nullptr); }
    QCoro::Task<Result<LetterPage>> fill(std::shared_ptr<BlockBuilder> blocks) override;
    //! Sets m_offset to the offset of its last request.
    QCoro::Task<Result<LetterPage>> readPage(LetterCursor cursor, PageSize size, BlockBuilder *blocks = nullptr);
    QCoro::Task<Result<LetterPage>> pastHole(Error error);
    QCoro::Task<bool> isLastRowInPlace();
    void growPages(qint64 rowsRead);
    void addExpiry(LetterRows &rows) const;
    void annotate(LetterPage &page);

    QPointer<QueenLink> m_link;
    QueueEncryption *m_encryption;
    DlqCounter *m_counter;
    LetterQuery m_listed; //!< as the broker is asked
    LetterQuery m_query; //!< as its rows are shown
    PageSize m_size;
    LetterCursor m_cursor;
    FailureRules m_rules;
    qint64 m_offset = 0;
    qint64 m_rowBytes = 0; //!< the average of the last page
    QSet<LetterKey> m_unreadable;
    QSet<QString> m_listedAsNull; //!< transaction IDs
    bool m_hasUnparsedRows = false;
    bool m_checksPosition = false;
    bool m_mayHaveGap = false;
    bool m_isPartial = false; //!< a page has lacked the rows of a sub-cluster
    bool m_hasDeliveredPart = false;
    std::optional<std::pair<qint64, LetterKey>> m_lastRow; //!< with its offset
    Prefetcher m_prefetcher;
};

} // namespace dlo::queen
