// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/result.h"
#include "triage/find/findcoverage.h"
#include "triage/find/findresults.h"

namespace dlo {

//! The result of a search as a table for a ticket. Both functions are for a worker.
struct FindCsv
{
    FindQuery query = {};
    std::shared_ptr<const FindResults> results = nullptr;
    FindCoverage coverage = {};
    bool withDecrypted = false;

    [[nodiscard]] QByteArray bytes() const;
    [[nodiscard]] Result<void> save(const QString &file) const;
};

} // namespace dlo
