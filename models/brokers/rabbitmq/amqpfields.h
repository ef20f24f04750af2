// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"

#include <rabbitmq-c/amqp.h>

#include <span>

/*! One entry of a header table <-> one Header row. Pure, any thread.

    In the JSON of a table or array:
    - {"$int32":1}, {"$float":1.5}, {"$decimal":"1.50"} and so on give a value its type; {"$bytes":"…"} is base64.
    - {"$string":"…"} is base64 of a string that is not UTF-8.
    - A float that is not finite is "Infinity", "-Infinity", "NaN" or "NaN:<bits in hex>".
    - A key that starts with '$' gets a second '$'. A key that is not UTF-8 is "$%" and its percent-encoding.
    - {"$encoded":"…"} is base64 of whatever nests deeper than deepestNesting, as a table with one nameless entry.

    A row whose own name is not UTF-8 has it percent-encoded, and escapedNameLabel after its type. */
namespace dlo::rabbitmq::fields {

inline constexpr int deepestNesting = 32;
inline constexpr qsizetype longestShortString = 255;
inline constexpr QLatin1StringView escapedNameLabel(".escaped-name");

//! Owns what encoded values point to.
class Pool
{
public:
    Pool();
    ~Pool();
    Q_DISABLE_COPY_MOVE(Pool)

    [[nodiscard]] amqp_bytes_t copy(QByteArrayView bytes);
    template <typename T>
    [[nodiscard]] T *array(size_t count)
    {
        return static_cast<T *>(allocate(count * sizeof(T)));
    }
    [[nodiscard]] amqp_pool_t *get() { return &m_pool; }

private:
    [[nodiscard]] void *allocate(size_t size);

    amqp_pool_t m_pool = {};
};

[[nodiscard]] inline QByteArrayView viewOf(amqp_bytes_t bytes)
{
    return {static_cast<const char *>(bytes.bytes), qsizetype(bytes.len)};
}

[[nodiscard]] std::span<const amqp_table_entry_t> entriesOf(const amqp_table_t &table);
[[nodiscard]] std::span<const amqp_field_value_t> elementsOf(const amqp_array_t &array);
//! Empty unless \a table has a string under \a key.
[[nodiscard]] QByteArrayView textIn(const amqp_table_t &table, QByteArrayView key);

[[nodiscard]] Header decode(const amqp_table_entry_t &entry);
//! Empty: the name is not one that the row's type allows, or is too long.
[[nodiscard]] std::optional<QByteArray> keyOf(const Header &row);
//! Empty: the type is unknown, or the value does not fit it.
[[nodiscard]] std::optional<amqp_field_value_t> encodeValue(const Header &row, Pool &pool);
[[nodiscard]] bool isType(QStringView type);
[[nodiscard]] qsizetype encodedSize(const amqp_table_t &table);
//! Stable, so entries with the same key keep their order.
[[nodiscard]] std::vector<const amqp_table_entry_t *> sortedEntries(const amqp_table_t &table);
//! Appends bytes that are equal exactly for equal entries, whatever the order within nested tables.
void appendCanonical(QByteArray &out, const amqp_table_entry_t &entry);
void appendCanonical(QByteArray &out, QByteArrayView bytes);

} // namespace dlo::rabbitmq::fields
