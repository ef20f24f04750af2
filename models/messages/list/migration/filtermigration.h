// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QString>

class QSettings;

namespace dlo {

//! Rewrites the recent and saved filters of earlier releases in today's syntax. Writes nothing if there are none.
void migrateFilters(QSettings &settings);

/*! A filter written in the syntax of release 0.1, in today's syntax and with its meaning kept. There only straight
   double quotes were quotes, `-a`, `a,b`, `a=b` and `&&` were words, a space ended every value, `=` compared only
   values of one JSON type, a kB had 1000 bytes, `header:` was no field, and words skipped no characters. A line that
   means the same in both is returned unchanged. Pure. */
[[nodiscard]] QString fromLegacySearch(const QString &line);

} // namespace dlo
