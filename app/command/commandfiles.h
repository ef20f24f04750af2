// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "command/exitcode.h"
#include "base/core/userfile.h"

namespace dlo {

class CommandContext;

//! Files that a command line names. As input, "-" is standard input, and pipes are accepted.
namespace commandfiles {

/*! Call it before \a file is read by other means than read(), with userfile::Source::Any. Standard input can be read
   once: a second "-" is a usage error, which has been reported. */
[[nodiscard]] std::expected<void, ExitCode> claim(CommandContext &context, const QString &file);

//! The clean text of \a file, of at most \a limit bytes. A fault has been reported.
[[nodiscard]] std::expected<QByteArray, ExitCode> read(CommandContext &context, const QString &file, qint64 limit);
[[nodiscard]] std::expected<QByteArray, ExitCode> read(CommandContext &context, const QString &file,
                                                       const userfile::Options &options);

//! Refuses an output \a file that is a folder, or exists without --overwrite.
[[nodiscard]] ExitCode checkWritable(CommandContext &context, const QString &file);

//! Reports \a fault and returns ExitCode::File. \a code replaces FileFault::code() in the JSON error.
ExitCode fail(CommandContext &context, const FileFault &fault, const QString &code = {});

} // namespace commandfiles

} // namespace dlo
