// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "monitoring/dlq/indexcontext.h"

#include "payload/masking/displaymask.h"

#include <algorithm>
#include <utility>

namespace dlo {

IndexContext::IndexContext(IndexSources sources)
    : IndexSources(std::move(sources))
{ }

bool IndexContext::canReadUnasked() const
{
    return can().can(Ability::ListLetters) && can().reading != ReadEffect::Received;
}

bool IndexContext::canReadFreely() const
{
    return can().can(Ability::ListLetters) && can().reading == ReadEffect::None;
}

std::optional<qint64> IndexContext::depthOf(const QString &queue) const
{
    if (const DepthSeries *series = depth.series(queue); series && series->last())
        return series->last();
    const auto listed = std::ranges::find(list.queues(), queue, &Queue::name);
    return listed == list.queues().end() ? std::nullopt : listed->deadLetters;
}

MaskRules IndexContext::masks() const
{
    return DisplayMask::instance().rules(connection.id);
}

} // namespace dlo
