// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QString>

#include <vector>

// Decides which field a list of values belongs to. Pure functions; any thread.
namespace dlo {

struct FieldTally
{
    QString field = {}; //!< see MessageField::name()
    qsizetype values = 0; //!< how many different values of the list it holds

    bool operator==(const FieldTally &) const = default;
};

//! Equal for all spellings of one name: "Order ID", "/data/order_id", "/order/id" and "header:x-order-id".
[[nodiscard]] QString fieldKey(const QString &field);
//! fieldKey() without a suffix such as "id" or "number". Empty if nothing else remains.
[[nodiscard]] QString fieldSubject(const QString &field);
//! Whether the name ends in a word such as "ID", "number" or "key".
[[nodiscard]] bool isIdentifierName(const QString &field);
//! Whether the name ends in a word such as "amount" or "retries".
[[nodiscard]] bool isQuantityName(const QString &field);
//! Breaks a tie between fields: identifiers come first, and quantities last. Higher is better.
[[nodiscard]] int fieldPreference(const QString &field);

/*! The field that \a header names, even if its tally is 0, or else the field that holds most values. Quantities, such
   as amounts and offsets, equal numeric IDs by chance, so they need the header. Empty if no field fits. */
[[nodiscard]] QString proposeField(const QString &header, const std::vector<FieldTally> &tallies);

} // namespace dlo
