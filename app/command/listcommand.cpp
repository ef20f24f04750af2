// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/command.h"

#include "command/counted.h"
#include "command/expirywarning.h"
#include "command/letterfilter.h"
#include "command/lettertext.h"
#include "command/nameoutput.h"
#include "command/queuecheck.h"
#include "messages/exchange/letterexport.h"
#include "command/readwarnings.h"
#include "base/core/typedvalue.h"
#include "messages/diagnosis/cause/causekey.h"
#include <ranges>

using namespace Qt::StringLiterals;

namespace dlo {

CommandPage listPage()
{
    return {.name = u"list"_s,
            .arguments = u"QUEUE"_s,
            .least = 1,
            .most = 1,
            .summary = u"List a queue's dead letters."_s,
            .examples = {u"orders --limit 20"_s, u"orders --filter 'error:timeout /amount > 100' --json"_s},
            .description
            = u"The output is streamed page by page, so a list of any length needs little memory. The order depends on "
              u"the broker.\n\n"
              "JSON: one object per message, as in an export file (see \"File formats\" in the manual). The exact "
              "payload is "
              "in \"payload\" as a string, or in \"payloadBase64\" if it is not valid UTF-8. Decrypted payloads are "
              "omitted unless you pass --decrypted. If the message states why it failed, \"failure\" has the details. "
              "If it has the queue's identifying field, name is its value and nameField its path. "
              "A handled message has handled (redriven or discarded), handledBy, handledAtMs and handledReason.\n\n"
              "Exit code 6 means that some messages were unreadable or not visible and are missing from the list."_s,
            .options
            = std::vector<CommandOption>{{u"limit"_s, u"N"_s, u"List at most N messages. With a filter, N matches."_s},
                                         {u"decrypted"_s, {}, u"With --json, include decrypted payloads."_s}}
                + LetterFilter::options() + stateOptions() + queryOptions() + connectionOptions()};
}

namespace {

QCoro::Task<bool> isStreamQueue(Broker *broker, QString queue)
{
    const Capabilities can = broker->info().capabilities;
    if (can.settlement != Settlement::Acknowledge || !can.can(Ability::ListLetters) || !can.can(Ability::ListQueues))
        co_return false;
    const QStringList names{queue};
    const auto queues = co_await broker->queuesNamed(names);
    co_return queues && queues->size() == 1 && queues->front().type == "stream"_L1;
}

} // namespace

QCoro::Task<ExitCode> runList(CommandContext *context)
{
    LetterFilter filter(*context);
    if (const auto read = filter.readArguments(); read != ExitCode::Done)
        co_return read;
    const auto limit = typedvalue::count(context->arguments().value(u"limit"_s));
    if (limit)
        filter.setLimit(*limit);
    else if (context->arguments().has(u"limit"_s))
        co_return context->out().failUsage(u"--limit must be a number, 0 or greater."_s);
    const auto opened = co_await context->open();
    if (!opened)
        co_return opened.error();
    // A stream can always be listed, and mayList()'s note on the cost of reading does not apply to it.
    const bool ofStream = co_await isStreamQueue((*opened)->broker.get(), context->arguments().words.value(0));
    if (const auto may = ofStream ? mayReadRange(*context, **opened) : mayList(*context, **opened);
        may != ExitCode::Done)
        co_return may;
    const bool decrypted = context->arguments().has(u"decrypted"_s);
    LetterStream stream(*context, *(*opened)->broker, queryOf(context->arguments(), (*opened)->broker->clock()),
                        limit ? ReadAhead::None : ReadAhead::Allowed);
    ExpiryWarning expiry(stream.broker());
    const FailureRules rules = (*opened)->broker->failureRules();
    const bool withState = stream.query().range.states != StateFilter::Open;
    const MessageNamer namer = nameoutput::namerFor((*opened)->broker.get(), decrypted);
    bool withName = false;
    bool withSource = false;
    bool hasHeading = false;
    while (true) {
        const auto letters = co_await filter.next(&stream);
        if (!letters)
            co_return letters.error();
        if (letters->empty())
            break;
        expiry.add(*letters);
        const auto names = co_await nameOnWorker(namer, *letters);
        if (context->out().isJson()) {
            const auto decoded = co_await filter.decoded(&*letters);
            context->out().gather([&] {
                for (const auto &[letter, text, name] : std::views::zip(*letters, decoded, names)) {
                    QByteArray line = lettertext::json(letter, rules, payloadUse(letter, decrypted));
                    if (text)
                        letterline::addDecoded(line, *text);
                    context->out().record(nameoutput::withName(std::move(line), name));
                }
            });
        } else {
            if (!std::exchange(hasHeading, true)) {
                withName = !std::ranges::all_of(names, &QString::isEmpty, &MessageName::field);
                withSource = std::ranges::any_of(*letters, [](const DeadLetter &letter) {
                    return !CauseKey::sourceFor(letter.address.queue, letter.sourceQueue).isEmpty();
                });
                context->out().line(lettertext::heading(withState, withSource, withName));
            }
            context->out().gather([&] {
                for (const auto &[letter, name] : std::views::zip(*letters, names))
                    context->out().line(lettertext::row(letter, withState, withSource,
                                                        withName ? std::optional(name.value()) : std::nullopt));
            });
        }
        if (!context->out().drain()) // so that a reader who stops reading does not fill the memory
            co_return ExitCode::Output;
    }
    filter.report(stream);
    expiry.print(context->out());
    if (warnOfRead(*context, stream))
        co_return ExitCode::Incomplete;
    if (stream.read() == 0 && limit != 0)
        co_return co_await checkQueue(context, (*opened)->broker.get(), context->arguments().words.constFirst());
    co_return ExitCode::Done;
}

} // namespace dlo
