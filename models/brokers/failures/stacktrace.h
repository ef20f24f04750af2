// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QString>

#include <utility>

// Finds the exception in a printed stack trace. Pure, any thread.
namespace dlo::stacktrace {

//! Type and message of the last exception in a Python traceback.
[[nodiscard]] std::pair<QString, QString> pythonException(const QString &traceback);

/*! "Type: message" of a trace from Python, Java, .NET, Node.js, Go, Ruby or PHP, without its frames. Of wrapped
    exceptions, that is the innermost; in Python, the one raised last. Empty if \a text is no such trace. */
[[nodiscard]] QString exceptionOf(QStringView text);

} // namespace dlo::stacktrace
