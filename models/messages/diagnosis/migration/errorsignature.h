// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "messages/diagnosis/validation/errorreader.h"
#include "messages/diagnosis/cause/foldederror.h"

// The signatures as far as an error text alone tells them. Frozen; see signatures.h. Any thread.
namespace dlo {

//! The signature of release 0.3.0, with those of the releases before it.
struct ErrorSignatures
{
    QString current = {};
    QStringList aliases = {}; //!< from earlier releases, or from the error alone
    ErrorReading::Kind kind = ErrorReading::Kind::Other;
    bool isRule = false; //!< \c current states a broken rule, not the error's words
    bool isFinal = false; //!< the rest of the message cannot change it

    void rename(const QString &cause); //!< the name so far becomes an alias
    bool operator==(const ErrorSignatures &) const = default;
};
[[nodiscard]] ErrorSignatures errorSignatures(QStringView error);

} // namespace dlo
