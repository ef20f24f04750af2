// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/team/runprogress.h"

#include <QJsonObject>

//! A run as Team::setRuns() takes it: without RunProgress::who and computer. Pure.
namespace dlo::runannouncement {

[[nodiscard]] RunProgress read(const QJsonObject &object); //!< an unknown state reads as Paused
[[nodiscard]] QJsonObject write(const RunProgress &run);

} // namespace dlo::runannouncement
