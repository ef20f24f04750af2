// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/preflight/idempotencycheck.h"

#include "base/core/displaytime.h"
#include "brokers/brokerregistry.h"
#include "brokers/findingtypes.h"

#include <algorithm>

namespace dlo {

void IdempotencyCheck::add(const CheckedMessage &message)
{
    if (message.groupsInDoubt.isEmpty())
        return;
    const DeadLetter &letter = message.letter();
    const auto droppedUntil = context().keys.droppedUntil(letter, message.verdict.to);
    const bool isKept = !droppedUntil && message.request.pushes();
    for (const QString &group : message.groupsInDoubt) {
        Failures &failures = m_failures[{letter.address.queue, group}];
        (isKept ? failures.kept : failures.replaced).push_back(message.row);
        if (droppedUntil) {
            failures.firstAt = std::min(failures.firstAt, *droppedUntil);
            failures.lastAt = std::max(failures.lastAt, *droppedUntil);
        }
    }
}

QString IdempotencyCheck::whyReplaced(const Failures &failures) const
{
    const auto timeText
        = [](EpochMs time) { return QString(DisplayTime::dateTime(time) + u' ' + DisplayTime::zoneName()); };
    constexpr EpochMs sameTime = 60'000;
    if (failures.lastAt == 0)
        return tr("A replay replaces that ID.");
    if (failures.lastAt == IdempotencyKeys::forever)
        return tr("This broker never accepts an ID twice in a partition.");
    if (failures.lastAt - failures.firstAt < sameTime)
        return tr("A copy can be sent with that ID from %1.").arg(timeText(failures.lastAt));
    return tr("The first can be sent with that ID from %1, and all from %2.")
        .arg(timeText(failures.firstAt), timeText(failures.lastAt));
}

QCoro::Task<> IdempotencyCheck::finish()
{
    for (const auto &[reader, failures] : m_failures) {
        const auto &[queue, group] = reader;
        const QStringList name{groupDisplayName(group) == group ? group : queue}; // queue mode has no name of its own
        if (!failures.replaced.empty())
            findings().add(Finding::about(finding::idempotencyKey, failures.replaced, name)
                               .because(whyReplaced(failures))
                               .concerning(queue, {group}));
        if (!failures.kept.empty()) {
            findings().add(Finding(finding::idempotencyKey, std::ssize(failures.kept), name)
                               .because(tr("The copies keep that ID."))
                               .harmsIf(false));
            report().differences.insert_or_assign(Trait::TransactionId,
                                                  CopyRules::Rule{Fate::Kept, FateReason::BytesKept});
        }
    }
    co_return;
}

} // namespace dlo
