// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/headerrules.h"
#include "brokers/jsonread.h"

#include <optional>
#include <vector>

// Message headers of Queen after 2.6. Source: queen-mq/queen, webdoc/src/content/docs/writing-applications/headers.mdx.
// Pure functions, any thread.
namespace dlo::queen {

//! The first "raft.clusterVersion" of /health at which every node stores headers. Older nodes ignore them silently.
inline constexpr qint64 headersClusterVersion = 8;

//! The rules of a broker that stores headers.
[[nodiscard]] HeaderRules supportedHeaderRules();

//! Reads the "headers" member of a row or a message. Empty optional: it is not an object of strings.
[[nodiscard]] std::optional<std::vector<Header>> readHeaders(const jsonread::JsonMembers &members);

//! Appends the "headers" member of a push item, after a comma; nothing when there are none.
void appendHeaders(QByteArray &out, const std::vector<Header> &headers);

//! A code of HeaderProblem if \a headers must not be pushed, else empty. Configurable limits are left to the broker.
[[nodiscard]] QString headerRefusal(HeaderRules rules, const std::vector<Header> &headers);

} // namespace dlo::queen
