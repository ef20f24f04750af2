// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "messages/diagnosis/validation/errorreader.h"
#include "payload/fields/messagedecoder.h"

namespace dlo {

//! What the error and the stack trace of a message say, without its payload. A value; any thread.
struct FailureReading
{
    ErrorReading error = {};
    QString errorText = {}; //!< that \c error was read from
    QString statement = {}; //!< statementOf() the root exception
    QString maskedStatement = {};
    //! DatabaseMessage::statement, or else \c statement if it names a constraint. The key is made from it.
    QString databaseMessage = {};
    QString function = {}; //!< the application's, nearest to the root exception
    FailureClass failureClass = FailureClass::Unclassified;

    //! \a error may be a stack trace itself.
    [[nodiscard]] static FailureReading of(const QString &error, const QString &exceptionType = {},
                                           const QString &stackTrace = {});
    [[nodiscard]] static FailureReading of(const LetterEntry &letter, const MessageDecoder &decoder);
};

[[nodiscard]] bool hasMappedTrace(const MessageDecoder &decoder);
//! False if no header of \a letter, and no mapping, has a stack trace. Fast.
[[nodiscard]] bool mayHaveTrace(const LetterEntry &letter, const MessageDecoder &decoder);

} // namespace dlo
