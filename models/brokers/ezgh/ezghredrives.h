// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/ezgh/ezghqueues.h"
#include "brokers/moves.h"
#include "base/core/result.h"

#include <vector>

namespace dlo::ezgh {

//! The body of StartRedrive (brokers-http.md 1.5); \a destination is an id.
[[nodiscard]] QByteArray writeStart(const std::optional<QString> &destination);

/*! Reads a redrive (1.5). Its end is the status "done" together with a finishedAt; a status that is neither "running"
   nor "done" is Unknown, with the word in MoveTask::failure. Error Malformed ("wrong-member" and those of JsonAnswer)
   when it has no id, or is of another queue than \a queueId. */
[[nodiscard]] Result<MoveTask> readRedrive(QByteArray body, const QString &queueId, const Directory &directory);

//! The same of ListRedrives, newest first as the broker sends them; those that cannot be read are left out.
[[nodiscard]] Result<std::vector<MoveTask>> readRedrives(QByteArray body, const QString &queueId,
                                                         const Directory &directory, const EzghRoutes &routes);

} // namespace dlo::ezgh
