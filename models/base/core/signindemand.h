// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/httpmessage.h"

// Recognises a gateway that wants the user to sign in. Errors are Auth "sign-in-required", with the address of the
// sign-in page, without its query, as serverText. Pure; any thread.
namespace dlo {

//! If the address that \a response redirects to shows that it is a sign-in page.
[[nodiscard]] std::optional<Error> signInRedirect(const HttpRequest &request, const HttpResponse &response);

/*! The same for the final response of a broker's API, which never redirects by itself. Any redirect to a web page
    counts, and so does a 403 with a sign-in page. A gateway may also redirect to an error page after it has forwarded a
    write, so Error::mayHaveHappened is set unless the page is evidently for signing in. */
[[nodiscard]] std::optional<Error> signInDemand(const HttpRequest &request, const HttpResponse &response);

} // namespace dlo
