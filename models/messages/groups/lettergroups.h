// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "messages/groups/groupby.h"
#include "messages/groups/lettersnapshot.h"

#include <QSet>
#include <QThreadPool>

#include <atomic>
#include <optional>
#include <vector>

namespace dlo {

//! One group of letters.
struct LetterGroup
{
    GroupValue value = {};
    qint64 count = 0;
    qint64 bytes = 0; //!< of payloads, those that the broker told
    //! When they failed or, where the broker has no such time, were sent. Empty where it is known of none.
    std::optional<EpochMs> first = std::nullopt;
    std::optional<EpochMs> last = std::nullopt;
    QString maskedText = {}; //!< if not empty, shown instead of the value; see maskGroups()
    QSet<QString> queues = {}; //!< that its messages are in
};

//! Letters in groups. A value.
struct LetterGroups
{
    //! So many groups are told; the letters of smaller ones are counted.
    static constexpr size_t mostGroups = 10'000;

    GroupBy by = {};
    std::vector<LetterGroup> groups = {}; //!< the largest first
    qint64 letters = 0; //!< in all groups, told or not
    qint64 untoldGroups = 0; //!< beyond mostGroups
    qint64 untoldLetters = 0;

    [[nodiscard]] const LetterGroup *find(const QByteArray &key) const;
    //! Letters that have a value several times over: then a test of one value finds more than its group.
    [[nodiscard]] bool hasSeveral() const;
};

/*! Puts the letters of \a snapshot that count into groups, on this thread and those of \a pool that are free. Nothing
   when \a cancelled became true meanwhile. A million letters of a few hundred error texts take a fraction of a second.
   Any thread but that of the window. */
[[nodiscard]] std::optional<LetterGroups> groupLetters(const LetterSnapshot &snapshot, const GroupBy &by,
                                                       QThreadPool &pool, const std::atomic_bool &cancelled);

//! For each letter of \a snapshot whether it counts, and belongs to the group with this key (1), to another (0) or does
//! not count (-1). The same way.
[[nodiscard]] std::optional<std::vector<qint8>> lettersOfGroup(const LetterSnapshot &snapshot, const GroupBy &by,
                                                               const QByteArray &key, QThreadPool &pool,
                                                               const std::atomic_bool &cancelled);

} // namespace dlo
