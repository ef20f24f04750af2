// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"

namespace dlo {

//! A partition in which a running consumer group does not get past one message.
struct Blockage
{
    QString queue = {}; //!< the live queue or topic
    QString group = {};
    QString partition = {};
    EpochMs since = 0; //!< it has made no progress at least since then
    std::optional<qint64> offset = std::nullopt; //!< of the message, on a partitioned log
    std::optional<qint64> waiting = std::nullopt; //!< messages, including this one

    bool operator==(const Blockage &) const = default;
};

} // namespace dlo
