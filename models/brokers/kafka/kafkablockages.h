// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/progress/blockageprobe.h"

namespace dlo::kafka {

class KafkaConnection;
class TopicRoles;

//! A check lists the groups and their topics' offsets. Only groups whose offset stands still cost more, in rotation.
[[nodiscard]] std::shared_ptr<BlockageProbe> makeBlockageProbe(std::shared_ptr<KafkaConnection> connection,
                                                               const TopicRoles &roles);

} // namespace dlo::kafka
