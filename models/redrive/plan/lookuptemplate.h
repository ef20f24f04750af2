// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/fix/values/lookupfield.h"
#include "redrive/redriveplan.h"

namespace dlo {

//! A CSV file for a ValueLookup, with a row for each key, empty cells to fill in, and then their current values.
struct LookupTemplate
{
    QByteArray csv = {};
    qsizetype rows = 0;
    qsizetype withoutKey = 0; //!< messages
    bool hasDecryptedValues = false;

    enum class Decrypted : std::uint8_t
    {
        KeysOnly,
        Included
    };

    //! \a fields: ValueLookup::fieldsOf(). For a worker.
    [[nodiscard]] static LookupTemplate of(const std::vector<LookupField> &fields, const RedrivePlan &plan,
                                           const RepublishRules &rules, Decrypted decrypted = Decrypted::Included);
    [[nodiscard]] Result<void> write(const QString &file) const;
};

} // namespace dlo
