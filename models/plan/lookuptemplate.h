// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "change/values/lookupfield.h"
#include "redrive/redriveplan.h"

namespace dlo {

//! A CSV file for a ValueLookup, with a row for each key and empty cells to fill in.
struct LookupTemplate
{
    QByteArray csv = {};
    qsizetype rows = 0;
    qsizetype withoutKey = 0; //!< messages
    bool hasDecryptedKeys = false;

    //! \a fields: ValueLookup::fieldsOf(). For a worker.
    [[nodiscard]] static LookupTemplate of(const std::vector<LookupField> &fields, const RedrivePlan &plan,
                                           const RepublishRules &rules);
    [[nodiscard]] Result<void> write(const QString &file) const;
};

} // namespace dlo
