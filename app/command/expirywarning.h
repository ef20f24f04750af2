// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"

namespace dlo {

class Broker;
class CommandOutput;

//! Counts the listed dead letters that the broker will drop within a day.
class ExpiryWarning
{
public:
    explicit ExpiryWarning(const Broker &broker);

    void add(const std::vector<DeadLetter> &letters);
    void print(CommandOutput &out) const; //!< if there are any

private:
    EpochMs m_now; //!< by the broker's clock
    qint64 m_count = 0;
    EpochMs m_first = std::numeric_limits<EpochMs>::max();
};

} // namespace dlo
