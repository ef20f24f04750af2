// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/result.h"

namespace dlo {
class JournalFile;
}

//! Before version 12, the journal and the plans beside it kept the errors of encrypted messages as they were.
namespace dlo::errormigration {

/*! Masks those errors, and rewrites the file so that no free page has them. Does nothing once that has succeeded, and
    may be repeated, also by several processes at once. For the journal's worker, outside a transaction. */
[[nodiscard]] Result<void> finish(JournalFile &file);

} // namespace dlo::errormigration
