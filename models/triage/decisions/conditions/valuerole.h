// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "triage/notes/conditions.h"

//! What a value of MessageValues is to a condition. Pure functions, any thread.
namespace dlo::valuerole {

//! Never Overwritten.
[[nodiscard]] Condition::Role of(const QString &field, QByteArrayView json);
//! A version, a type, a tenant or a currency, of which the reviewed values say nothing about any other.
[[nodiscard]] bool namesKind(const QString &field);
//! One of those can have very many values, and may then be beside the point.
[[nodiscard]] bool namesTenant(const QString &field);
//! Of a Unique value: it identifies a lasting thing, such as an account, and not a time, a request or a batch.
[[nodiscard]] bool isLasting(const QString &field, QByteArrayView json);
//! "empty" for what stands for no value, such as 0 or null; otherwise "text", "boolean", "number" or "negative".
[[nodiscard]] QString formOf(QByteArrayView json);
//! Like a sample: 9.9 for 19.99, 9 for 1999, and "9,9" for "12,50". It has nothing else of the value.
[[nodiscard]] QString exactFormOf(QByteArrayView json);

} // namespace dlo::valuerole
