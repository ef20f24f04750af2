// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"

#include <QSet>
#include <QString>

#include <optional>
#include <vector>

namespace dlo {

//! A failure cause as it was seen in a list of dead letters.
struct SeenError
{
    QString signature = {};
    std::optional<EpochMs> newest = std::nullopt; //!< when the newest letter with it failed, by the broker's clock
    QSet<QString> legacySignatures = {}; //!< under which the same messages may have been reported before
};

/*! Which errors of one queue, or one group of it, are no news. What the first look finds is not new, and neither is
   what a later look finds for the first time at letters that are older than the newest of the first look: a list may
   have been read only in part. Plain C++. */
class KnownErrors
{
public:
    //! Gives those that are new, and knows them from now on.
    std::vector<SeenError> take(const std::vector<SeenError> &seen);
    //! There are no letters at all: whatever comes is new, unless it was known.
    void takeNone();
    //! Was told before, by an earlier start of the program.
    void know(const QString &signature) { m_known.insert(signature); }

    //! Beyond so many of one queue nothing is called new any more: its errors do not fold.
    static constexpr qsizetype most = 1000;

private:
    QSet<QString> m_known;
    std::optional<EpochMs> m_since; //!< nothing: not looked yet
};

} // namespace dlo
