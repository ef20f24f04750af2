// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "triage/team/teambroker.h"
#include "triage/team/teamjournal.h"

namespace dlo {

//! A colleague's connection to a broker that we have none to.
struct ConnectionOffer
{
    ConnectionProfile profile = {}; //!< without an ID or a user name
    QString who = {};
};

//! Connections as a team has them: no secrets, user names, files, proxies or commands. Pure.
namespace sharedconnections {

inline constexpr QLatin1StringView topic{"connection"};

//! The body of the record for \a attachment. Nothing if it is not saved, or the team has one for its broker.
[[nodiscard]] std::optional<QJsonObject> proposal(const TeamAttachment &attachment,
                                                  const std::vector<teamjournal::Record> &records);
[[nodiscard]] std::vector<ConnectionOffer> offers(const std::vector<TeamAttachment> &attachments,
                                                  const std::vector<teamjournal::Record> &records);

} // namespace sharedconnections

} // namespace dlo
