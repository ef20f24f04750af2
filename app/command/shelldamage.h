// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QString>

//! Recognises arguments that a shell on Windows has changed, and that would select other messages than were meant.
namespace dlo::shelldamage {

//! Whether Git Bash or MSYS2 has turned a slash in \a value into a Windows path. Reads their environment variables.
[[nodiscard]] bool hasRewrittenSlash(const QString &value);
//! Whether the --filter of an unsplit Windows \a commandLine has double quotes that are lost when it is split.
[[nodiscard]] bool losesFilterQuotes(const QString &commandLine);

[[nodiscard]] QString rewrittenSlashText(const QString &option, const QString &value);
[[nodiscard]] QString lostQuotesText();

} // namespace dlo::shelldamage
