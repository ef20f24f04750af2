// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "practice/routetable.h"

namespace dlo::practice {

/*! Answers a request as a node in front of sub-clusters does (queen-mq/queen 3.0.0,
    server/src/rsm/facade/groups/nsroute.rs). A request that needs a sub-cluster that is down fails, and a list says
    that it is incomplete. The handlers of lists leave out the queues that SubCluster::hides(). */
[[nodiscard]] Reply routeToSubClusters(Context &context, const RouteEntry &route);

} // namespace dlo::practice
