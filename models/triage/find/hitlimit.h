// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "triage/find/findquery.h"

#include <QHash>
#include <QMutex>

namespace dlo {

/*! Bounds the hits that one search keeps. Each rank of a filter and each field of a list has its own allowance, so that
    partial or accidental matches cannot displace the wanted ones. Near matches are only examples. Thread-safe. */
class HitLimit
{
public:
    static constexpr qsizetype maxExactMatches = 250'000;
    static constexpr int maxNearMatches = 10; //!< for each value, rank and reader

    HitLimit(FindQuery query, qsizetype maxPartialMatches);

    //! Whether a message with \a matches may still be kept. A refusal is recorded. \a reader is only compared.
    [[nodiscard]] bool hasRoomFor(const std::vector<FieldMatch> &matches, const void *reader);
    //! The same, and counts the message.
    [[nodiscard]] bool take(const std::vector<FieldMatch> &matches, const void *reader);
    void release(const void *reader); //!< before it reads the same messages again
    //! Whether matches were refused: any but those that need another field than the list's \a field.
    [[nodiscard]] bool wasExceeded(const QString &field) const;

private:
    struct Allowance
    {
        qsizetype left = 0;
        QHash<const void *, qsizetype> taken = {};
        bool wasExceeded = false;
    };

    [[nodiscard]] Allowance &allowanceFor(const FieldMatch &match);
    [[nodiscard]] bool checkRoom(const std::vector<FieldMatch> &matches, const void *reader);

    FindQuery m_query;
    qsizetype m_maxPartialMatches;
    mutable QMutex m_mutex;
    QHash<std::pair<QString, MatchRank>, Allowance> m_allowances;
    QHash<const void *, QHash<std::pair<qsizetype, MatchRank>, int>> m_nearCounts;
};

} // namespace dlo
