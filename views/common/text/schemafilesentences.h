// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/schema/learnschema.h"
#include "payload/schema/schemafile.h"

//! Why a schema file cannot be used: the file, line and column where known, and the cause. Plain text.
namespace dlo::sentences {

[[nodiscard]] QString schemaFileFault(const schemafile::Fault &fault);
[[nodiscard]] QString sampleFileFault(const QString &file, const learnschema::Problem &problem);

} // namespace dlo::sentences
