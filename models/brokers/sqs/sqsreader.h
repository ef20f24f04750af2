// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/sqs/sqsconnection.h"
#include "brokers/sqs/sqsdrain.h"

namespace dlo::sqs {

/*! One pass over one dead-letter queue or all of them. No letter is delivered twice. Reading is receiving, see SqsHold:
   a queue's messages are given back at its end, or when the reader is dropped. */
class SqsReader final : public LetterReader
{
public:
    //! \a rows: letters of one page at most.
    SqsReader(std::shared_ptr<SqsConnection> connection, LetterQuery query, qint64 rows);
    ~SqsReader() override;

private:
    enum class Ended : std::uint8_t
    {
        PageFull,
        Queue
    };
    QCoro::Task<Result<LetterPage>> fetch() override;
    [[nodiscard]] QCoro::Task<Result<void>> chooseQueues();
    [[nodiscard]] QCoro::Task<Result<Ended>> readQueue(LetterPage *page);
    void deliver(LetterPage &page);
    [[nodiscard]] bool isFull(const LetterPage &page) const;
    void limitMemory(const LetterPage &page);
    void noteUnseen(qint64 count, UnseenReason reason);

    std::shared_ptr<SqsConnection> m_sqs;
    LetterQuery m_query;
    qint64 m_rows;
    bool m_chosen = false;
    std::vector<std::shared_ptr<SqsHold>> m_queues;
    size_t m_at = 0; //!< which of them
    std::optional<SqsDrain> m_drain; //!< of this one, once it is begun
    QSet<QString> m_told; //!< row ids of this queue
    QSet<QString> m_inPage; //!< those that are told with the page that is being made
    qint64 m_pageBytes = 0; //!< of their payloads
    quint64 m_from = 0; //!< what is held was looked through up to this number
    qint64 m_delivered = 0;
    qint64 m_sharedBytes = 0; //!< see limitMemory()
    qint64 m_unseen = 0;
    ReadReport m_report;
};

} // namespace dlo::sqs
