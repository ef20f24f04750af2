// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QString>

#include <utility>

// Finds the exception in a printed stack trace. Pure, any thread.
namespace dlo::stacktrace {

//! Type and message of the last exception in a Python traceback.
[[nodiscard]] std::pair<QString, QString> pythonException(const QString &traceback);

//! Only the first frame of each exception stays, which marks the end of its message.
[[nodiscard]] QString withoutFrames(QByteArrayView trace);
[[nodiscard]] bool isHeaderName(const QString &name); //!< of a header that may hold a trace

} // namespace dlo::stacktrace
