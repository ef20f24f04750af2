// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/registeredschema.h"

#include <QByteArrayList>

namespace dlo {

/*! Where the decoded payloads differ: JSON Pointers with "*" for array indexes, each once, and at most 50. An empty one
    stands for the whole payload. White space, escapes and the order of members are no difference. For a worker. */
[[nodiscard]] QByteArrayList changedPaths(const QByteArray &before, const QByteArray &after,
                                          const SchemaContext &schemas = {});

} // namespace dlo
