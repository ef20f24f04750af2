// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/listcommand.h"

#include "command/counted.h"
#include "command/letterstream.h"
#include "command/lettertext.h"
#include "command/queuecheck.h"
#include "command/lettersink.h"

using namespace Qt::StringLiterals;

namespace dlo {

CommandPage ListCommand::page()
{
    return {.name = u"list"_s,
            .arguments = u"QUEUE"_s,
            .least = 1,
            .most = 1,
            .summary = u"List a queue's dead letters, newest failure first."_s,
            .description
            = u"The output is streamed page by page, so a list of any length needs little memory.\n\n"
              "JSON: one object per message, as in an export file (models/exchange/FORMAT.md). The exact payload is "
              "in \"payload\" as a string, or in \"payloadBase64\" if it is not valid UTF-8. Decrypted payloads are "
              "omitted unless you pass --decrypted.\n\n"
              "Exit code 6 means that some messages were unreadable or not visible and are missing from the list."_s,
            .options = std::vector<CommandOption>{{u"limit"_s, u"N"_s, u"List at most N messages."_s},
                                                  {u"decrypted"_s, {}, u"With --json, include decrypted payloads."_s}}
                + queryOptions() + connectionOptions()};
}

QCoro::Task<ExitCode> ListCommand::run()
{
    qint64 left = std::numeric_limits<qint64>::max();
    if (arguments().has(u"limit"_s)) {
        bool isNumber = false;
        left = arguments().value(u"limit"_s).toLongLong(&isNumber);
        if (!isNumber || left < 0)
            co_return out().fail(ExitCode::Usage, u"--limit must be a number, 0 or greater."_s, {.code = u"usage"_s});
    }
    const auto opened = co_await context().open();
    if (!opened)
        co_return opened.error();
    if (const auto may = mayList(context(), **opened); may != ExitCode::Done)
        co_return may;
    const bool decrypted = arguments().has(u"decrypted"_s);
    LetterStream stream(*(*opened)->broker, queryOf(arguments()));
    qint64 listed = 0;
    while (left > 0) {
        const auto letters = co_await stream.next();
        if (!letters)
            co_return out().fail(letters.error());
        if (letters->empty())
            break;
        for (const DeadLetter &letter : *letters) {
            if (left-- == 0)
                break;
            if (listed++ == 0 && !out().isJson())
                out().line(lettertext::heading());
            if (out().isJson())
                out().record(letterline::write(letter, payloadUse(letter, decrypted)));
            else
                out().line(lettertext::row(letter));
        }
        if (!out().drain()) // so that a reader who stops reading does not fill the memory
            co_return ExitCode::Output;
    }
    const bool unseen = warnOfUnseen(context(), stream.unseen());
    if (stream.unreadable() > 0) {
        out().warn(u"unreadable"_s,
                   u"%1 in the broker's response could not be read or listed."_s.arg(
                       counted(stream.unreadable(), u"row", u"rows")));
        co_return ExitCode::Incomplete;
    }
    if (unseen)
        co_return ExitCode::Incomplete;
    if (listed == 0 && arguments().value(u"limit"_s) != "0"_L1)
        co_return co_await checkQueue(&context(), (*opened)->broker.get(), arguments().words.constFirst());
    co_return ExitCode::Done;
}

} // namespace dlo
