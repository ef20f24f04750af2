// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/blocks/rowcache.h"
#include "brokers/failures/failurecause.h"
#include "brokers/values.h"

#include <QByteArray>
#include <QString>

#include <atomic>
#include <limits>
#include <memory>
#include <vector>
#include <functional>

namespace dlo {

class SpillFile;

/*! Some hundred or thousand dead letters in as few bytes as possible: their payloads one after the other, names and
   errors that repeat once, ids as UTF-8 or, where they are UUIDs, 16 bytes, and a row of small values for each. A
   letter costs about 120 bytes more than its payload this way, and about 1500 as a DeadLetter with the page it came on.
   Header values follow their payload, and header names are stored once. What does not fit the scheme (half characters
   in an id, payloads above largestPayload) is kept whole: every letter comes back equal to what was packed. Immutable;
   any thread. */
class LetterBlock
{
public:
    static constexpr size_t most = 4096; //!< letters of one
    static constexpr qsizetype largestPayload = qsizetype(64) * 1024 * 1024; //!< bytes that are copied into a block
    static constexpr qsizetype largestPayloads = qsizetype(256) * 1024 * 1024; //!< of one, in sum

    /*! Packs \a letters, in their order, into blocks. With \a spill the payloads and headers go into that file, but for
       letters that came decrypted or may have: those never touch a disk. When the file cannot take them they stay in
       memory. */
    [[nodiscard]] static std::vector<std::shared_ptr<const LetterBlock>> pack(std::vector<DeadLetter> letters,
                                                                              SpillFile *spill = nullptr);

    /*! One block of \a count letters, at most \c most, which \a letterAt makes one at a time, so that each is packed
     * while it is in the processor's cache. \a bytes: about the sum of their contentSize(). */
    [[nodiscard]] static std::shared_ptr<const LetterBlock> build(size_t count, qsizetype bytes,
                                                                  const std::function<DeadLetter(size_t)> &letterAt,
                                                                  SpillFile *spill = nullptr);

    //! The bytes of \a letter that can be spilled: its payload and its headers.
    [[nodiscard]] static qsizetype contentSize(const DeadLetter &letter);

    [[nodiscard]] quint32 size() const { return quint32(m_rows.size()); }
    //! Equal to what was packed; its texts are made anew at each call.
    [[nodiscard]] DeadLetter letter(quint32 at) const;

    // Of one letter, without making it anew.
    [[nodiscard]] LetterKey key(quint32 at) const;
    [[nodiscard]] const QString &sourceQueue(quint32 at) const { return m_names[m_rows[at].sourceQueue]; }
    [[nodiscard]] const QString &queue(quint32 at) const { return m_names[m_rows[at].queue]; }
    [[nodiscard]] const QString &group(quint32 at) const { return m_names[m_rows[at].group]; }
    [[nodiscard]] const QString &failedGroup(quint32 at) const
    {
        return group(at).isEmpty() ? m_names[m_rows[at].statedGroup] : group(at);
    }
    [[nodiscard]] const QString &partitionId(quint32 at) const { return m_names[m_rows[at].partitionId]; }
    [[nodiscard]] std::optional<QString> partition(quint32 at) const;
    [[nodiscard]] QString rowId(quint32 at) const { return id(at, 0); }
    [[nodiscard]] QString messageId(quint32 at) const { return id(at, 1); }
    [[nodiscard]] QString transactionId(quint32 at) const { return id(at, 2); }
    [[nodiscard]] QString traceId(quint32 at) const { return id(at, 3); }
    [[nodiscard]] bool hasProducer(quint32 at) const { return m_rows[at].producer != 0; }
    [[nodiscard]] QString error(quint32 at) const;
    [[nodiscard]] RowCache<FailureCause> &causes() const { return m_causes; }
    [[nodiscard]] RowCache<QStringList> &signatures() const { return m_signatures; }
    //! 1 if a payload is text with nothing to decode, in it or around it.
    [[nodiscard]] RowCache<quint8> &bareTexts() const { return m_bareTexts; }
    //! What follows from the bytes of a payload alone.
    enum class Trait : std::uint8_t
    {
        LooksEncrypted,
        IsUnencoded
    };
    //! Calls \a test unless the answer is known.
    template <typename Test>
    [[nodiscard]] bool has(quint32 at, Trait trait, const Test &test) const
    {
        const std::atomic_ref known(m_traits[at]);
        const unsigned yes = 1U << (2U * unsigned(trait));
        const unsigned no = yes << 1U;
        if (const unsigned bits = known.load(std::memory_order_relaxed); (bits & (yes | no)) != 0)
            return (bits & yes) != 0;
        const bool result = test();
        known.fetch_or(quint8(result ? yes : no), std::memory_order_relaxed);
        return result;
    }
    //! Name and type of the headers of all packed letters.
    [[nodiscard]] const std::vector<std::pair<QString, QString>> &headerNames() const { return m_headerNames; }
    [[nodiscard]] bool isPacked(quint32 at) const { return whole(at) == nullptr; }
    [[nodiscard]] QString sequence(quint32 at) const { return id(at, 4); }
    [[nodiscard]] bool hasSequence(quint32 at) const;
    [[nodiscard]] bool isLogRecord(quint32 at) const;
    [[nodiscard]] const QString &exceptionType(quint32 at) const { return m_names[m_rows[at].exceptionType]; }
    [[nodiscard]] std::optional<EpochMs> failedAt(quint32 at) const;
    [[nodiscard]] std::optional<EpochMs> failureTime(quint32 at) const { return told(m_rows[at].failureTime); }
    [[nodiscard]] std::optional<EpochMs> enqueuedAt(quint32 at) const;
    [[nodiscard]] std::optional<EpochMs> expiresAt(quint32 at) const;
    [[nodiscard]] std::optional<int> retries(quint32 at) const;
    [[nodiscard]] Protection protection(quint32 at) const;
    [[nodiscard]] const Handling &handling(quint32 at) const;
    //! The values refer to the block's memory.
    [[nodiscard]] std::vector<Header> headers(quint32 at) const;
    //! Nothing when the broker told no payload.
    [[nodiscard]] std::optional<QByteArrayView> payload(quint32 at) const;
    [[nodiscard]] quint32 keyHash(quint32 at) const { return m_rows[at].keyHash; } //!< see hashOf()
    [[nodiscard]] quint32 messageHash(quint32 at) const { return m_rows[at].messageHash; }

    [[nodiscard]] static quint32 hashOf(const LetterKey &key);
    //! Of the message, whatever group the letter is of.
    [[nodiscard]] static quint32 messageHashOf(const LetterKey &key);

    //! Bytes in memory, about; those in a file do not count.
    [[nodiscard]] qsizetype memory() const { return m_memory; }

private:
    static constexpr EpochMs notTold = std::numeric_limits<EpochMs>::min();
    static constexpr quint32 none = std::numeric_limits<quint32>::max();

    //! Of names: their place in m_names.
    struct Row
    {
        EpochMs failureTime = notTold;
        EpochMs enqueuedAt = notTold;
        EpochMs expiresAt = notTold;
        quint32 texts = 0; //!< where they begin in m_texts; of a letter that is kept whole its place in m_whole
        quint32 payload = 0; //!< where it begins; the headers follow it
        quint32 payloadSize = none; //!< none: not told
        quint32 keyHash = 0;
        quint32 messageHash = 0;
        qint32 retries = std::numeric_limits<qint32>::min();
        quint16 queue = 0;
        quint16 partition = 0;
        quint16 partitionId = 0;
        quint16 group = 0;
        quint16 statedGroup = 0;
        quint16 error = 0;
        quint16 exceptionType = 0;
        quint16 producer = 0;
        quint16 sourceQueue = 0;
        quint16 keyName = 0;
        Protection protection = Protection::Plain;
        LetterState state = LetterState::NotTold;
        quint16 flags = 0;
    };
    class Packer;

    [[nodiscard]] static std::optional<EpochMs> told(EpochMs time)
    {
        return time == notTold ? std::nullopt : std::optional(time);
    }
    [[nodiscard]] const DeadLetter *whole(quint32 at) const;
    [[nodiscard]] QString id(quint32 at, size_t number) const;

    std::vector<Row> m_rows;
    std::vector<QString> m_names; //!< the first is empty
    std::vector<std::pair<QString, QString>> m_headerNames; //!< name and type
    std::vector<Handling> m_handlings; //!< by row; empty or shorter where the rest is open
    std::vector<QStringList> m_unknownFields; //!< by row; empty or shorter where the rest has none
    QByteArray m_texts;
    Slice::Page m_payloads;
    std::vector<DeadLetter> m_whole;
    mutable RowCache<FailureCause> m_causes;
    mutable RowCache<QStringList> m_signatures;
    qsizetype m_memory = 0;
    mutable RowCache<quint8> m_bareTexts;
    mutable std::vector<quint8> m_traits; //!< by row, two bits for each Trait
};

} // namespace dlo
