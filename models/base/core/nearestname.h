// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QStringList>

namespace dlo {

//! The one of \a names that \a typed most likely is a slip or an abbreviation of; empty if none is close.
[[nodiscard]] QString nearestName(const QString &typed, const QStringList &names);
//! ` Did you mean "NAME"?` for nearestName(), with \a prefix before the name; empty if there is none.
[[nodiscard]] QString didYouMean(const QString &typed, const QStringList &names, const QString &prefix = {});

} // namespace dlo
