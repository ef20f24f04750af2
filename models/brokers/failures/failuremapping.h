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

//! Every place from which \a format, a mapping, reads the failure and its origin.
[[nodiscard]] Sources mappedSources(const Format &format);
[[nodiscard]] QStringList mappingFieldNames();

} // namespace dlo::failures
