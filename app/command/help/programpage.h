// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "command/commandpage.h"

namespace dlo {

//! The program without a command. The page has no name.
[[nodiscard]] const CommandPage &programPage();

//! A table that `help` prints.
struct HelpTopic
{
    QString name = {};
    QString summary = {};
    QString introduction = {};
    QList<std::pair<QString, QString>> rows = {};
    QString closing = {};
};
[[nodiscard]] const std::vector<HelpTopic> &helpTopics();

} // namespace dlo
