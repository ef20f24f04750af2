// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QString>

// Any thread.
namespace dlo {

/*! Masks what varies in an error text, so that equal causes look equal: IDs, dates, numbers, e-mail addresses and the
   rejected value in "currency EURO is not a valid code". HTTP and SMTP status codes and the numbers of standards stay.
   Reads at most the first 16,384 characters. Stored keys and signatures depend on its exact result. */
[[nodiscard]] QString foldedError(QStringView error);

/*! The signature as release 0.1.0 stored it in notes, alerts and filters: IDs, dates and every number masked, as in
   queen-http.md section 2 ("dlq-signatures, Folding"). */
[[nodiscard]] QString legacyErrorSignature(QStringView error);

} // namespace dlo
