// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/common/pill.h"
#include "triage/watch/overview.h"
#include "triage/watch/causeoverview.h"

namespace dlo {

//! One line of the column "Needs attention". Plain text.
struct AttentionItem
{
    QString label = {};
    pill::Tone tone = pill::Tone::Problem;
    QString text = {};
    QString detail = {}; //!< follows the text where there is room
    QString link = {};
    bool isMinor = false; //!< shown only if the row has nothing more important
};

namespace overviewtexts {

[[nodiscard]] QString headline(const Overview &overview);
//! For the tab Causes.
[[nodiscard]] QString causesHeadline(const Overview &overview, const std::vector<OverviewCause> &causes);
[[nodiscard]] QString causesDetails(const Overview &overview, const std::vector<OverviewCause> &causes);
[[nodiscard]] QString details(const Overview &overview);
[[nodiscard]] QString changeDescription(const QueueChange &change, EpochMs now);
//! Most important first, beginning with one for each blockage. Causes are masked.
[[nodiscard]] QList<AttentionItem> attention(const OverviewRow &row, EpochMs now);

} // namespace overviewtexts

} // namespace dlo
