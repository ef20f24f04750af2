// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "messages/diagnosis/payloadprofile.h"

namespace dlo {

//! One name in two styles, or with a slip of one letter, or abbreviated: "customerId", "custmer_id", "cust_id".
[[nodiscard]] bool namesAreAlike(const QString &a, const QString &b);

/*! The pointer of the one member of \a document that is evidently the one that is missing at \a wanted. Without healthy
    messages (\a profile may be null), only a sibling with the same name in another style is. Pure; any thread. */
[[nodiscard]] std::optional<QString> findMisplacedMember(const JsonIndex &document, const QString &wanted,
                                                         const PayloadProfile *profile);

} // namespace dlo
