// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/capabilities.h"
#include "brokers/restore.h"
#include "views/common/text/sentences.h"

namespace dlo {
struct TrashSelection;
}

//! The text about undoing a delete, and about redriving from the trash.
namespace dlo::restoretexts {

[[nodiscard]] QString title(qsizetype messages);
[[nodiscard]] QString confirm(qsizetype messages);
[[nodiscard]] QString undoButton(bool canRestore); //!< on the result of a delete
//! For the review of a delete: what can be done about it afterwards. \a settlement is that of its messages.
[[nodiscard]] QString wayBack(RestoreMethod method, Settlement settlement, const Capabilities &can);
//! For the review of \a selection: its effect, and what it leaves out.
[[nodiscard]] QString notice(const TrashSelection &selection);
[[nodiscard]] sentences::Message nothingToDo(const TrashSelection &selection); //!< it has no letters
[[nodiscard]] sentences::Message noConnection(const QString &name);

} // namespace dlo::restoretexts
