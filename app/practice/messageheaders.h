// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "practice/jsondoc.h"
#include "practice/jsonout.h"

#include <map>

// Message headers of Queen after 2.6 (queen-mq/queen, webdoc/src/content/docs/writing-applications/headers.mdx).
namespace dlo::practice {

//! Sorted by name, as the broker stores them.
using MessageHeaders = std::map<QByteArray, QByteArray>;

//! Validates the "headers" member of a push item against the broker's default limits. The error is for a 400 response.
[[nodiscard]] std::expected<MessageHeaders, QByteArray> parseHeaders(JsonDoc::Value value);

//! Adds the "headers" member unless there are none.
void addHeaders(ObjectWriter &out, const MessageHeaders &headers);

} // namespace dlo::practice
