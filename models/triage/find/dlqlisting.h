// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "triage/find/findsource.h"

namespace dlo {

//! One read that a search needs.
struct DlqTarget
{
    QString queue = {}; //!< empty: the dead letters of all queues
    qsizetype dlqs = 1;
    ReadEffect effect = ReadEffect::None;
    bool isCountedEmpty = false;
};

//! What a search reads on one connection, and what it leaves out.
struct DlqListing
{
    std::vector<DlqTarget> targets = {};
    std::vector<FindGap> gaps = {};

    //! \a source is connected, and \a queues is the result of its Broker::queues().
    [[nodiscard]] static DlqListing of(const FindSource &source, const Result<std::vector<Queue>> &queues);
};

} // namespace dlo
