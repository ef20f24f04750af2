// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/masking/maskrules.h"

#include <QHash>

class QSettings;

//! Masking rules in the settings, as masking/<percent-encoded profile ID>/paths and /headers.
namespace dlo::maskstore {

[[nodiscard]] QHash<QString, MaskRules> load(QSettings &settings); //!< by profile ID
void save(QSettings &settings, const QString &connection, const MaskRules &rules); //!< empty rules remove the entry

//! The built-in rules, and those that the user has added for the connection's incident files and tickets.
[[nodiscard]] MaskRules loadForHandOver(const QSettings &settings, const QString &connection);
//! A built-in rule that \a rules lacks applies again next time.
void saveForHandOver(QSettings &settings, const QString &connection, const MaskRules &rules);

[[nodiscard]] bool isKey(const QString &key); //!< it holds rules of either kind

} // namespace dlo::maskstore
