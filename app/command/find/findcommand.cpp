// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/command.h"
#include "command/commandfiles.h"
#include "command/connectionchoice.h"
#include "command/find/findconnections.h"
#include "command/find/findoutput.h"
#include "command/progressline.h"
#include "command/shelldamage.h"
#include "triage/find/messagefinder.h"
#include "triage/find/findsource.h"
#include "messages/search/lettersearch.h"
#include "triage/history/historydecoder.h"
#include "session/profilestore.h"
#include "views/common/text/findtexts.h"
#include "views/common/text/searchsentences.h"
#include "views/common/text/sentences.h"
#include "views/common/text/steptexts.h"

#include <QCoroSignal>
#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

//! A name, unlike a path, stands for all its spellings at any depth.
bool isBareFieldName(const QString &field)
{
    static const QRegularExpression name(u"^(payload:)?[\\w -]+:?$"_s, QRegularExpression::UseUnicodePropertiesOption);
    return name.match(field).hasMatch();
}

std::expected<FindQuery, ExitCode> findQueryOfText(CommandOutput &out, const QString &text)
{
    if (text.trimmed().isEmpty())
        return std::unexpected(out.fail(ExitCode::Usage, u"The search text is empty."_s, {.code = u"empty-filter"_s}));
    if (shelldamage::hasRewrittenSlash(text))
        return std::unexpected(out.failUsage(
            u"The shell has changed a slash in the search text to a Windows path. Start the text with a space."_s));
    const QDateTime now = QDateTime::currentDateTimeUtc();
    const auto query = FindQuery::parse(text, now);
    if (!query)
        return std::unexpected(out.fail(ExitCode::Usage,
                                        u"Invalid search. %1"_s.arg(sentences::ofSearchErrorAt(query.error())),
                                        {.code = u"invalid-filter"_s}));
    if (const auto filter = LetterSearch::read(text, now);
        !query->isList() && !query->isNamedValue() && filter && !filter->isObvious())
        out.warn(u"filter-reading"_s, sentences::ofSearchReading(*filter) + u'.');
    return *query;
}

std::expected<ValueList, ExitCode> readFindValues(CommandContext &context, const QString &field)
{
    if (!context.arguments().has(u"values"_s)) {
        return ValueList::parse(context.arguments().words.constFirst(), field)
            .transform_error([&context](const SearchError &error) {
                return context.out().failUsage(sentences::ofSearchError(error));
            });
    }
    const QString file = context.arguments().value(u"values"_s);
    if (const auto claimed = commandfiles::claim(context, file); !claimed)
        return std::unexpected(claimed.error());
    const auto text = ValueList::readText(file);
    if (!text)
        return std::unexpected(commandfiles::fail(context, text.error()));
    return ValueList::parse(*text, field).transform_error([&](const SearchError &error) {
        return commandfiles::fail(context, {.file = file, .detail = sentences::ofSearchError(error)});
    });
}

std::expected<FindQuery, ExitCode> readFindQuery(CommandContext &context)
{
    const CommandArguments &arguments = context.arguments();
    if (arguments.words.isEmpty() != arguments.has(u"values"_s))
        return std::unexpected(context.out().failUsage(u"Specify either TEXT or --values FILE."_s));
    if (arguments.has(u"format"_s) && arguments.has(u"json"_s))
        return std::unexpected(context.out().failUsage(u"--format and --json cannot be combined."_s));
    if (!arguments.has(u"values"_s) && !arguments.has(u"field"_s))
        return findQueryOfText(context.out(), arguments.words.constFirst());
    const QString field = arguments.value(u"field"_s);
    return readFindValues(context, field).transform([&field](ValueList list) {
        if (!field.isEmpty() && !isBareFieldName(field))
            return FindQuery::ofList(std::move(list), *FieldPath::parse(field));
        if (!field.isEmpty())
            list.header = field;
        return FindQuery::ofList(std::move(list), std::nullopt);
    });
}

//! With \a only, the history of other brokers is left out.
MessageFinder &makeCommandFinder(CommandContext *context, const FindQuery &query, const CommandConnection *only)
{
    MessageFinder::Options options{.history = {.describeFix = describeChange}, .publishesPartialResults = false};
    if (only)
        options.history.brokers = QSet{*only->key};
    options.history.decoderFor = [context, only](const QString &broker, const QString &connection) {
        return only ? MessageDecoder::of(only->broker.get())
                    : offlineDecoder(context->journalFile(), broker, context->savedProfile(connection),
                                     context->keyRing().value_or(nullptr));
    };
    MessageFinder &finder
        = context->keep(std::make_unique<MessageFinder>(query, context->journalForReading(), options));
    if (const QString field = context->arguments().value(u"field"_s); isBareFieldName(field))
        finder.setField(field);
    QObject::connect(context, &CommandContext::interrupted, &finder, &MessageFinder::cancel);
    if (context->isInterrupted())
        finder.cancel();
    return finder;
}

QCoro::Task<> awaitSearch(CommandContext *context, MessageFinder *finder, QCoro::Task<> connecting)
{
    if (!context->isInterrupted() && (context->arguments().has(u"yes"_s) || context->arguments().has(u"read-anyway"_s)))
        finder->confirmReads();
    ProgressLine progress(context->out());
    progress.follow([finder] { return findtexts::progress(finder->coverage()); });
    co_await connecting;
    while (finder->isRunning())
        co_await qCoro(finder, &MessageFinder::finished);
}

} // namespace

CommandPage findPage()
{
    const auto checkField = [](const QString &value) {
        const bool isValid = !value.trimmed().isEmpty() && (isBareFieldName(value) || FieldPath::parse(value));
        return isValid ? QString() : u"a field name, a JSON Pointer, a JSONPath or header:NAME"_s;
    };
    const auto checkFormat
        = [](const QString &value) { return value == "text"_L1 || value == "csv"_L1 ? QString() : u"text or csv"_s; };
    auto connection = connectionOptions();
    std::ranges::find(connection, "connection"_L1, &CommandOption::name)->meaning
        = u"Search only the saved connection with this name or ID."_s;
    return {
        .name = u"find"_s,
        .arguments = u"[TEXT]"_s,
        .most = 1,
        .summary = u"Find messages in every DLQ and in the history."_s,
        .examples = {u"ORD-8812"_s, u"--values orders.csv --format csv"_s},
        .description
        = u"TEXT is a filter, such as ORD-8812 or '/orderId = 8812', and gives one row per message, exact matches "
          "first. --values gives one row per value, in the order of the file, also for those that were not found. "
          "A value that is only spelled differently, or is part of a longer text, is a near match and is not found.\n\n"
          "Without a connection option, all saved connections are searched. A secret from the environment is then "
          "used only if exactly one of them needs that kind of secret.\n\n"
          "JSON: one object per row, with value, state (open, redriven, deleted or not-found), outcomeUnknown, "
          "failedAgain, connection, queue, group, id, atMs, error, run, entry, who, computer (of a colleague), reason, "
          "verification, details, "
          "name, field, match, exact, complete, others (the row's further messages) and near (its near matches). If "
          "outcomeUnknown is true, "
          "the state is not certain; see the resolve command.\n\n"
          "The exit code is 0 if the search was complete, whether or not it found anything. Exit code 6 means that "
          "something was not searched; the warnings say what."_s,
        .options
        = std::vector<
              CommandOption>{{u"values"_s, u"FILE"_s,
                              u"Search for up to %1 values: lines, a comma-separated list or a spreadsheet column. Use - for standard input."_s
                                  .arg(ValueList::maxValues)},
                             {u"field"_s, u"PATH"_s,
                              u"The field that holds the values. A name such as orderId also stands for order_id and /data/orderId. By default, any field; for short numbers, the one that fits best."_s,
                              false, checkField, true},
                             {u"yes"_s,
                              {},
                              u"Also search the DLQs where reading counts as a delivery or is audited."_s},
                             {u"read-anyway"_s,
                              {},
                              u"Like --yes, but even if a DLQ has other consumers, or reading uses up deliveries or rewrites its messages."_s},
                             {.name = u"format"_s,
                              .value = u"FORMAT"_s,
                              .meaning = u"text (default) or csv."_s,
                              .validate = checkFormat,
                              .choices = {u"text"_s, u"csv"_s}},
                             {u"decrypted"_s, {}, u"Include values from decrypted payloads."_s},
                             unlockOption()}
            + connection};
}

QCoro::Task<ExitCode> runFind(CommandContext *context)
{
    const auto query = readFindQuery(*context);
    if (!query)
        co_return query.error();
    if (const auto keys = context->keyRing(); !keys)
        co_return keys.error();
    const ProfileStore *saved = nullptr;
    if (!connectionchoice::isNamed(context->arguments()) && !context->arguments().has(u"ca-file"_s)) {
        const auto store = context->profileStore();
        if (!store)
            co_return store.error();
        saved = *store;
    }
    const auto profiles = saved ? saved->profiles() : std::vector<ConnectionProfile>();
    CommandContext::Opened only = nullptr;
    if (profiles.empty())
        only = co_await context->open();
    if (!only)
        co_return only.error();

    MessageFinder &finder = makeCommandFinder(context, *query, *only);
    if (*only)
        addToSearch(finder, **only);
    if (saved && !saved->faults().empty())
        finder.setSource({.profile = {.id = u"faulty"_s, .name = u"A faulty saved connection"_s}});
    co_await awaitSearch(context, &finder, connectForSearch(context, &finder, profiles));
    co_return printSearch(*context, finder);
}

} // namespace dlo
