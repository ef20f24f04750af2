// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/letterreader.h"

namespace dlo {

class Broker;

//! Annotates the letters of \a reader with the FailureRules of \a broker.
[[nodiscard]] std::shared_ptr<LetterReader> withFailureReasons(std::shared_ptr<LetterReader> reader,
                                                               const Broker *broker);

} // namespace dlo
