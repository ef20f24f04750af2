// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "practice/practiceoptions.h"

#include <QStringView>

#include <optional>

namespace dlo::practice {

//! The names used on the command line: cpp-0.15, pg-1.3, pg-1.4, pg-1.6, raft-2, raft-2.7, raft-2.10, raft-3.0.
[[nodiscard]] std::optional<Profile> profileFromName(QStringView name);
[[nodiscard]] QString nameOf(Profile profile);

//! What --profile may name: a Queen generation, "ezgh" or "ezgh-documented".
//! False: there is no such profile, and \a options is as it was.
[[nodiscard]] bool chooseProfile(QStringView name, Options &options);
[[nodiscard]] QString profileName(const Options &options);

//! The names of faults in kebab-case ("commit-then-drop"), as POST /_practice/fault takes them.
[[nodiscard]] std::optional<Fault> faultFromName(QStringView name);
[[nodiscard]] QString nameOf(Fault fault);

//! The Rust brokers deliver payloads verbatim, have dead-letter rows of their own and use status codes.
[[nodiscard]] constexpr bool isRust(Profile profile)
{
    return profile != Profile::Cpp015;
}

[[nodiscard]] constexpr bool isRaft(Profile profile)
{
    return profile >= Profile::Raft2;
}

[[nodiscard]] constexpr bool isQueen3(Profile profile)
{
    return profile >= Profile::Raft30;
}

//! Queen 1.x, the Rust broker on PostgreSQL.
[[nodiscard]] constexpr bool isPg(Profile profile)
{
    return isRust(profile) && !isRaft(profile);
}

//! Messages have headers. The other profiles ignore them on a push, as those brokers do.
[[nodiscard]] constexpr bool storesHeaders(Profile profile)
{
    return profile >= Profile::Raft27;
}

//! Both replay routes are one atomic move (queen-http.md sections 3.2, 3.3).
[[nodiscard]] constexpr bool movesAtomically(Profile profile)
{
    return profile == Profile::Pg16 || isRaft(profile);
}

} // namespace dlo::practice
