// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "triage/notes/conditions.h"

//! The conditions of a delete or a fix in words. All results are untrusted plain text.
namespace dlo::conditiontexts {

struct Shown
{
    QString name = {}; //!< as in Conditions::names()
    QString text = {}; //!< "tenant = eu". Of hashed values, it has only the field.
};

//! Those of \a likeness that can be removed, the most telling first. Conditions::structure is not among them.
[[nodiscard]] QList<Shown> of(const Likeness &likeness, bool withValues = true);
[[nodiscard]] QString structure();
[[nodiscard]] QString anyContent(); //!< once all have been removed
//! "tenant = eu, version = 1; or tenant = us"
[[nodiscard]] QString line(const Conditions &conditions, bool withValues = true);

} // namespace dlo::conditiontexts
