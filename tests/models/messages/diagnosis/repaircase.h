// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "messages/diagnosis/queueexpectations.h"
#include "models/payload/fix/changes.h"
#include "triage/repair/fixoffer.h"

namespace dlo::test {

//! Dead letters of one cause. Payloads are written with ' for ".
struct RepairCase
{
    QByteArrayList payloads = {};
    QString error = {};
    Expectations expected = {};
    QByteArray edited = {}; //!< the first payload after the user's edit
    std::optional<Change> answer = std::nullopt;
    std::vector<SavedFix> held = {};

    [[nodiscard]] std::optional<FixOffer> offer() const;
    //! The payloads after the offered fix, "-" for one that stays; or "none", "question" or "individual".
    [[nodiscard]] QByteArray outcome() const;
};

} // namespace dlo::test
