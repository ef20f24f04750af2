// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QByteArrayList>
#include <QString>

#include <optional>

//! The JSON values that the right side of a comparison stands for. Pure.
namespace dlo::jsonliteral {

//! Is \a text a JSON number, true, false or null, exactly as JSON writes them?
[[nodiscard]] bool isToken(const QString &text);
//! The number, true, false or null that an unquoted word means: also ".5", "+5", "007" and "True".
[[nodiscard]] std::optional<QByteArray> tokenOf(const QString &word);
//! String tokens for \a text: as typed first, then the forms that look the same.
[[nodiscard]] QByteArrayList stringsOf(const QString &text);
//! For a number written with commas, its likeliest JSON spelling: "100.50" for "100,50", "1000" for "1,000".
[[nodiscard]] std::optional<QString> withoutCommas(const QString &word);

} // namespace dlo::jsonliteral
