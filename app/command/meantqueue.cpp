// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/meantqueue.h"

#include "brokers/broker.h"
#include "base/core/typedvalue.h"

namespace dlo {

QCoro::Task<QString> meantQueue(Broker *broker, QString typed)
{
    const QString bare = typedvalue::unwrapped(typed);
    if (bare == typed || !broker->info().capabilities.can(Ability::ListQueues))
        co_return typed;
    const auto wanted = broker->canonicalName(bare);
    if (!wanted)
        co_return typed;
    QStringList names{*wanted};
    if (const auto exact = broker->canonicalName(typed))
        names += *exact;
    const auto queues = co_await broker->queuesNamed(names);
    if (!queues)
        co_return typed;
    const auto exists = [&queues](const QString &name) { return std::ranges::contains(*queues, name, &Queue::name); };
    co_return exists(names.first()) && (names.size() == 1 || !exists(names.last())) ? bare : typed;
}

} // namespace dlo
