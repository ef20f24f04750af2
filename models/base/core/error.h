// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/errorcode.h"

#include <QString>

#include <chrono>
#include <cstdint>
#include <optional>

namespace dlo {

//! What kind of thing went wrong. A view turns it into a translated sentence; a model never does.
enum class ErrorKind : std::uint8_t
{
    Network, //!< no connection, connection lost, an answer cut short
    Timeout, //!< no answer within the time allowed
    Tls, //!< the certificate was refused, or no secure connection could be made
    Auth, //!< 401: who are you? The credential is missing, wrong or expired
    Forbidden, //!< 403: this credential may not do this
    NotFound, //!< the thing itself (queue, row, message) is not there
    RouteMissing, //!< this broker does not have the call at all: never to be read as "the row is gone"
    Conflict, //!< 409
    RateLimited, //!< 429
    Unavailable, //!< 502, 503, 504, 507: the broker says that it cannot do it now
    Rejected, //!< the broker understood and refused (400, 413, an item with status "failed")
    Malformed, //!< what came back is not what was asked for (HTML, broken JSON, a missing member)
    TooLarge, //!< the answer is larger than the limit allows
    Cancelled, //!< we stopped it ourselves
};

//! What failed. An error's text names it, so only Broker may be reported as the broker's failure.
enum class Component : std::uint8_t
{
    Broker,
    Program, //!< a rule or a limit of this program
    Keychain,
    Journal,
    Drafts,
    DepthHistory,
    Settings, //!< a file in the settings folder
    File, //!< a file that the user chose, or a plan file
    PracticeBroker,
    SchemaRegistry,
    AwsSignIn, //!< STS, IAM Identity Center, the AWS files or a credential process
    IdentityProvider, //!< issues OAuth tokens
    TeamDatabase,
};

//! Why a call has no result. A plain value; any thread.
struct Error
{
    ErrorKind kind = ErrorKind::Network;
    //! HTTP status of the answer, 0 when there was none.
    int httpStatus = 0;
    //! One of ours, or the broker's own when it sends one ("no_such_route", "rate_limited").
    ErrorId code = {};
    //! The server's or the operating system's words, untranslated, at most maxServerText characters. Plain text: data,
    //! never markup.
    QString serverText = {};
    //! The honest bit: the request may have been carried out although we have no proof. The outcome is *unknown*, not
    //! *failed*.
    bool mayHaveHappened = false;
    //! How long the server asked us to wait (Retry-After).
    std::optional<std::chrono::milliseconds> retryAfter = std::nullopt;
    Component component = Component::Broker;
    //! Set when a read is refused because a message has only so many deliveries left. No confirmation overrides that.
    std::optional<int> deliveriesLeft = std::nullopt;

    static constexpr qsizetype maxServerText = 2000;
};

//! \a error as a failure of \a component, for errors from shared code such as HttpClient.
[[nodiscard]] inline Error attributedTo(Component component, Error error)
{
    error.component = component;
    return error;
}

//! The same request may succeed later, without a change of settings or permissions.
[[nodiscard]] inline bool isTransient(const Error &error)
{
    using enum ErrorKind;
    return error.kind == Network || error.kind == Timeout || error.kind == RateLimited || error.kind == Unavailable;
}

//! The request failed at a forward proxy, on its way to Error::component. serverText starts with the proxy's host and
//! port.
[[nodiscard]] inline bool isProxyError(const Error &error)
{
    return (error.kind == ErrorKind::Network || error.kind == ErrorKind::Timeout) && isProxyCode(error.code.value());
}

//! Of a call whose connection was closed before anything was sent.
[[nodiscard]] inline Error closedError()
{
    return {.kind = ErrorKind::Cancelled, .code = QStringLiteral("closed")};
}

//! Of a queued call that was given up before any of it was sent.
[[nodiscard]] inline Error withdrawnError()
{
    return {.kind = ErrorKind::Cancelled, .code = ErrorCode::Withdrawn, .component = Component::Program};
}

//! The connection broke, stayed silent or could not be made.
[[nodiscard]] inline bool isLinkError(const Error &error)
{
    return error.kind == ErrorKind::Network || error.kind == ErrorKind::Timeout;
}

} // namespace dlo
