// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/result.h"
#include "base/core/secret.h"

#include <deque>
#include <memory>

namespace dlo {

/*! The secrets of one connection, which a server (or what stands in front of it) may repeat in its words: the
   credential and what the last logins gave. GUI thread. */
class HiddenSecrets
{
public:
    //! Stays.
    void addCredential(Secret secret);
    //! Stays until several newer ones are there: an answer may speak of the session before.
    void addSession(Secret secret);

    //! \a text with "[secret]" in their place, also of one that begins there and is cut off at the end.
    [[nodiscard]] QString redact(const QString &text) const;
    //! For the error and not the response, because a short password may also be part of a member's name or a payload.
    [[nodiscard]] Error redacted(Error error) const
    {
        error.serverText = redact(error.serverText);
        return error;
    }

private:
    std::deque<Secret> m_credentials;
    std::deque<Secret> m_sessions;
};

} // namespace dlo
