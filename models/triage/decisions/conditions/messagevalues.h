// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/fix/change.h"
#include "redrive/republishrules.h"

#include <QMap>

namespace dlo {

/*! The values of a message that conditions compare, as JSON, without retry state and failure headers. The fields are:
    - a JSON Pointer into the decoded payload and the documents in its strings, with "*" for an index or a name that is
      itself a value;
    - "payload", the words of a payload that is not JSON;
    - "header:NAME", perhaps with a pointer into its JSON;
    - "envelope:POINTER", a word of the envelope around the payload, such as the name of a task;
    - "removed:POINTER", the elements that a fix removes from an array;
    - "error:WORD", the words of the error that its cause leaves out, by the word of the cause that they follow. */
struct MessageValues
{
    static constexpr QLatin1StringView text{"payload"};
    static constexpr QLatin1StringView header{"header:"};
    static constexpr QLatin1StringView error{"error:"};
    static constexpr QLatin1StringView envelope{"envelope:"};
    static constexpr QLatin1StringView removed{"removed:"};

    QMap<QString, QByteArrayList> fields = {};
    bool isDecrypted = false;

    //! These may decode, so they belong on a worker.
    [[nodiscard]] static MessageValues of(const LetterEntry &letter, const MessageDecoder &decoder);
    [[nodiscard]] static MessageValues ofPayload(const DeadLetter &letter, const MessageDecoder &decoder);
    //! ofPayload() with \a fix applied; nothing if that does not apply.
    [[nodiscard]] static std::optional<MessageValues> afterFix(const LetterEntry &letter, const Change &fix,
                                                               const RepublishRules &rules);
    //! These values of \a letter, and those that \a fix removes.
    [[nodiscard]] MessageValues withRemoved(const LetterEntry &letter, const Change &fix,
                                            const RepublishRules &rules) const;
};

} // namespace dlo
