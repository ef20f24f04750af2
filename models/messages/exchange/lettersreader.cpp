// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/exchange/lettersreader.h"

#include "brokers/jsonread.h"
#include "messages/exchange/jsonobject.h"
#include "messages/exchange/letterline.h"
#include "base/json/jsontext.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

//! Two fields separated by a comma or semicolon, which is never the start of JSON.
bool startsLikeCsv(QByteArrayView start)
{
    static const QRegularExpression fields(
        u"\\A([^\\s\"{}\\[\\],;][^\"{}\\[\\],;\\n]*|\"[^\"\\\\\\n]*\")[,;](?1)(?:[,;\\r\\n]|\\z)"_s);
    static const QRegularExpression quotedJson(uR"(\A(.*\n)?"\[?\{\s*"")"_s); // one column
    const QString text = QString::fromLatin1(start);
    return text.contains(fields) || text.contains(quotedJson);
}

//! A line of one of our reports with --json.
bool isCommandOutput(const jsonread::JsonMembers &members)
{
    static constexpr auto reports
        = std::to_array<std::array<QByteArrayView, 3>>({{"cause", "letters", "filter"},
                                                        {"group", "lagMs", "deadLetters"},
                                                        {"queue", "deadLetters", "pending"},
                                                        {"address", "environment", "readOnly"},
                                                        {"cause", "decrypted", "steps"},
                                                        {"run", "diedAgain", "action"}});
    const auto contains = [&members](QByteArrayView name, QByteArrayView inner) {
        const auto *member = members.find(name);
        return member && member->raw().contains(inner);
    };
    return contains("plan", R"("payloadsLeftOut")") || contains("exported", R"("payloadsLeftOut")")
        || contains("check", R"("exitCode")") || contains("sum", R"("matched")")
        || contains("preflight", R"("destinations")") || std::ranges::any_of(reports, [&members](const auto &names) {
               return std::ranges::all_of(names, std::bind_front(&jsonread::JsonMembers::has, &members));
           });
}

//! What is left of an export or another tool's record when most of its fields were removed. \a json is valid.
bool describesMessage(QByteArrayView json, int levels = 2)
{
    static constexpr std::array<QByteArrayView, 6> bodies{"payload", "payloadBase64", "Payload",
                                                          "body",    "Body",          "value"};
    static constexpr std::array<QByteArrayView, 17> facts{
        "queue",     "sourceQueue", "error",         "failedAt",    "failedAtMs", "transactionId",
        "messageId", "MessageId",   "ReceiptHandle", "group",       "retries",    "topic",
        "partition", "offset",      "headers",       "routing_key", "exchange"};
    if (!json.startsWith('{'))
        return false;
    const jsonread::JsonMembers members{jsonread::JsonValue(json)};
    const auto has = std::bind_front(&jsonread::JsonMembers::has, &members);
    const auto known = std::ranges::count_if(facts, has);
    const auto body = std::ranges::find_if(bodies, has);
    if (has("rowId") && (has("payload") || has("payloadBase64") || known >= 2))
        return true;
    // The output of trash, journal, runs and redrive with --json.
    if ((has("entry") && has("fate") && has("journal")) || (has("changedAtMs") && has("action") && has("broker"))
        || (levels > 0 && has("letter") && describesMessage(members.find("letter")->raw(), 0)))
        return true;
    if (isCommandOutput(members))
        return true;
    // Queen's rows, DLQ response and push request.
    const auto listsRecords = [&members](QByteArrayView name, QByteArrayView mark) {
        const auto *list = members.find(name);
        return list && list->isArray() && list->raw().contains(R"("queue")") && list->raw().contains(mark);
    };
    if ((has("transactionId") && has("partitionId") && has("data")) || listsRecords("messages", R"("partitionId")")
        || listsRecords("items", R"("payload")"))
        return true;
    // Deliveries as the AMQP clients of Node.js and Go print them.
    if ((has("fields") && has("properties") && has("content")) || (has("DeliveryTag") && has("Body")))
        return true;
    // Exports of Kafka consoles, SQS batch entries and Pub/Sub pulls.
    if ((has("Offset") && has("Partition") && has("Value"))
        || ((has("partitionID") || has("partition")) && has("offset") && has("value"))
        || ((has("Id") || has("QueueUrl")) && has("MessageBody")) || (has("ReceiptHandle") && has("Body"))
        || (has("receiptHandle") && has("body")) || (has("ackId") && has("message"))
        || has("PublishBatchRequestEntries")
        || (has("eventSource") && (has("records") || has("kinesis") || has("rmqMessagesByQueue") || has("messages"))))
        return true;
    for (const auto &[name, member] : members.inOrder()) { // a request or response with a list of records
        const auto list = levels > 0 ? member.elements() : std::vector<jsonread::JsonValue>();
        if (!list.empty() && describesMessage(list.front().raw(), levels - 1))
            return true;
    }
    if (body == bodies.end())
        return false;
    const QByteArrayView value = members.find(*body)->raw();
    const bool isQuotedJson = value.startsWith("\"{") || value.startsWith("\"[") || *body == "payloadBase64";
    const bool hasNothingElse = std::ssize(members.inOrder()) == known + 1;
    return isQuotedJson ? known > 0 || hasNothingElse : known >= 2 && hasNothingElse;
}

} // namespace

LettersReader::LettersReader(QIODevice &device, std::optional<ImportFormat> given, qsizetype longestRecord)
    : m_records(device, longestRecord)
    , m_isDetected(!given)
{
    detect(given);
}

//! False for JSON Lines whose first payload is an array.
bool LettersReader::startsWithArray(std::optional<ImportFormat> given)
{
    using Kind = ImportFormat::Kind;
    if (given && (given->kind == Kind::PayloadArray || given->kind == Kind::PayloadLines))
        return given->kind == Kind::PayloadArray;
    if (!m_records.peek(1).startsWith('['))
        return false;
    const auto start = m_records.peek(qsizetype(1024) * 1024).trimmed();
    const auto feed = start.indexOf('\n');
    if (given || feed < 0 || !jsontext::validate(start.first(feed)))
        return true;
    // Several responses of one tool are arrays on lines of their own, too.
    const auto elements = jsonread::JsonValue(start.first(feed)).elements();
    return elements.empty() || ImportFormat::ofEnvelope(elements.front().raw());
}

void LettersReader::detect(std::optional<ImportFormat> given)
{
    const bool isArray = startsWithArray(given);
    if (isArray)
        m_records.readArrays();
    const ImportFormat plain{isArray ? ImportFormat::Kind::PayloadArray : ImportFormat::Kind::PayloadLines};
    m_format = given.value_or(plain);
    if (m_records.peek(1).isEmpty() && !m_records.fault())
        return refuse(u"letters-empty"_s, {.cause = FileFault::Cause::Empty});
    if (given)
        return;
    if (startsLikeCsv(m_records.peek(1).left(1024)))
        return refuse(u"letters-other"_s,
                      {.detail = tr("The file is CSV, which cannot be imported. Export the messages as JSON Lines.")});
    // The first valid record decides. A file that has none near its start is not read to its end.
    constexpr size_t mostInvalid = 20;
    bool isCutHead = false;
    while (!m_fault && m_items.size() < mostInvalid && (m_first = nextRecord())) {
        const auto envelope = ImportFormat::ofEnvelope(m_first->bytes);
        if (envelope || jsontext::validate(m_first->bytes)) {
            m_format = envelope.value_or(plain);
            return;
        }
        isCutHead = isCutHead || letterline::beginsHead(m_first->bytes);
        rejectInvalid(*m_first, m_first->bytes);
        m_first.reset();
    }
    if (m_items.empty())
        return;
    FileFault first = std::get<FileFault>(m_items.front());
    first.detail = isCutHead ? tr("The file is truncated.")
                             : tr("%1 The file is not in a format that can be imported.").arg(first.reason());
    refuse(isCutHead ? u"letters-cut"_s : u"letters-other"_s, first);
}

std::optional<LettersReader::Record> LettersReader::nextRecord()
{
    auto record = m_first ? std::exchange(m_first, {}) : m_records.next();
    if (const auto &fault = m_records.fault(); fault && !record)
        refuse(fault->code(), *fault);
    return record;
}

std::optional<LettersReader::Item> LettersReader::next()
{
    while (m_items.empty() && !m_fault) {
        const auto record = nextRecord();
        if (!record) {
            if (m_firstArray && (m_isArraySuspect || m_ending.problems > 0))
                refuse(u"letters-other"_s, *m_firstArray);
            break;
        }
        read(*record);
    }
    if (m_items.empty() || m_fault)
        return std::nullopt;
    Item item = std::move(m_items.front());
    m_items.pop_front();
    return item;
}

//! \a json, which is valid, is an envelope or an array that starts with one.
static std::optional<ImportFormat> envelopeIn(QByteArrayView json)
{
    if (!json.startsWith('['))
        return ImportFormat::ofEnvelope(json);
    const auto elements = jsonread::JsonValue(json).elements();
    return elements.empty() ? std::nullopt : ImportFormat::ofEnvelope(elements.front().raw());
}

void LettersReader::read(const Record &record)
{
    using Kind = ImportFormat::Kind;
    if (m_format.kind == Kind::Export)
        return readExported(record);
    if (m_format.kind == Kind::Dump)
        return readDumped(record);
    if (!jsontext::validate(record.bytes))
        return rejectInvalid(record, record.bytes);
    if (m_isDetected && record.array > 1) {
        return refuse(u"letters-other"_s,
                      record.faultAt(0,
                                     tr("The file has several arrays. Choose the format, to say whether each array or "
                                        "each element is a payload.")));
    }
    // Sending an envelope as a payload would go unnoticed. A cheap test first, since this is asked of every line.
    const bool mayBeEnvelope = record.bytes.contains("\"payload") || record.bytes.contains("\"Body\"");
    if (const auto envelope = m_isDetected && mayBeEnvelope ? envelopeIn(record.bytes) : std::nullopt) {
        return reject(record.faultAt(
            0, tr("This looks like a record of “%1”, not like a payload. Choose the format.").arg(envelope->name())));
    }
    if (m_isDetected && describesMessage(record.bytes))
        return reject(
            record.faultAt(0,
                           tr("This looks like a record about a message, not like a payload. Extract the payloads, for "
                              "example with jq, or choose the format to send it as it is.")));
    if (m_isDetected && record.bytes.startsWith('[')) {
        m_isArraySuspect = m_isArraySuspect || (record.array == 0 && record.bytes.contains('\n'))
            || QByteArrayView(record.bytes).sliced(1).trimmed().startsWith('{');
        if (!m_firstArray)
            m_firstArray = record.faultAt(
                0, tr("This whole array would be one payload. Remove the text around it, or choose the format."));
    }
    m_items.emplace_back(ReadLetter{.letter = {.payload = Slice::of(record.bytes)}, .line = record.line});
}

void LettersReader::readExported(const Record &record)
{
    if (const auto end = letterline::readEnd(record.bytes)) {
        m_ending.changed = m_ending.changed || end->sha256 != m_hash.hex();
        m_ending.cut = false;
        m_hasEnded = true;
        return;
    }
    m_ending.changed = m_ending.changed || m_hasEnded;
    m_hash.add(record.bytes);
    m_hash.add("\n");
    auto letter = letterline::read(record.bytes, letterline::Checksum::Reported);
    if (letter) {
        letter->line = record.line;
        m_items.emplace_back(*std::move(letter));
    } else if (!jsontext::validate(record.bytes)) {
        rejectInvalid(record, record.bytes);
    } else if (const auto format = jsonread::JsonMembers(jsonread::JsonValue(record.bytes)).text("format")) {
        readHead(record, *format);
    } else {
        const QByteArray name = '"' + letter.error().member.toUtf8() + '"';
        reject(record.faultAt(name.size() > 2 ? record.bytes.indexOf(name) : 0, sentenceOf(letter.error())));
    }
}

void LettersReader::readHead(const Record &record, const QString &format)
{
    const auto head = letterline::readHead(record.bytes);
    if (head) {
        m_ending.changed = m_ending.changed || m_head; // files were joined
        m_ending.cut = true;
        m_head = m_head.value_or(*head);
    } else if (head.error() == letterline::HeadFault::Newer) {
        refuse(u"letters-newer"_s, {.detail = tr("The file was written by a newer version of Dead Letter Office.")});
    } else if (format.toUtf8() == lettersfile::incidentFormat && m_acceptsIncident) {
        m_ending.cut = true;
        m_incidentHead = record.bytes;
    } else if (format.toUtf8() == lettersfile::incidentFormat) {
        refuse(u"letters-other"_s,
               {.detail = tr("An incident file cannot be imported, because its messages may be masked. Open it in "
                             "the window and apply its fix to the DLQ.")});
    } else if (format.toUtf8() == lettersfile::format) {
        refuse(u"letters-other"_s, record.faultAt(0, tr("The export's “version” or “broker” is missing or invalid.")));
    } else if (format == "dead-letter-office/plan"_L1) {
        refuse(u"plan-file"_s, {.detail = tr("The file is a plan. Use “Open plan…” or the redrive command.")});
    } else {
        refuse(u"letters-other"_s, record.faultAt(0, tr("The file is not an export of messages.")));
    }
}

void LettersReader::readDumped(const Record &record)
{
    const QByteArray checked = m_format.dump->hasRawBytes ? withoutRawBytes(record.bytes) : record.bytes;
    if (!jsontext::validate(checked))
        return rejectInvalid(record, checked);
    qint64 line = record.line;
    qsizetype counted = 0; // one record can hold all messages, so its lines are counted once
    for (DumpedMessage &message : m_format.dump->read(record.bytes)) {
        const qsizetype from = std::exchange(counted, std::max(counted, message.offset));
        line += QByteArrayView(record.bytes).mid(from, counted - from).count('\n');
        if (!message.letter) {
            reject(record.faultAt(message.offset, message.letter.error()));
            continue;
        }
        m_items.emplace_back(
            ReadLetter{.letter = *std::move(message.letter), .payloadChanged = message.isChanged, .line = line});
    }
}

void LettersReader::rejectInvalid(const Record &record, QByteArrayView checked)
{
    const JsonError error = jsontext::validate(checked).error();
    FileFault fault = record.faultAt(error.offset, error.reason());
    if (error.code == JsonError::Code::InvalidUtf8)
        fault.cause = FileFault::Cause::NotUtf8;
    if (record.array > 0)
        return refuse(fault.code(), fault);
    if (record.bytes.contains('\n')) {
        const qint64 last = std::max(m_records.skipIndentedLines(), record.faultAt(record.bytes.size(), {}).line);
        fault.detail = tr("%1 Lines %2 to %3 are skipped.")
                           .arg(fault.reason(), QString::number(record.line), QString::number(last));
        fault.cause = FileFault::Cause::Content;
    }
    reject(std::move(fault));
}

void LettersReader::reject(FileFault why)
{
    ++m_ending.problems;
    m_items.emplace_back(std::move(why));
}

void LettersReader::refuse(const QString &code, FileFault where)
{
    if (!m_fault)
        m_fault = {code, std::move(where)};
}

QString LettersReader::sentenceOf(const LineProblem &problem)
{
    using Code = LineProblem::Code;
    if (problem.code == Code::MissingMember)
        return tr("The field “%1” is missing.").arg(problem.member);
    if (problem.code == Code::DuplicateMember)
        return tr("The field “%1” occurs twice.").arg(problem.member);
    if (problem.code == Code::TooManyMembers)
        return tr("The message has more than the limit of %1 fields.").arg(JsonObject::mostMembers);
    if (problem.code == Code::NotJson)
        return tr("The fields are nested more than 64 levels deep.");
    if (problem.code != Code::WrongMember)
        return tr("This is not an exported message.");
    if (problem.member == "payload"_L1)
        return tr("Expected either “payload” as a string (with jq, use tojson) or “payloadBase64” in base64.");
    return tr("The field “%1” has an invalid value.").arg(problem.member);
}

} // namespace dlo
