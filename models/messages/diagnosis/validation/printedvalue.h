// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QString>

#include <cstdint>
#include <vector>

namespace dlo::validation {

//! Data inside an error text: JSON, Python's repr() or Node's inspect(), possibly cut off. Refers to that text.
struct PrintedValue
{
    enum class Kind : std::uint8_t
    {
        Scalar,
        List, //!< also a tuple
        Object,
        Call //!< such as ErrorDetail(string='…')
    };

    //! Reads as much as makes sense from \a at on, and advances \a at.
    [[nodiscard]] static PrintedValue read(QStringView text, qsizetype &at, int depth = 0);
    //! The first of \a names that is present and not cut off, ignoring case; or null.
    [[nodiscard]] const PrintedValue *member(std::initializer_list<QStringView> names) const;

    Kind kind = Kind::Scalar;
    bool isComplete = true;
    QString name;
    QStringView source;
    std::vector<PrintedValue> children;
};

} // namespace dlo::validation
