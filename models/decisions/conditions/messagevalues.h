// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "content/messagedecoder.h"

#include <QMap>

namespace dlo {

/*! The values of a message that conditions compare, as JSON, without retry state and failure headers. The fields are:
    - a JSON Pointer into the decoded payload and the documents in its strings, with "*" for an index or a name that is
      itself a value;
    - "payload", the words of a payload that is not JSON;
    - "header:NAME", perhaps with a pointer into its JSON;
    - "error:WORD", the words of the error that its cause leaves out, by the word of the cause that they follow. */
struct MessageValues
{
    static constexpr QLatin1StringView text{"payload"};
    static constexpr QLatin1StringView header{"header:"};
    static constexpr QLatin1StringView error{"error:"};

    QMap<QString, QByteArrayList> fields = {};
    bool isDecrypted = false;

    //! These may decode, so they belong on a worker.
    [[nodiscard]] static MessageValues of(const LetterEntry &letter, const MessageDecoder &decoder);
    [[nodiscard]] static MessageValues ofPayload(const DeadLetter &letter, const MessageDecoder &decoder);
};

} // namespace dlo
