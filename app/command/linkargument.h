// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "command/commandpage.h"

namespace dlo {

/*! \a words of a command whose QUEUE may be a dlo:// link, with the queue, the connection and the options that the link
   stands for. Refuses a link that names less than the command would take. The error is a sentence. */
[[nodiscard]] std::expected<QStringList, QString> expandLink(const CommandPage &page, QStringList words,
                                                             const QString &connectionsFile);

} // namespace dlo
