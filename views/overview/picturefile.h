// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "core/result.h"

#include <QString>

class QWidget;

namespace dlo {

//! Pictures of a widget as files. GUI thread.
namespace picturefile {

//! What a person may choose, for QFileDialog::setNameFilters(): PNG first.
[[nodiscard]] QStringList nameFilters();
//! Writes \a widget as it stands there: as SVG when \a file ends in ".svg", as PNG otherwise. What was at \a file
//! before stays there whole when that fails: Unavailable "picture-not-written", with the system's words.
[[nodiscard]] Result<void> save(QWidget &widget, const QString &file);

} // namespace picturefile

} // namespace dlo
