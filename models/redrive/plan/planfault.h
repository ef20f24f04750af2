// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/fix/changespecification.h"
#include "base/core/error.h"
#include "base/core/userfile.h"

#include <QString>

#include <optional>

namespace dlo {

/*! Why there is no plan to be had from a file. Nothing of the file is used then. Codes of \c error:

    - Malformed "plan-empty": the file has no text;
    - Malformed "plan-letters-file": it is a letters file (exchange/FORMAT.md), which can be imported;
    - Malformed "plan-foreign": neither;
    - Malformed "plan-newer": written in a version of the format that is not known here;
    - Malformed "plan-incomplete": it was cut, its end is missing;
    - Malformed "plan-damaged": something is not as it was written, in \c line or somewhere (0);
    - Malformed "plan-missing-member", "plan-wrong-member", "plan-unknown-member": \c member of the head; one that is
   not known may be one that matters;
    - Malformed "plan-change": \c change says why it cannot be made;
    - TooLarge "plan-too-many-letters", "plan-too-large" (its letters would take too much memory without their
   payloads), "plan-line-too-long";
    - Conflict "plan-file-changed": somebody wrote to it while it was read;
    - Unavailable "file-is-folder", "file-not-read" with the operating system's words;
    - Malformed "file-encoding";
    - Cancelled "stopped". */
struct PlanFault
{
    Error error = {};
    qint64 line = 0; //!< from 1; 0: no line in particular
    QString member = {}; //!< a name from the file: plain text
    std::optional<ChangeError> change = std::nullopt;
    //! The cause, if it is the file's kind, its encoding or a line's length. Its sentence is better than that for the
    //! code.
    std::optional<FileFault> file = std::nullopt;
};

[[nodiscard]] inline PlanFault planFault(ErrorKind kind, const QString &code, qint64 line = 0)
{
    return {.error = {.kind = kind, .code = code, .component = Component::File}, .line = line};
}

[[nodiscard]] inline PlanFault planFault(const FileFault &fault)
{
    if (fault.cause == FileFault::Cause::LineTooLong)
        return {
            .error
            = {.kind = ErrorKind::TooLarge, .code = QStringLiteral("plan-line-too-long"), .component = Component::File},
            .line = fault.line,
            .file = fault};
    const bool isRead = fault.line > 0;
    return {.error = {.kind = isRead ? ErrorKind::Malformed : ErrorKind::Unavailable,
                      .code = fault.code(),
                      .serverText = fault.reason(),
                      .component = Component::File},
            .line = fault.line,
            .file = fault};
}

} // namespace dlo
