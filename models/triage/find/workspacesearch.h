// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "triage/find/messagefinder.h"

namespace dlo {

class KeyRing;
class Workspace;

/*! Searches every connection of \a workspace, which must outlive the result. It opens none: a closed connection is
    FindGap::Reason::NotConnected, and joins the search when it is opened. The rows follow DisplayMask. */
[[nodiscard]] std::unique_ptr<MessageFinder> searchWorkspace(Workspace &workspace, const FindQuery &query,
                                                             std::function<QString(const Change &)> describeFix = {},
                                                             std::shared_ptr<KeyRing> keys = nullptr);

} // namespace dlo
