// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/core/job.h"
#include "command/command.h"

#include "payload/fields/decodedmessage.h"
#include "command/jsonrecord.h"
#include "command/letterfilter.h"
#include "command/namelookup.h"
#include "command/lettertext.h"
#include "command/queuecheck.h"
#include "command/readwarnings.h"
#include "base/core/typedvalue.h"
#include "journal/entries/entryfate.h"
#include "payload/decode/registrycodec.h"
#include "redrive/republishrules.h"
#include "views/common/text/changesentences.h"
#include "views/common/text/fatetexts.h"
#include "views/common/text/sentences.h"
#include "payload/decode/recordenvelope.h"
#include "base/platform/console.h"

using namespace Qt::StringLiterals;

namespace dlo {

CommandPage showPage()
{
    return {
        .name = u"show"_s,
        .arguments = u"QUEUE ID"_s,
        .least = 2,
        .most = 2,
        .summary = u"Show one dead letter by its ID or name."_s,
        .examples = {u"orders ORD-1005"_s, u"orders ORD-1005 --payload > payload.json"_s},
        .description
        = u"Fetches all available details, including the decrypted payload if the broker decrypts it. If several "
          "dead letters match, for example because a message failed in several consumer groups, they are listed "
          "instead. Use --group to select one. If the broker's DLQs are queues and no ID or transaction ID matches, ID "
          "may be a message ID. If no ID matches, it may be the message's name as `list` prints it, such as an order "
          "number.\n\n"
          "JSON: one object, as in an export file (see \"File formats\" in the manual). If the message states why it "
          "failed, "
          "\"failure\" has the details. If the payload was written with a schema from the connection's Schema "
          "Registry, or your keys or the queue's decoders open it, "
          "\"decoded\" is {schemaId, schemaType, typeName, value}."_s,
        .options
        = std::vector<CommandOption>{{u"payload"_s,
                                      {},
                                      u"Write only the payload bytes, to a file or pipe. Refused on a terminal, "
                                      "because they may contain control characters."_s}}
            + stateOptions() + queryOptions() + connectionOptions()};
}

namespace {

ExitCode tellSeveral(CommandContext *context, const std::vector<DeadLetter> &found)
{
    QStringList places;
    QSet<QString> groups;
    for (const DeadLetter &letter : found) {
        QString &place = places.emplace_back(u"ID "_s + letter.rowId);
        if (!letter.sourceQueue.isEmpty())
            place += u", from "_s + letter.sourceQueue;
        if (!letter.address.group.isEmpty())
            place += u", consumer group "_s + letter.address.group;
        if (const auto failedAt = letter.failureTime())
            place += u", failed "_s + sentences::utcTime(*failedAt);
        groups.insert(letter.address.group);
    }
    return context->out().fail(
        ExitCode::NotFound,
        u"%1 dead letters match: %2. Specify one by its ID%3."_s.arg(
            QString::number(found.size()), places.join(u"; "_s), groups.size() > 1 ? u" or with --group"_s : QString()),
        {.code = u"ambiguous"_s});
}

//! Empty if the journal knows nothing about the message.
QCoro::Task<QString> fateOfMissing(CommandContext *context, Broker *broker, QString queue, QString id)
{
    const auto [journal, key] = context->historyOf(*broker);
    const QString group = context->arguments().value(u"group"_s);
    const auto missing = co_await lookUpMissing(journal, key, queue, group, id);
    co_return missing && (missing->action || missing->queueAction) ? fatetexts::ofMissing(*missing, sentences::utcTime)
                                                                   : QString();
}

QCoro::Task<std::expected<DeadLetter, ExitCode>> findLetter(CommandContext *context, Broker *broker)
{
    const QString queue = context->arguments().words.at(0);
    const QString id = context->arguments().words.at(1);
    LetterQuery query = queryOf(context->arguments(), broker->clock());
    if (!context->arguments().has(u"state"_s) && broker->info().capabilities.readsRanges)
        query.range.states = StateFilter::All; // an ID names one message, handled or not
    query.onlyRow = id;
    LetterStream stream(*context, *broker, query, ReadAhead::Allowed);
    LetterFilter reading(*context);
    std::vector<DeadLetter> byRow;
    std::vector<DeadLetter> byTransaction;
    std::vector<DeadLetter> byMessage;
    std::vector<DeadLetter> byBareId;
    NameLookup names(broker, {id});
    const QString bare = typedvalue::unwrapped(id);
    const bool takesMessageId = broker->info().capabilities.deadLetterQueues && !id.isEmpty();
    while (!std::ranges::any_of(byRow, &LetterStream::hasUniqueRowId)) {
        auto letters = co_await reading.next(&stream);
        if (!letters)
            co_return std::unexpected(letters.error());
        if (letters->empty())
            break;
        if (byRow.empty() && byTransaction.empty())
            co_await names.add(LetterEntry::ofAll(*letters));
        for (DeadLetter &letter : *letters) {
            if (bare != id && !bare.isEmpty()
                && (letter.rowId == bare || letter.transactionId == bare
                    || (takesMessageId && letter.messageId == bare)))
                byBareId.push_back(letter);
            const bool row = letter.rowId == id;
            const bool transaction = !id.isEmpty() && letter.transactionId == id;
            if (!row && !transaction && (!takesMessageId || letter.messageId != id))
                continue;
            letter.payload = letter.payload.isPresent() ? Slice::of(letter.payload.bytes()) : Slice();
            auto &others = transaction ? byTransaction : byMessage;
            (row ? byRow : others).push_back(std::move(letter));
        }
    }
    if (byMessage.empty()) // the last resort, so that an exact match wins
        byMessage = std::move(byBareId);
    if (byRow.empty() && byTransaction.empty() && byMessage.empty())
        std::ranges::transform(co_await names.all(id), std::back_inserter(byMessage), &LetterEntry::letter);
    reading.report(stream);
    warnOfRead(*context, byRow.empty() && byTransaction.empty() ? stream.unseen() : 0, stream.report());
    const auto &others = byTransaction.empty() ? byMessage : byTransaction;
    const auto &found = byRow.empty() ? others : byRow;
    if (found.size() == 1)
        co_return found.front();
    if (found.size() > 1)
        co_return std::unexpected(tellSeveral(context, found));
    if (stream.unreadable() > 0)
        co_return std::unexpected(context->out().fail(
            ExitCode::NotFound,
            u"No readable dead letter of queue \"%1\" has the ID \"%2\". It may be among the rows that the broker cannot list."_s
                .arg(queue, id),
            {.code = u"no-letter"_s}));
    if (stream.read() == 0) {
        if (const auto known = co_await checkQueue(context, broker, queue); known != ExitCode::Done)
            co_return std::unexpected(known);
    }
    const QString fate = co_await fateOfMissing(context, broker, queue, id);
    co_return std::unexpected(context->out().fail(
        ExitCode::NotFound,
        u"Queue \"%1\" has no dead letter with ID, transaction ID or name \"%2\". %3"_s.arg(queue, id, fate).trimmed(),
        {.code = u"no-letter"_s}));
}

//! Nothing if the payload needs no decoding, or cannot be decoded. Warns if a configured layer fails.
QCoro::Task<std::optional<DecodedMessage>> decodeShown(CommandContext *context, Broker *broker, DeadLetter letter)
{
    if (context->arguments().has(u"payload"_s))
        co_return std::nullopt;
    auto decoded = co_await onWorker([decoder = MessageDecoder::of(broker), letter] {
        return decoder.decode(letter).or_else([&](const Refusal &refusal) -> DecodedMessage::Outcome {
            if (refusal.code != Refusal::Code::NotDecodable)
                return std::unexpected(refusal);
            const DeadLetter original = decoder.unwrapped(letter); // binary content is shown as far as it decodes
            return DecodedMessage::configured(original.payload.bytes(), decoder.contextOf(original));
        });
    });
    if (decoded && !decoded->encryptedFields().isEmpty())
        context->out().warn(u"payload-not-decoded"_s,
                            u"No key decrypts %1."_s.arg(decoded->encryptedFields().join(u", ")));
    if (decoded)
        co_return decoded->outer().layers().empty() && decoded->text() == letter.payload.view()
            ? std::nullopt
            : std::optional(*std::move(decoded));
    context->out().warn(u"payload-not-decoded"_s,
                        changesentences::ofSchemaRefusal(decoded.error()) + u" Showing the raw payload."_s);
    co_return std::nullopt;
}

QByteArray decodedJson(const DecodedMessage &decoded)
{
    using Name = DecodedFact::Name;
    const QString typeName = QString::fromUtf8(decoded.fact(Name::TypeName));
    JsonRecord record;
    record.text("schemaId", QString::fromUtf8(decoded.fact(Name::SchemaId)))
        .text("schemaType", QString::fromUtf8(decoded.fact(Name::SchemaType)))
        .textOrNull("typeName", typeName);
    // A JSON Schema payload may be broken, or span several lines.
    QByteArray value = jsontext::validate(decoded.text()) ? decoded.text() : QByteArray("null");
    return record.raw("value", value.replace('\n', ' ').replace('\r', ' ')).take();
}

void printDecoded(CommandOutput &out, const DecodedMessage &decoded)
{
    out.line({});
    out.line(decoded.fact(DecodedFact::Name::SchemaId).isEmpty()
                 ? u"Decoded payload:"_s
                 : u"Decoded payload (%1, schema ID %2):"_s.arg(
                       QString::fromUtf8(decoded.fact(DecodedFact::Name::SchemaType)),
                       QString::fromUtf8(decoded.fact(DecodedFact::Name::SchemaId))));
    const QStringList lines = QString::fromUtf8(jsontext::indent(decoded.text()).value_or(decoded.text())).split(u'\n');
    for (const QString &line : lines)
        out.line(u"  "_s + line);
}

void printRecord(CommandOutput &out, const RecordEnvelope &record)
{
    out.line({});
    out.line(u"Record key: "_s + QString::fromUtf8(record.key.value_or("(none)")));
    for (const auto &[name, value] : record.headers)
        out.line(u"Record header: "_s + QString::fromUtf8(name + '=' + value));
    out.line(u"Record value:"_s);
    const QByteArray value = record.value.value_or("(none)");
    for (const QByteArray &line : jsontext::indent(value).value_or(value).split('\n'))
        out.line(QString::fromUtf8(line));
}

ExitCode showLetter(CommandContext *context, const DeadLetter &letter, const FailureRules &rules,
                    const std::optional<DecodedMessage> &decoded)
{
    if (context->arguments().has(u"payload"_s)) {
        if (!letter.payload.isPresent())
            return context->out().fail(ExitCode::NotFound,
                                       letter.bodyNotKept ? u"The broker did not keep the body."_s
                                                          : u"The broker returned no payload."_s,
                                       {.code = u"no-payload"_s});
        context->out().raw(letter.payload.bytes());
    } else if (context->out().isJson()) {
        QByteArray line = lettertext::json(letter, rules, letterline::PayloadUse::Written);
        if (decoded)
            line.insert(line.size() - 1, QByteArray(R"(,"decoded":)" + decodedJson(*decoded)));
        context->out().record(line);
    } else {
        lettertext::show(context->out(), letter,
                         rules.read(letter.headers, letter.payload.view(), letter.address.queue));
        const auto record = RecordEnvelope::of(letter.payload.view());
        if (decoded && (!record || record->value != decoded->text()))
            printDecoded(context->out(), *decoded);
        if (record)
            printRecord(context->out(), *record);
    }
    return context->out().drain() ? ExitCode::Done : ExitCode::Output;
}

} // namespace

QCoro::Task<ExitCode> runShow(CommandContext *context)
{
    if (context->arguments().has(u"payload"_s) && platform::isTerminal(platform::standardOutput))
        co_return context->out().failUsage(
            u"--payload cannot write to a terminal. Redirect the output to a file or pipe."_s);
    const auto opened = co_await context->open();
    if (!opened)
        co_return opened.error();
    if (const auto may = mayList(*context, **opened); may != ExitCode::Done)
        co_return may;
    Broker *broker = (*opened)->broker.get();
    auto letter = co_await findLetter(context, broker);
    if (!letter)
        co_return letter.error();
    const auto details = co_await broker->details(*letter);
    if (!details) {
        context->out().warn(details.error().code,
                            u"Showing only the listed fields. Could not fetch the details: %1"_s.arg(
                                sentences::ofError(details.error()).what));
    }
    const DeadLetter shown = details.value_or(*letter);
    const FailureRules rules = broker->failureRules();
    const auto decoded = co_await decodeShown(context, broker, shown);
    co_return showLetter(context, shown, rules, decoded);
}

} // namespace dlo
