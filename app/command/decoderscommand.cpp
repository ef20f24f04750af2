// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "app/command/command.h"
#include "app/command/commandcontext.h"
#include "app/command/commandfiles.h"
#include "app/command/jsonrecord.h"
#include "app/command/queuecheck.h"
#include "payload/chain/queuedecoders.h"
#include "views/common/text/schemafilesentences.h"

#include <QDir>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

QString allDecoderNames()
{
    return ChainSettings{.steps = decoder::allNamed()}.stepNames().join(", "_L1);
}

std::expected<ChainSettings, ExitCode> readChainSettings(CommandContext &context)
{
    const CommandArguments &arguments = context.arguments();
    const auto usage = [&context](const QString &text) { return std::unexpected(context.out().failUsage(text)); };
    ChainSettings settings{.codec = {QProcess::splitCommand(arguments.value(u"codec"_s)), QDir::currentPath(),
                                     !arguments.has(u"not-encrypted"_s)}};
    for (const QString &name : arguments.words.mid(1)) {
        const auto id = decoder::named(name);
        if (!id)
            return usage(u"There is no decoder \"%1\". Choose from %2."_s.arg(name, allDecoderNames()));
        settings.steps.push_back(*id);
    }
    if (settings.has(DecoderId::Codec) != arguments.has(u"codec"_s)
        || settings.has(DecoderId::LocalSchema) != arguments.has(u"schema"_s))
        return usage(
            u"The decoders codec and schema go with --codec and --schema, as in: decoders QUEUE gzip schema --schema order.proto"_s);
    if (((arguments.has(u"type"_s) || arguments.has(u"schema-id"_s)) && !arguments.has(u"schema"_s))
        || (arguments.has(u"not-encrypted"_s) && !arguments.has(u"codec"_s)))
        return usage(u"--type and --schema-id require --schema, and --not-encrypted requires --codec."_s);
    if (arguments.has(u"remove"_s) && !settings.steps.empty())
        return usage(u"--remove removes all decoders, and takes none."_s);
    if (settings.has(DecoderId::LocalSchema)) {
        const auto schema = LocalSchema::read(arguments.value(u"schema"_s), arguments.value(u"type"_s));
        if (!schema)
            return std::unexpected(context.out().fail(ExitCode::File, sentences::schemaFileFault(schema.error()),
                                                      {.code = schema.error().place.code()}));
        settings.schema = *schema;
        settings.schema.setIds(arguments.value(u"schema-id"_s));
    }
    if (const QString problem = settings.problemToSave(); !problem.isEmpty())
        return usage(problem);
    return settings;
}

void printChain(CommandOutput &out, const QString &queue, const ChainSettings &settings)
{
    if (out.isJson()) {
        out.record(JsonRecord()
                       .text("queue", queue)
                       .texts("decoders", settings.stepNames())
                       .texts("codec", settings.codec.words)
                       .text("schema", settings.schema.file)
                       .text("type", settings.schema.type)
                       .texts("schemaIds", settings.schema.ids)
                       .take());
        return;
    }
    out.line(u"Decoders of %1: %2"_s.arg(queue, settings.steps.empty() ? u"none"_s : settings.stepNames().join(u' ')));
    if (settings.has(DecoderId::Codec))
        out.line(u"Codec: %1 (in %2)"_s.arg(settings.codec.text(), QDir::toNativeSeparators(settings.codec.folder)));
    if (settings.has(DecoderId::LocalSchema))
        out.line(u"Schema: %1 %2"_s.arg(settings.schema.file, settings.schema.type).trimmed());
}

} // namespace

CommandPage decodersPage()
{
    const std::vector<CommandOption> options{
        {u"codec"_s, u"COMMAND"_s,
         u"The program and arguments of the decoder codec. No shell is used; double quotes group words."_s},
        {u"not-encrypted"_s, {}, u"The codec's output may be written to files."_s},
        {u"schema"_s, u"FILE"_s,
         u"The .proto file, descriptor set or .avsc file of the decoder schema. A copy is stored."_s},
        {u"type"_s, u"NAME"_s, u"The Protobuf message or Avro type, if the schema has several."_s},
        {u"schema-id"_s, u"ID"_s, u"The Schema Registry IDs that the file is for, separated by commas."_s},
        {u"remove"_s, {}, u"Remove the queue's decoders."_s}};
    return {.name = u"decoders"_s,
            .arguments = u"QUEUE [DECODER...]"_s,
            .least = 1,
            .most = 1 + DecoderStack::maxLayers,
            .summary = u"Show or set how a queue's payloads are decoded."_s,
            .examples = {u"orders"_s, u"orders base64 gzip"_s},
            .description
            = u"Give the decoders in order, outermost first: %1. They are saved on this computer, and the "
              u"window and all commands use them. See \"Payloads\" in the manual.\n\n"
              "JSON: one object with queue, decoders, codec, schema, type and schemaIds."_s.arg(allDecoderNames()),
            .options = options + connectionOptions()};
}

QCoro::Task<ExitCode> runDecoders(CommandContext *context)
{
    const auto settings = readChainSettings(*context);
    if (!settings)
        co_return settings.error();
    const auto opened = co_await context->open();
    if (!opened)
        co_return opened.error();
    Broker *broker = (*opened)->broker.get();
    const QString given = context->arguments().words.constFirst();
    const QString queue = broker->canonicalName(given).value_or(given);
    if (!settings->steps.empty()) {
        if (const auto known = co_await checkQueue(context, broker, queue); known != ExitCode::Done)
            co_return known;
    }
    if (!settings->steps.empty() || context->arguments().has(u"remove"_s)) {
        if (const auto saved = broker->decoders()->save(queue, *settings); !saved)
            co_return context->out().fail(ExitCode::Output, u"Cannot save the decoders: "_s + saved.error().serverText,
                                          saved.error());
    }
    const auto chain = broker->decoders()->chainOf(queue);
    if (chain && !chain->fault().isEmpty())
        co_return context->out().fail(ExitCode::File, chain->fault(), {.code = u"file-content"_s});
    printChain(context->out(), queue, chain ? chain->settings() : ChainSettings());
    co_return ExitCode::Done;
}

} // namespace dlo
