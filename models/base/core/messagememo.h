// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QByteArray>

#include <memory>
#include <optional>
#include <vector>

namespace dlo {

class MemoStore;

/*! While one exists, its thread decodes and indexes the same bytes only once, so that a fix and all its checks share
    that work. Make one on the stack around the work on a single message, and never across a co_await. An inner one
    joins the outer one. What it holds may be decrypted, and ends with it or with its MemoStore. */
class MessageMemo
{
public:
    //! Where the stages of an action keep what they have worked out about one message.
    struct Place
    {
        std::shared_ptr<MemoStore> store = nullptr; //!< null: nowhere
        const void *message = nullptr;

        void clear() const; //!< after the last stage
    };

    struct Entry
    {
        const void *site;
        QByteArray input;
        std::shared_ptr<const void> keyAndResult;
        std::optional<QByteArrayView> held; //!< see keep()
    };
    using Entries = std::vector<Entry>;

    MessageMemo();
    //! Starts with what \a place has, and adds the results of keep() to it at the end. An inner one ignores it.
    explicit MessageMemo(const Place &place);
    ~MessageMemo();
    Q_DISABLE_COPY_MOVE(MessageMemo)

    [[nodiscard]] static bool isOpen(); //!< on this thread

    /*! The result of compute(input), which must depend only on \a input and \a key. Each call site has its own results.
        \a input may be raw data: \a compute then gets a copy, to which the result may refer. */
    template <typename Key, typename Compute>
    [[nodiscard]] static auto get(const QByteArray &input, const Key &key, const Compute &compute)
    {
        return keep(input, key, compute, [](const auto &) { return std::nullopt; });
    }

    /*! As get(), for a result that later stages should get too, also on other threads. held(result) gives the bytes
        that it has produced, or nothing if it must not be kept. A result without such bytes is cheap, and is kept only
        beside one that has some. */
    template <typename Key, typename Compute, typename Held>
    [[nodiscard]] static auto keep(const QByteArray &input, const Key &key, const Compute &compute, const Held &held)
    {
        using Stored = std::pair<Key, decltype(compute(input))>;
        static char site = 0;
        const auto hasKey = [](const void *stored, const void *wanted) {
            return static_cast<const Stored *>(stored)->first == *static_cast<const Key *>(wanted);
        };
        Lookup found = lookUp(&site, input, &key, hasKey);
        if (found.keyAndResult)
            return static_cast<const Stored *>(found.keyAndResult)->second;
        if (!found.ownInput)
            return compute(input);
        const auto stored = std::make_shared<const Stored>(key, compute(*found.ownInput));
        add({&site, *std::move(found.ownInput), stored, held(stored->second)});
        return stored->second;
    }

    static constexpr auto holdsLittle = [](const auto & /*result*/) { return QByteArrayView(); }; //!< for keep()

    static constexpr qsizetype mostBytes = qsizetype(16) * 1024 * 1024; //!< of input; beyond these, nothing is kept
    static constexpr size_t mostEntries = 128;

private:
    struct Lookup
    {
        const void *keyAndResult = nullptr;
        std::optional<QByteArray> ownInput = std::nullopt; //!< if there is room for a new entry
    };

    [[nodiscard]] static Lookup lookUp(const void *site, const QByteArray &input, const void *key,
                                       bool (*hasKey)(const void *stored, const void *key));
    static void add(Entry entry);
};

} // namespace dlo
