// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/commandfiles.h"

#include "command/commandcontext.h"
#include "messages/exchange/letterswriter.h"

#include <utility>

using namespace Qt::StringLiterals;

namespace dlo::commandfiles {

std::expected<void, ExitCode> claim(CommandContext &context, const QString &file)
{
    static bool isClaimed = false; // a process has one standard input
    if (file == userfile::standardInput && std::exchange(isClaimed, true))
        return std::unexpected(context.out().failUsage(u"Standard input (\"-\") can be read only once."_s));
    return {};
}

std::expected<QByteArray, ExitCode> read(CommandContext &context, const QString &file, qint64 limit)
{
    return read(context, file, {.limit = limit, .source = userfile::Source::Any});
}

std::expected<QByteArray, ExitCode> read(CommandContext &context, const QString &file, const userfile::Options &options)
{
    if (const auto claimed = claim(context, file); !claimed)
        return std::unexpected(claimed.error());
    return userfile::read(file, options).transform_error([&context](const FileFault &fault) {
        return fail(context, fault);
    });
}

ExitCode checkWritable(CommandContext &context, const QString &file)
{
    const auto error = whyNotWritable(file, context.arguments().has(u"overwrite"_s));
    if (!error)
        return ExitCode::Done;
    const QString text = error->code == ErrorCode::FileIsFolder
        ? u"\"%1\" is a folder."_s
        : u"\"%1\" already exists. Use --overwrite to replace it."_s;
    return context.out().fail(ExitCode::Output, text.arg(file), *error);
}

ExitCode fail(CommandContext &context, const FileFault &fault, const QString &code)
{
    return context.out().fail(ExitCode::File, fault.sentence(), {.code = code.isEmpty() ? fault.code() : code});
}

} // namespace dlo::commandfiles
