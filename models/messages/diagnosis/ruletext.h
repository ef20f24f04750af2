// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "messages/diagnosis/validation/violation.h"
#include "base/json/jsonmend.h"

// A broken rule in words, without values. Notes, filters and fixes store the untranslated text, so a change of its
// wording would change keys and signatures. Any thread.
namespace dlo::ruletext {

enum class Language : std::uint8_t
{
    Stored,
    User
};

//! A JSON Pointer with "*" for indexes, and for names that are IDs, dates or addresses.
[[nodiscard]] QString fieldOf(const QStringList &path);
//! "/qty: expected number, got string". An empty \a field is the whole payload.
[[nodiscard]] QString of(const QString &field, const Violation &violation, Language language = Language::Stored);
//! "Invalid JSON: trailing comma". Empty for valid JSON.
[[nodiscard]] QString of(const jsonmend::Inspection &syntax, Language language = Language::Stored);
//! One cause for all \a rules, whatever their order and repeats.
[[nodiscard]] QString joined(QStringList rules);

} // namespace dlo::ruletext
