// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/sqs/awsprofiles.h"
#include "brokers/values.h"
#include "base/core/httpmessage.h"
#include "base/core/result.h"

#include <optional>

namespace dlo::sqs {

//! Keys that are good until some moment; without one, until somebody takes them back.
struct ExpiringKeys
{
    AwsKeys keys = {};
    std::optional<EpochMs> expiresAt = std::nullopt;
};

//! Pure functions about STS and credential processes. Nothing of their answers gets into an
//! error but the code and the words of a refusal. Any thread.
namespace tokens {

//! Body of the STS call AssumeRole in its query protocol (STS API reference, "AssumeRole").
[[nodiscard]] QByteArray writeAssumeRole(const AwsRole &role);
//! Error Auth with the service's code ("AccessDenied") or "role-refused"; Unavailable; Malformed "role-answer".
[[nodiscard]] Result<ExpiringKeys> readAssumeRole(const HttpResponse &response);

//! Body of the STS call GetCallerIdentity, which needs no permission.
inline constexpr auto getCallerIdentity = "Action=GetCallerIdentity&Version=2011-06-15";
//! The account id in its response; empty for any other response.
[[nodiscard]] QString readCallerAccount(const HttpResponse &response);

//! The JSON of a credential_process. Empty: it is not valid.
[[nodiscard]] std::optional<ExpiringKeys> readProcessOutput(const Secret &output);

} // namespace tokens

} // namespace dlo::sqs
