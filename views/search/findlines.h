// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "triage/find/findresults.h"
#include "views/redrive/foundletters.h"

#include <QSet>

namespace dlo {

//! The lines of the results table: one for each row, and one for each message of an expanded row. Any thread.
struct FindLines
{
    struct Line
    {
        int row = 0;
        int hit = -1; //!< see FindRow::part(); -1: the row itself
    };
    using Ranges = std::vector<std::pair<int, int>>; //!< first and last lines

    std::shared_ptr<const FindResults> results = std::make_shared<FindResults>();
    std::vector<Line> lines = {};
    std::vector<int> moves = {}; //!< where each previous line is now, or -1; empty if all have kept their places

    //! With \a keepOrder, the rows of \a previous keep their order and new ones follow. For a worker.
    [[nodiscard]] static FindLines arrange(std::shared_ptr<const FindResults> results, const FindLines &previous,
                                           const QSet<QString> &expanded, bool keepOrder);

    [[nodiscard]] FindRow at(int line) const; //!< FindRow::shown(), or the part for the line of a message
    /*! What can be redriven in \a selection, or in all results if it is empty. Each message once. A near match is
        included only if a selected line shows it. For a worker. */
    [[nodiscard]] std::vector<FoundLetters> openMessages(const Ranges &selection) const;
};

} // namespace dlo
