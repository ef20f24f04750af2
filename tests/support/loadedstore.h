// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "triage/notes/decisionstore.h"
#include "support/await.h"

#include <memory>

namespace dlo::test {

//! The DecisionStore in \a folder, as another process would see it now. Its changes are on disk once it is destroyed.
inline std::unique_ptr<DecisionStore> loadedStore(const QString &folder)
{
    auto store = std::make_unique<DecisionStore>(folder);
    std::ignore = await(store->sync()); // it keeps the error
    return store;
}

} // namespace dlo::test
