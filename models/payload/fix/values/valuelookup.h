// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/fix/replacement.h"
#include "payload/fix/values/lookupfield.h"
#include "payload/fix/values/lookuptable.h"

namespace dlo {

//! Sets fields of each payload from its row of a CSV file. Immutable; any thread.
class ValueLookup
{
public:
    //! The field to match, then those to set.
    [[nodiscard]] static std::expected<std::vector<LookupField>, ChangeError> fieldsOf(
        const step::Lookup &specification);
    [[nodiscard]] static std::expected<ValueLookup, ChangeError> of(const step::Lookup &specification);

    [[nodiscard]] const LookupTable &table() const { return m_table; }
    [[nodiscard]] std::expected<Replacement::Result, Refusal> apply(const JsonIndex &document,
                                                                    const SchemaContext &message) const;

private:
    using Json = std::expected<QByteArray, Refusal::Code>;

    [[nodiscard]] Json tokenOf(const QByteArray &text, ValueType type) const;
    [[nodiscard]] Json withCell(const QByteArray &json, const LookupField &field, const LookupTable::Cell &cell,
                                const SchemaContext &message) const;

    std::vector<LookupField> m_fields;
    LookupTable m_table;
};

} // namespace dlo
