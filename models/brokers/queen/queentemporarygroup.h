// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"

/*! The names of the consumer groups through which QueenPopper reads. A name says when and by which process it was made,
    so that anybody can tell a leftover from a group in use. Times are the broker's. Any thread. */
namespace dlo::queen::temporarygroup {

[[nodiscard]] QString newName(EpochMs now);
[[nodiscard]] bool isTemporary(const QString &group);
//! Those in a response of GET /api/v1/consumer-groups.
[[nodiscard]] QStringList namesIn(const QByteArray &body);
//! Its process on this computer has ended, or it is older than any read.
[[nodiscard]] bool isAbandoned(const QString &group, EpochMs now);

} // namespace dlo::queen::temporarygroup
