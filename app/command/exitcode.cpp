// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/exitcode.h"

#include "journal/journal.h"
#include "base/core/errorcode.h"

#include <array>

using namespace Qt::StringLiterals;

namespace dlo {

ExitCode exitCodeOf(const Error &error)
{
    if (isJournalTrouble(error.code))
        return ExitCode::Journal;
    if (error.code == ErrorCode::NoKeychain || error.code == ErrorCode::KeychainDenied)
        return ExitCode::Credential;
    if (isProfilesCode(error.code.value()))
        return ExitCode::Failed;
    if (error.kind == ErrorKind::Tls && error.code.text().contains("tls-file"_L1))
        return ExitCode::File;
    switch (error.kind) {
    case ErrorKind::Auth:
    case ErrorKind::Forbidden:
        return ExitCode::Credential;
    case ErrorKind::NotFound:
        return ExitCode::NotFound;
    case ErrorKind::Conflict:
    case ErrorKind::Rejected:
    case ErrorKind::RouteMissing:
        return ExitCode::Refused;
    case ErrorKind::Network:
    case ErrorKind::Timeout:
    case ErrorKind::Tls:
    case ErrorKind::RateLimited:
    case ErrorKind::Unavailable:
    case ErrorKind::Malformed:
    case ErrorKind::TooLarge:
    case ErrorKind::Cancelled:
        break;
    }
    return ExitCode::Broker;
}

ExitCode worse(ExitCode one, ExitCode other)
{
    const auto weight = [](ExitCode code) {
        if (code == ExitCode::Unknown)
            return 3;
        if (code == ExitCode::Incomplete)
            return 1;
        return code == ExitCode::Done ? 0 : 2;
    };
    return weight(other) > weight(one) ? other : one;
}

QByteArray nameOf(ExitCode code)
{
    constexpr std::array names{"done",    "failed", "usage",   "broker",    "credential", "refused", "incomplete",
                               "unknown", "file",   "journal", "not-found", "output",     "waiting", "cannot-tell"};
    static_assert(names.size() == std::size_t(ExitCode::CannotTell) + 1);
    return code <= ExitCode::CannotTell ? names.at(std::size_t(code)) : "signal";
}

} // namespace dlo
