// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QString>

#include <optional>

namespace dlo {

/*! Masks what varies in an error text, so that equal causes look equal: IDs, dates, numbers, e-mail addresses and the
   rejected value in "currency EURO is not a valid code". HTTP and SMTP status codes and the numbers of standards stay.
   Of a stack trace, only the exception counts. Reads at most the first 16,384 characters. Any thread. */
[[nodiscard]] QString errorSignature(QStringView error);

/*! The signature as release 0.1.0 stored it in notes, alerts and filters: IDs, dates and every number masked, as in
   queen-http.md section 2 ("dlq-signatures, Folding"). Any thread. */
[[nodiscard]] QString legacyErrorSignature(QStringView error);

struct ErrorSignatures
{
    QString current = {};
    std::optional<QString> legacy = std::nullopt; //!< if it differs; for a stack trace, that of its whole text

    auto operator<=>(const ErrorSignatures &) const = default;
};
//! Both signatures, for most errors at the cost of one. Any thread.
[[nodiscard]] ErrorSignatures errorSignatures(QStringView error);
//! Whether a stored \a signature is one of errorSignatures().
[[nodiscard]] bool hasErrorSignature(QStringView error, const QString &signature);

} // namespace dlo
