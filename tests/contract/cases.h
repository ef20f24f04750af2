// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "contract/harness.h"

#include <functional>

namespace dlo::test::contract {

using MakeHarness = std::function<std::unique_ptr<Harness>()>;

//! For a _data() function: one row for each case and broker, named "<broker>/<case>".
void addRows(const std::vector<std::pair<const char *, MakeHarness>> &brokers);
//! Runs the current row on a new harness.
void runRow();

//! All letters of the harness's queue, each key once. Fails the test on an error.
[[nodiscard]] std::vector<DeadLetter> readAll(Harness &harness);

} // namespace dlo::test::contract
