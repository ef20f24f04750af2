// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/messagememo.h"
#include "messages/list/letterlist.h"

#include <QSet>

#include <functional>
#include <memory>
#include <typeindex>
#include <variant>

namespace dlo {

/*! The letters of a plan: out of a list, where they stay packed, or out of a file. A copy costs nothing; each letter is
 * made when it is asked for, so that going through more than fewLetters is for a worker. Immutable; any thread. */
class PlannedLetters
{
public:
    using Iterator = IndexIterator<PlannedLetters, DeadLetter>;

    PlannedLetters() = default;
    PlannedLetters(std::vector<DeadLetter> letters); // NOLINT(google-explicit-constructor): a list is a list
    PlannedLetters(std::initializer_list<DeadLetter> letters)
        : PlannedLetters(std::vector(letters))
    { }
    //! In the broker's order (LetterEntry::listPosition()), whatever order \a letters has. The first access sorts them.
    [[nodiscard]] static PlannedLetters of(const LetterList &letters);

    //! The results of a search that began at \a readAt, in the given order. No loaded list stands for their DLQs,
    //! but \a all may have every message in them.
    [[nodiscard]] static PlannedLetters found(const LetterList &letters, EpochMs readAt,
                                              std::shared_ptr<const EntryList> all = nullptr);
    //! Those at \a rows, which are in range.
    [[nodiscard]] PlannedLetters only(std::vector<quint32> rows) const;
    [[nodiscard]] PlannedLetters without(const QSet<quint32> &rows) const;
    [[nodiscard]] PlannedLetters withReplaced(QHash<quint32, DeadLetter> byRow) const;
    //! The rest of a resumed run. The dead letters that it \a sent, if they are still listed, count as selected.
    [[nodiscard]] static PlannedLetters resumed(std::vector<DeadLetter> letters, QSet<LetterKey> sent);
    [[nodiscard]] bool isResumed() const { return m_isResumed; }
    [[nodiscard]] PlannedLetters withSentEarlier(const QSet<LetterKey> &more) const;
    [[nodiscard]] const QSet<LetterKey> &sentEarlier() const { return m_sentEarlier; }

    [[nodiscard]] size_t size() const { return m_size; }
    [[nodiscard]] bool empty() const { return m_size == 0; }
    [[nodiscard]] bool isFromList() const { return m_isFromList; } //!< made by of()
    [[nodiscard]] std::optional<EpochMs> foundAt() const { return m_foundAt; } //!< set by found()
    [[nodiscard]] const std::shared_ptr<const EntryList> &foundIn() const { return m_foundIn; } //!< the same
    [[nodiscard]] LetterEntry entry(size_t at) const;
    [[nodiscard]] DeadLetter operator[](size_t at) const;
    //! Calls \a read with the LetterEntry of a list, or with the DeadLetter of a file.
    template <typename Read>
    [[nodiscard]] auto visit(size_t at, const Read &read) const
    {
        return std::visit([&](const auto *stored) { return read(*stored); }, m_storedAt(at));
    }
    //! For the MessageMemo of each stage that reads its payload. The same in all copies and subsets of these letters.
    [[nodiscard]] MessageMemo::Place memoOf(size_t at) const;
    //! Cheaper than making the letter.
    [[nodiscard]] LetterKey key(size_t at) const;
    [[nodiscard]] quint32 keyHash(size_t at) const;
    [[nodiscard]] quint32 messageHash(size_t at) const;
    [[nodiscard]] QString messageId(size_t at) const;
    [[nodiscard]] QString sequence(size_t at) const;
    //! What totals and indexes need, without making the letter. The references live as long as this list.
    struct Columns
    {
        const QString &queue;
        const QString &sourceQueue;
        const QString &group;
        const QString &partitionId;
        QString partition;
        std::optional<EpochMs> failureTime;
        qsizetype payloadSize;
        bool hasSequence;
        bool isLogRecord;

        [[nodiscard]] static Columns of(const DeadLetter &letter);
        [[nodiscard]] static Columns of(const LetterEntry &entry);
        [[nodiscard]] const QString &originQueue() const { return sourceQueue.isEmpty() ? queue : sourceQueue; }
    };
    [[nodiscard]] Columns columns(size_t at) const
    {
        return visit(at, [](const auto &stored) { return Columns::of(stored); });
    }
    //! Of one of them, without sorting; the default key if there are none.
    [[nodiscard]] const LetterKey &anyKey() const { return m_anyKey; }
    [[nodiscard]] DeadLetter front() const { return (*this)[0]; }
    [[nodiscard]] DeadLetter back() const { return (*this)[m_size - 1]; }
    [[nodiscard]] Iterator begin() const { return {this, 0}; }
    [[nodiscard]] Iterator end() const { return {this, std::ptrdiff_t(m_size)}; }

    /*! What \a make returns, which must depend only on these letters and \a variant, and must not hold them. For many
        letters it is made once and shared by all copies, so that a run starts with what its preview has worked out. */
    template <typename Make>
    [[nodiscard]] auto derived(int variant, const Make &make) const
    {
        using Value = decltype(make());
        const auto value = cached({typeid(Value), variant}, [&] { return std::make_shared<const Value>(make()); });
        return *static_cast<const Value *>(value.get());
    }

private:
    struct Cache;
    using CacheKey = std::pair<std::type_index, int>;
    using Cached = std::shared_ptr<const void>;
    [[nodiscard]] Cached cached(CacheKey key, const std::function<Cached()> &make) const;
    template <typename OfEntry, typename OfLetter>
    [[nodiscard]] auto column(size_t at, OfEntry ofEntry, OfLetter ofLetter) const;
    void setSize(size_t size);

    size_t m_size = 0;
    bool m_isFromList = false;
    bool m_isResumed = false;
    std::optional<EpochMs> m_foundAt;
    std::shared_ptr<const EntryList> m_foundIn;
    LetterKey m_anyKey;
    QSet<LetterKey> m_sentEarlier;
    std::function<std::variant<const LetterEntry *, const DeadLetter *>(size_t)> m_storedAt;
    std::shared_ptr<const Cache> m_cache; //!< null for few letters
    std::shared_ptr<MemoStore> m_memos;
};

} // namespace dlo
