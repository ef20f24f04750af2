// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/failures/validation/errorreader.h"

// The signatures as far as an error text alone tells them. Frozen; see signatures.h. Any thread.
namespace dlo {

/*! Masks what varies in an error text, so that equal causes look equal: IDs, dates, numbers, e-mail addresses and the
   rejected value in "currency EURO is not a valid code". HTTP and SMTP status codes and the numbers of standards stay.
   Reads at most the first 16,384 characters. Stored signatures depend on its exact result. */
[[nodiscard]] QString foldedError(QStringView error);

/*! The signature as release 0.1.0 stored it in notes, alerts and filters: IDs, dates and every number masked, as in
   queen-http.md section 2 ("dlq-signatures, Folding"). */
[[nodiscard]] QString legacyErrorSignature(QStringView error);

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
