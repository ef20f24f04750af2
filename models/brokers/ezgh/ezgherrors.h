// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/adaptererrors.h"
#include "base/core/httpmessage.h"
#include "base/core/result.h"

namespace dlo::ezgh {

using adapter::Intent;
using adapter::rejected;
using adapter::unknownOutcome;

/*! The error of an answer whose status is not 2xx, from {"error":{"code","message"}} (brokers-http.md 1.1) or else
   from the status. A 404 without a code of the broker's is RouteMissing: nothing there speaks this API. */
[[nodiscard]] Error errorOf(const HttpResponse &response, Intent intent);

//! The answer when its status is 2xx and it is no web page. Status 200, 201, 202 and 204 are not told apart (1.5).
[[nodiscard]] Result<HttpResponse> accepted(Result<HttpResponse> response, Intent intent);

} // namespace dlo::ezgh
