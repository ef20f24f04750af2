// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/json/jsonindex.h"

#include <QString>

namespace dlo {

//! One place at which two documents differ.
struct EditDifference
{
    enum class Kind : std::uint8_t
    {
        Changed, //!< also an array whose length or order differs
        Added,
        Removed
    };
    Kind kind = Kind::Changed;
    QString pointer = {};
    QByteArray before = {}; //!< JSON without white space
    QByteArray after = {};
    std::optional<QString> next = std::nullopt; //!< the following member that both documents have
};

//! In the order of the text; at most \a limit. Nothing if a name occurs twice or they nest too deeply. Any thread.
[[nodiscard]] std::optional<std::vector<EditDifference>> differencesBetween(const JsonIndex &before,
                                                                            const JsonIndex &after, size_t limit);

} // namespace dlo
