// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/progress/requiredgroups.h"

#include <algorithm>

namespace dlo {

std::expected<std::vector<ConsumerGroup>, ConsumerProgress> requiredGroups(const DestinationCopies &copies,
                                                                           std::vector<ConsumerGroup> groups)
{
    std::erase_if(groups, [&](const ConsumerGroup &group) {
        return group.queue != copies.queue || isConsoleConsumer(group.name);
    });
    QSet<QString> required;
    bool needsAll = copies.groups.isEmpty();
    for (const QString &failed : copies.groups) {
        // Connect adds a prefix to a connector's name, and Spring a suffix to the groups of its retry topics.
        const bool isListed = std::ranges::contains(groups, failed, &ConsumerGroup::name);
        bool isFound = false;
        for (const ConsumerGroup &group : groups) {
            if (isListed ? group.name == failed : group.name.endsWith(failed)) {
                required.insert(group.name);
                isFound = true;
            }
        }
        const auto ownsIt = [&failed](const ConsumerGroup &group) { return failed.startsWith(group.name); };
        if (!isFound && copies.failedHere && std::ranges::none_of(groups, ownsIt))
            return std::unexpected(
                ConsumerProgress{.status = ConsumerProgress::Status::NoGroup, .queue = copies.queue, .group = failed});
        needsAll = needsAll || !isFound;
    }
    std::erase_if(groups, [&](const ConsumerGroup &group) { return !needsAll && !required.contains(group.name); });
    if (groups.empty())
        return std::unexpected(ConsumerProgress{.status = ConsumerProgress::Status::NoGroup, .queue = copies.queue});
    return groups;
}

} // namespace dlo
