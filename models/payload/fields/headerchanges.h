// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"

#include <QByteArrayList>
#include <QStringList>

//! Headers as a fix sees them: by name, each with its rows in their order. Pure functions, any thread.
namespace dlo {

//! "header:NAME", the inverse of headerNameIn().
[[nodiscard]] QString headerPlace(const QString &name);
//! Whether a place or a changed path is of that form, also without a name.
[[nodiscard]] bool isHeaderPlace(QAnyStringView place);

[[nodiscard]] std::vector<Header> headersNamed(const std::vector<Header> &headers, const QStringList &names);
//! Puts \a rows where those called \a name are. The rest is added or removed at the end.
void replaceHeaders(std::vector<Header> &headers, const QString &name, const std::vector<Header> &rows);

//! The names whose rows differ. The order of different names is no difference.
[[nodiscard]] QStringList changedHeaderNames(const std::vector<Header> &before, const std::vector<Header> &after);
//! The same as places, to go with changedPaths().
[[nodiscard]] QByteArrayList changedHeaderPaths(const std::vector<Header> &before, const std::vector<Header> &after);

} // namespace dlo
