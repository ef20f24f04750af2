// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/masking/maskrule.h"

#include <vector>

//! Recognises private data by its form or its name. Pure functions; any thread.
namespace dlo::privatedata {

//! The parts of \a text that have the form of \a kind.
[[nodiscard]] std::vector<QStringView> find(MaskRule::Kind kind, const QString &text);

struct NamedValue
{
    QStringView name;
    QStringView value;
};
//! Fields in a text that is not JSON: quoted or broken JSON, XML, serialised PHP, query strings and log lines.
[[nodiscard]] std::vector<NamedValue> namedValues(const QString &text);

//! In lower case and without separators, so that "CardNumber" equals "card_number".
[[nodiscard]] QString normalised(QStringView name);
// These take a normalised name.
[[nodiscard]] bool isNamed(MaskRule::Kind kind, const QString &name, QStringView value);
//! A person's name, address or document, or a long random string.
[[nodiscard]] bool looksPersonal(const QString &name, QStringView value);
//! It holds an error text or a stack trace, which may quote the payload.
[[nodiscard]] bool isFailureText(const QString &name);

//! Stands for no value, like "null" or "unknown". Hiding it would hide the fault.
[[nodiscard]] bool isPlaceholder(QStringView value);
//! Such as "postgres". Anywhere else it is an ordinary word, and masking it there would give it away.
[[nodiscard]] bool isDefaultPassword(QStringView value);

} // namespace dlo::privatedata
