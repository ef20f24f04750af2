// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "practice/context.h"

// Queues that read other queues (queen-mq/queen 3.0.0, webdoc/src/content/docs/writing-applications/routing.mdx).
namespace dlo::practice {

//! What POST /api/v1/configure says about a queue's sources.
struct Reading
{
    std::vector<QueueSource> sources = {}; //!< empty: the request leaves them as they are
    QByteArray partitionBy = {}; //!< see Queue::partitionBy
    bool withHistory = false;
};

//! Reads the options from, where, partitionBy and start of the queue \a name. The error is Queen's refusal.
[[nodiscard]] std::expected<Reading, Reply> readingOf(const Context &context, const QByteArray &name,
                                                      JsonDoc::Value options);

//! Why a push or a replay into the queue \a name is refused; null if it is not.
[[nodiscard]] QByteArray readerRefusal(const State &state, const QByteArray &name);

//! Adds the member "route" if \a queue reads or is read. The detail of one queue has \a withAges.
void addRoute(const Context &context, ObjectWriter &out, const Queue &queue, bool withAges);

} // namespace dlo::practice
