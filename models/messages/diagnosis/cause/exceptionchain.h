// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QStringList>

#include <optional>

namespace dlo {

//! The exceptions of a stack trace from Java, .NET, Node.js, Python, Go, Ruby, PHP or Rust. A value; any thread.
struct ExceptionChain
{
    //! "Type: message" of each, the root first. Empty if the trace has only frames.
    QStringList exceptions = {};
    QString function = {}; //!< the application's, nearest to the root
    QString handled = {}; //!< in Python, the root of the exception that was being handled

    //! Nothing if \a text is no trace.
    [[nodiscard]] static std::optional<ExceptionChain> of(QString text);
};

} // namespace dlo
