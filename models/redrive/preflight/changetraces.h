// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "redrive/preparedmessage.h"

namespace dlo {

//! What a message that is to be changed shows about earlier changes. For a worker.
struct ChangeTraces
{
    //! Hashes that a copy keeps when a consumer drops its headers and writes its body anew. 0: there is none.
    struct Traits
    {
        size_t producerId = 0; //!< of its task or event
        size_t content = 0; //!< whatever the white space and the order of members

        [[nodiscard]] static Traits of(const DeadLetter &letter, const QByteArray &content,
                                       const RepublishRules &rules);
    };

    Traits traits = {};
    bool recordsChange = false; //!< its headers say that a redrive has changed what would be altered again
    //! Unless it is a known copy, it has not got this change: a copy would show that, or have another form.
    bool isUntouched = false;

    //! \a changed: the changedPaths() of the request.
    [[nodiscard]] static ChangeTraces of(const RedriveRequest &request, const PreparedMessage &message,
                                         const QByteArrayList &changed, const Capabilities &can,
                                         const RepublishRules &rules);
};

//! One of the JSON Pointers in \a paths is \a path, contains it or is inside it.
[[nodiscard]] bool touchesPath(const QByteArrayList &paths, const QByteArray &path);

} // namespace dlo
