// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "messages/search/searcherror.h"

#include <QHash>
#include <QStringList>

#include <expected>
#include <memory>
#include <mutex>

namespace dlo {

/*! The values of a list, for lookup by hash. A filter's list is only counted when the filter is read, which the GUI
    thread does. The first call of values() or indexOf() builds the table. Any thread. */
class ValueSet
{
public:
    enum class Syntax : std::uint8_t
    {
        Bracketed, //!< up to the closing bracket, with commas, semicolons or white space between the values
        Commas, //!< up to the first value without a comma after it
    };
    using Pointer = std::shared_ptr<const ValueSet>;

    ValueSet() = default;
    [[nodiscard]] static Pointer of(QStringList values);
    //! Reads the list that starts at \a from, which is after its opening bracket.
    [[nodiscard]] static std::expected<Pointer, SearchError> scan(QStringView line, qsizetype from, Syntax syntax);

    //! Equal for values that match each other: "#12" is 12, and UUIDs and e-mail addresses ignore case.
    //! The result may refer to the bytes of \a value.
    [[nodiscard]] static QByteArray keyOf(QByteArrayView value);
    [[nodiscard]] static bool isRounded(QStringView value); //!< "1.23457E+17"

    [[nodiscard]] const QString &text() const { return m_text; } //!< in the filter syntax, without brackets
    [[nodiscard]] qsizetype count() const { return m_count; } //!< as written, with repeats
    [[nodiscard]] const QStringList &firstValues() const { return m_firstValues; }

    [[nodiscard]] const QStringList &values() const; //!< each once
    [[nodiscard]] qsizetype indexOf(QByteArrayView value) const; //!< in values(), or -1

private:
    void build() const;

    QString m_text;
    Syntax m_syntax = Syntax::Bracketed;
    qsizetype m_count = 0;
    QStringList m_firstValues;
    mutable std::once_flag m_built;
    mutable QStringList m_values;
    mutable QHash<QByteArray, qsizetype> m_indexes;
};

} // namespace dlo
