// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/kafka/kafkaletter.h"

#include "brokers/failures/writerencoding.h"
#include "base/core/errorcode.h"

#include <QHash>
#include <QtEndian>

#include <algorithm>
#include <array>
#include <bit>
#include <charconv>
#include <limits>
#include <ranges>

using namespace Qt::StringLiterals;

namespace dlo::kafka {

namespace {

//! An ordinary header whose name is not UTF-8. Each character of the row's name stands for one byte.
constexpr QLatin1StringView latin1NameType("latin1-name");

//! A signed big-endian integer.
struct NumberType
{
    QString name;
    qsizetype bytes; //!< 0: as few as possible, like Java's BigInteger
};

const std::array<NumberType, 4> &numberTypes()
{
    static const std::array<NumberType, 4> types{{{u"int8"_s, 1}, {u"int32"_s, 4}, {u"int64"_s, 8}, {u"bigint"_s, 0}}};
    return types;
}

const NumberType *numberTypeNamed(QAnyStringView name)
{
    const auto found = std::ranges::find_if(numberTypes(), [name](const auto &type) { return type.name == name; });
    return found == numberTypes().end() ? nullptr : &*found;
}

qsizetype fewestBytes(qint64 number)
{
    return std::bit_width(quint64(number < 0 ? ~number : number)) / 8 + 1;
}

QByteArray decimalBytes(qint64 number)
{
    std::array<char, 20> digits{};
    return {digits.data(), std::to_chars(digits.data(), digits.data() + digits.size(), number).ptr - digits.data()};
}

std::optional<QByteArray> binaryNumber(const NumberType &type, const std::optional<QByteArray> &decimal)
{
    bool isNumber = false;
    const qint64 number = decimal ? decimal->toLongLong(&isNumber) : 0;
    const qsizetype size = type.bytes > 0 ? type.bytes : fewestBytes(number);
    if (!isNumber || fewestBytes(number) > size)
        return std::nullopt;
    QByteArray bytes(8, Qt::Uninitialized);
    qToBigEndian(number, bytes.data());
    return bytes.last(size);
}

//! Makes \a row decimal if binaryNumber() gives its bytes back.
void decodeNumber(Header &row, const NumberType &expected)
{
    if (!row.value || row.value->isEmpty() || row.value->size() > 8)
        return;
    const QByteArrayView bytes = *row.value;
    // Other writers use the same names for decimal text, and "1234" has four bytes too.
    if (bytes.size() > 1 && std::ranges::all_of(bytes, [](char c) { return c >= '0' && c <= '9'; }))
        return;
    quint64 bits = quint8(bytes.front()) >= 0x80 ? std::numeric_limits<quint64>::max() : 0;
    for (const char byte : bytes)
        bits = bits << 8 | quint8(byte);
    // Old versions of Spring count attempts in one byte.
    const bool isOneByte = bytes.size() == 1 && row.name == "retry_topic-attempts"_L1;
    const NumberType &type = isOneByte ? numberTypes().front() : expected;
    if (bytes.size() == (type.bytes > 0 ? type.bytes : fewestBytes(qint64(bits)))) {
        row.type = type.name;
        row.value = decimalBytes(qint64(bits));
    }
}

const NumberType *numberTypeOfHeader(QByteArrayView name)
{
    if (name == "retry_topic-attempts" || name == "kafka_deliveryAttempt")
        return numberTypeNamed("int32");
    if (name == "retry_topic-original-timestamp" || name == "retry_topic-backoff-timestamp")
        return numberTypeNamed("bigint");
    for (const QByteArrayView prefix : {"kafka_dlt-original-", "kafka_original-", "x-original-"}) {
        const QByteArrayView rest = name.startsWith(prefix) ? name.sliced(prefix.size()) : QByteArrayView();
        if (rest == "partition")
            return numberTypeNamed("int32");
        if (rest == "offset" || rest == "timestamp")
            return numberTypeNamed("int64");
    }
    return nullptr;
}

//! Turns headers into rows. Neighbouring records mostly have the same names in the same order, so it remembers them.
class RowMaker
{
public:
    [[nodiscard]] std::vector<Header> rowsOf(std::vector<RecordHeader> headers)
    {
        std::vector<Header> rows;
        rows.reserve(headers.size() + 2); // and the key and the timestamp
        if (m_names.size() < headers.size())
            m_names.resize(headers.size(), nameOf({}));
        for (size_t at = 0; at < headers.size(); ++at) {
            Name &name = m_names[at];
            if (RecordHeader &header = headers[at]; !name.bytes.isSharedWith(header.name) && name.bytes != header.name)
                name = nameOf(header.name);
            rows.push_back({.name = name.text, .type = name.type, .value = std::move(headers[at].value)});
            if (name.number)
                decodeNumber(rows.back(), *name.number);
        }
        return rows;
    }

private:
    struct Name
    {
        QByteArray bytes;
        QString text;
        QString type;
        const NumberType *number = nullptr;
    };

    static Name nameOf(const QByteArray &bytes)
    {
        const QString text = QString::fromUtf8(bytes);
        if (text.toUtf8() != bytes)
            return {bytes, QString::fromLatin1(bytes), latin1NameType};
        return {bytes, text, u"bytes"_s, numberTypeOfHeader(bytes)};
    }

    std::vector<Name> m_names;
};

void setKeyAndValue(DeadLetter &letter, Record &record)
{
    // Literals, which cost nothing to copy, instead of keyRow and the others.
    if (record.key)
        letter.headers.push_back({.name = u"record.key"_s, .type = u"record"_s, .value = std::move(record.key)});
    if (!record.value)
        letter.headers.push_back({.name = u"record.value"_s, .type = u"record"_s});
    letter.payload = Slice::of(std::move(record.value).value_or(QByteArray()));
}

Header rowOfTimestamp(EpochMs time)
{
    return {.name = u"record.timestamp"_s, .type = u"origin"_s, .value = decimalBytes(time)};
}

QString headerText(const std::vector<Header> &rows, QLatin1StringView name)
{
    const Header *row = findHeader(rows, name);
    return row && row->value ? QString::fromUtf8(*row->value) : QString();
}

class LetterMaker
{
public:
    explicit LetterMaker(const LetterContext &context)
        : m_context(context)
        , m_rowIdEnd(context.topic.id.isEmpty() ? QString() : QString(u':' + context.topic.id))
    { }

    void fill(DeadLetter &letter, Record record)
    {
        letter.address.queue = m_context.topic.name;
        letter.address.partitionId = partitionText(record.partition);
        letter.messageId = letter.address.partitionId + u':' + QString::number(record.offset);
        letter.rowId = letter.messageId + m_rowIdEnd;
        letter.failedAt = record.timestamp;
        if (const auto retention = m_context.retentionMs; retention && record.timestamp) {
            if (EpochMs expiry = 0; !qAddOverflow(*record.timestamp, *retention, &expiry))
                letter.expiresAt = expiry;
        }
        letter.headers = m_rows.rowsOf(std::move(record.headers));
        letter.transactionId = headerText(letter.headers, redriveIdHeader);
        letter.redrives = redriveCount(letter.headers);
        letter.traceId = headerText(letter.headers, "traceparent"_L1);
        // By default a share group records only where the original is.
        letter.bodyNotKept = !record.key && !record.value && findHeader(letter.headers, "__dlq.errors.topic"_L1);
        if (!letter.bodyNotKept)
            setKeyAndValue(letter, record);
        if (const auto rows = m_context.sourceRows.find({record.partition, record.offset});
            rows != m_context.sourceRows.end())
            std::ranges::copy(rows->second, std::back_inserter(letter.headers));
        const Failure failure = m_context.rules.summary(letter);
        addFailure(letter, failure);
        if (!m_context.hasAppendTimes && isTimestampCopied(letter, failure))
            letter.enqueuedAt = letter.failedAt;
        if (letter.hasCopiedTimestamp())
            letter.statedFailedAt = failure.failedAt;
        if (const auto time = letter.enqueuedAt ? letter.enqueuedAt : record.timestamp)
            letter.headers.push_back(rowOfTimestamp(*time));
    }

private:
    static bool isTimestampCopied(const DeadLetter &letter, const Failure &failure)
    {
        constexpr EpochMs clockSkew = 60'000;
        return (failure.position && failure.position->isTimestampCopied)
            || (failure.failedAt && letter.failedAt && *failure.failedAt - clockSkew > *letter.failedAt);
    }

    void addFailure(DeadLetter &letter, const Failure &failure)
    {
        FailureRules::fillIn(letter, failure);
        letter.address.partition = QString();
        const auto &position = failure.position;
        const QString &source = position && failure.sourceQueue.isEmpty() ? position->topic : failure.sourceQueue;
        if (source == m_context.topic.name)
            return;
        letter.sourceQueue = source;
        if (position && position->topic == source) {
            letter.enqueuedAt = position->timestamp;
            if (position->partition)
                letter.address.partition = partitionText(*position->partition);
            if (position->partition && position->offset)
                letter.sequence = QString::number(*position->offset);
        }
    }

    QString partitionText(int partition)
    {
        QString &text = m_partitions[partition];
        if (text.isEmpty())
            text = QString::number(partition);
        return text;
    }

    const LetterContext &m_context;
    QString m_rowIdEnd;
    RowMaker m_rows;
    QHash<int, QString> m_partitions;
};

//! A code of HeaderProblem, or nothing.
QString rowProblem(const Header &row)
{
    if (const NumberType *type = numberTypeNamed(row.type))
        return binaryNumber(*type, row.value) ? QString() : codeName(ErrorCode::HeaderValueNotOfType);
    if (row.type == latin1NameType)
        return QString::fromLatin1(row.name.toLatin1()) == row.name ? QString()
                                                                    : codeName(ErrorCode::HeaderNameInvalid);
    if (row.type != rowtype::record)
        return row.type == rowtype::bytes || row.type == rowtype::origin ? QString()
                                                                         : codeName(ErrorCode::HeaderTypeUnknown);
    if (row.name == nullValueRow)
        return row.value ? codeName(ErrorCode::HeaderValueNotOfType) : QString();
    if (row.name == keepTimestampRow)
        return row.value == "true"_ba || row.value == "false"_ba ? QString()
                                                                 : codeName(ErrorCode::HeaderValueNotBoolean);
    return row.name == keyRow ? QString() : codeName(ErrorCode::HeaderNameNotOfType);
}

const Header *lastRow(const std::vector<Header> &rows, QLatin1StringView name, bool isHeader)
{
    for (const Header &row : rows | std::views::reverse) {
        if (row.name.size() == name.size() && row.name == name && isHeaderRow(row) == isHeader)
            return &row;
    }
    return nullptr;
}

} // namespace

QString RowId::toString() const
{
    const QString position = QString::number(partition) + u':' + QString::number(offset);
    return topicId.isEmpty() ? position : QString(position + u':' + topicId);
}

std::optional<RowId> RowId::parse(QStringView text)
{
    const auto parts = text.split(u':');
    if (parts.size() != 2 && parts.size() != 3)
        return std::nullopt;
    const RowId id{
        .partition = parts[0].toInt(), .offset = parts[1].toLongLong(), .topicId = parts.value(2).toString()};
    const bool isInRange = id.partition >= 0 && id.offset >= 0 && id.offset < std::numeric_limits<qint64>::max();
    return isInRange && id.toString() == text ? std::optional(id) : std::nullopt;
}

HeaderRules kafkaHeaderRules()
{
    HeaderRules rules{.carried = true, .types = {{.name = rowtype::bytes, .form = HeaderForm::Bytes}}};
    for (const NumberType &type : numberTypes())
        rules.types.push_back({.name = type.name, .form = HeaderForm::Integer, .check = rowProblem});
    rules.types.push_back({.name = rowtype::record,
                           .form = HeaderForm::Bytes,
                           .names = {keyRow, nullValueRow, keepTimestampRow},
                           .check = rowProblem});
    rules.types.push_back({.name = rowtype::origin,
                           .form = HeaderForm::Bytes,
                           .names = {timestampRow, failures::sourceMissingRow, failures::addedEncodingsRow,
                                     failures::sourceTypeRow, failures::sourceKeyRow, failures::sourceKeyTypeRow},
                           .readOnly = true});
    rules.types.push_back({.name = latin1NameType, .form = HeaderForm::Bytes, .check = rowProblem});
    return rules;
}

std::shared_ptr<const LetterBlock> toBlock(std::vector<Record> records, const LetterContext &context,
                                           std::vector<Handling> states)
{
    constexpr qsizetype perRecord = 40; // the timestamp, and numbers as text
    qsizetype bytes = 0;
    for (const Record &record : records) {
        bytes += perRecord + (record.key ? record.key->size() : 0) + (record.value ? record.value->size() : 0);
        for (const RecordHeader &header : record.headers)
            bytes += 2 + (header.value ? header.value->size() : 0);
    }
    LetterMaker maker(context);
    return LetterBlock::build(records.size(), bytes, [&](size_t at) {
        DeadLetter letter;
        maker.fill(letter, std::move(records[at]));
        if (at < states.size())
            letter.handling = std::move(states[at]);
        return letter;
    });
}

DeadLetter toLetter(Record record, const LetterContext &context)
{
    DeadLetter letter;
    LetterMaker(context).fill(letter, std::move(record));
    return letter;
}

DeadLetter withOriginal(DeadLetter letter, Record original)
{
    auto own = std::exchange(letter.headers, RowMaker().rowsOf(std::move(original.headers)));
    // The letter may have been through here before.
    std::erase_if(own,
                  [&](const Header &row) { return !isHeaderRow(row) || std::ranges::contains(letter.headers, row); });
    std::ranges::move(own, std::back_inserter(letter.headers));
    setKeyAndValue(letter, original);
    letter.redrives = redriveCount(letter.headers);
    letter.traceId = headerText(letter.headers, "traceparent"_L1);
    letter.enqueuedAt = original.timestamp;
    if (original.timestamp)
        letter.headers.push_back(rowOfTimestamp(*original.timestamp));
    return letter;
}

Result<Record> toRecord(QByteArray payload, const std::vector<Header> &rows)
{
    Record record;
    record.headers.reserve(rows.size());
    for (const Header &row : rows) {
        if (const QString code = rowProblem(row); !code.isEmpty())
            return fail({.kind = ErrorKind::Rejected, .code = code, .serverText = row.name.left(Error::maxServerText)});
        if (!isHeaderRow(row))
            continue;
        const NumberType *number = numberTypeNamed(row.type);
        record.headers.push_back({.name = row.type == latin1NameType ? row.name.toLatin1() : row.name.toUtf8(),
                                  .value = number ? binaryNumber(*number, row.value) : row.value});
    }
    if (const Header *key = findRecordRow(rows, keyRow))
        record.key = key->value;
    if (!payload.isEmpty() || !findRecordRow(rows, nullValueRow))
        record.value = std::move(payload);
    if (const Header *keep = findRecordRow(rows, keepTimestampRow); keep && keep->value == "true"_ba)
        record.timestamp = originalTimestamp(rows);
    return record;
}

std::optional<std::pair<int, qint64>> sourcePositionOf(const DeadLetter &letter)
{
    const MessageOrigin origin = letter.origin();
    if (origin.partition.isEmpty() || origin.position.isEmpty())
        return std::nullopt;
    return std::pair(origin.partition.toInt(), origin.position.toLongLong());
}

bool isHeaderRow(const Header &row)
{
    return row.type != rowtype::record && row.type != rowtype::origin;
}

const Header *findHeader(const std::vector<Header> &rows, QLatin1StringView name)
{
    return lastRow(rows, name, true);
}

const Header *findRecordRow(const std::vector<Header> &rows, QLatin1StringView name)
{
    return lastRow(rows, name, false);
}

std::optional<EpochMs> originalTimestamp(const std::vector<Header> &rows)
{
    const Header *row = findRecordRow(rows, timestampRow);
    bool isNumber = false;
    const EpochMs time = row && row->value ? row->value->toLongLong(&isNumber) : 0;
    return isNumber && time >= 0 ? std::optional(time) : std::nullopt;
}

int redriveCount(const std::vector<Header> &rows)
{
    constexpr qint64 most = 1'000'000'000;
    const Header *row = findHeader(rows, redriveCountHeader);
    return row && row->value ? int(std::clamp<qint64>(row->value->toLongLong(), 0, most)) : 0;
}

} // namespace dlo::kafka
