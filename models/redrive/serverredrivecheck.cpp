// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/serverredrivecheck.h"

#include "base/core/job.h"

#include <QSet>

namespace dlo {

QCoro::Task<Observation<>> isServerRedriveRunning(QPointer<Broker> broker, PlannedLetters letters)
{
    Observation<> isRunning(false);
    if (!broker || !broker->mover())
        co_return isRunning;
    const auto queues = co_await onWorker([letters] {
        QSet<QString> names;
        for (size_t row = 0; row < letters.size(); ++row)
            names.insert(letters.key(row).queue);
        return names;
    });
    for (const QString &queue : queues) {
        if (!broker)
            co_return Observation<>::unknown(closedError());
        const auto tasks = co_await broker->mover()->moves(queue);
        if (tasks && !std::ranges::all_of(*tasks, &MoveTask::hasEnded))
            co_return Observation<>(true);
        const bool hasNone
            = broker && broker->info().capabilities.can(Ability::MoveAll).reason == Reason::NotInThisVersion;
        if (!tasks && !hasNone && tasks.error().kind != ErrorKind::NotFound)
            isRunning = Observation<>::unknown(tasks.error());
    }
    co_return isRunning;
}

} // namespace dlo
