// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/failures/failureformats.h"

namespace dlo::failures {

struct ParsedMapping
{
    Format format = {}; //!< from the valid lines
    QString problem = {}; //!< of the first invalid line, for the user
    QStringList lines = {}; //!< without comments, and without spaces around "="
};

//! Parses a value of failureMappingOption.
[[nodiscard]] ParsedMapping parseMapping(const QString &mapping);

} // namespace dlo::failures
