// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/blocks/letterblock.h"

#include "brokers/blocks/packedtext.h"
#include "brokers/blocks/spillfile.h"

#include <QHash>
#include <QHashFunctions>
#include <QSet>

#include <algorithm>
#include <array>
#include <tuple>

namespace dlo {

namespace {

constexpr auto noRetries = std::numeric_limits<qint32>::min(); //!< not told

enum Flag : quint16
{
    HasPartition = 1, //!< its name is told, be it empty
    IsWhole = 2,
    HasOwnError = 4, //!< it is the last of the texts, not a name
    HasHeaders = 8,
    BodyNotKept = 16,
    ProtectionAssumed = 32,
    TimeIsStated = 64, //!< Row::failureTime is DeadLetter::statedFailedAt
    HasCounts = 128, //!< see appendCounts(); they follow the texts
    TimeIsCopied = 256, //!< DeadLetter::hasCopiedTimestamp()
    HasSequence = 512,
    IsLogRecord = 1024,
};

constexpr quint32 folded(size_t hash)
{
    return quint32(hash ^ (quint64(hash) >> 32));
}

//! Kept by position: the order is that of the file format in memory.
const std::array<QString DeadLetter::*, 5> ids{&DeadLetter::rowId, &DeadLetter::messageId, &DeadLetter::transactionId,
                                               &DeadLetter::traceId, &DeadLetter::sequence};

bool fitsScheme(const DeadLetter &letter)
{
    constexpr auto noTime = std::numeric_limits<EpochMs>::min(); // stands for what is not told, as does noRetries
    return letter.failureTime() != noTime && (!letter.failedAt || !letter.statedFailedAt || letter.hasCopiedTimestamp())
        && letter.enqueuedAt != noTime && letter.expiresAt != noTime && letter.retries != noRetries
        && LetterBlock::contentSize(letter) <= LetterBlock::largestPayload
        && std::ranges::all_of(ids, [&](const auto id) { return packedtext::fits(letter.*id); })
        && packedtext::fits(letter.error) && letter.mapping.isEmpty();
}

//! Seven bits a byte, lowest first.
void appendVarint(QByteArray &to, quint64 number)
{
    for (; number >= 0x80; number >>= 7)
        to.append(char(number | 0x80));
    to.append(char(number));
}

quint64 takeVarint(const char *&from)
{
    quint64 number = 0;
    for (int shift = 0;; shift += 7) {
        const auto byte = quint8(*from++);
        number |= quint64(byte & 0x7f) << shift;
        if (byte < 0x80)
            return number;
    }
}

bool hasCounts(const DeadLetter &letter)
{
    return letter.deliveriesLeft || letter.copyNumber != 1 || letter.copyCount != 1 || letter.redrives != 0;
}

void appendCounts(QByteArray &to, const DeadLetter &letter)
{
    appendVarint(to, letter.deliveriesLeft ? quint64(quint32(*letter.deliveriesLeft)) + 1 : 0);
    for (const int count : {letter.copyNumber, letter.copyCount, letter.redrives})
        appendVarint(to, quint32(count));
}

void takeCounts(const char *from, DeadLetter &letter)
{
    if (const quint64 left = takeVarint(from); left > 0)
        letter.deliveriesLeft = int(left - 1);
    for (int *count : {&letter.copyNumber, &letter.copyCount, &letter.redrives})
        *count = int(takeVarint(from));
}

//! May go to a file: it was told as it lies at the broker, and nobody opened it.
bool canSpill(const DeadLetter &letter)
{
    return letter.protection == Protection::Plain || letter.protection == Protection::Envelope;
}

} // namespace

//! Makes one block.
class LetterBlock::Packer
{
public:
    explicit Packer(LetterBlock &block)
        : m_block(block)
    {
        m_block.m_names.emplace_back();
    }

    void reserve(size_t count, qsizetype bytes)
    {
        m_payloads.reserve(bytes);
        m_block.m_rows.reserve(count);
    }

    void take(DeadLetter letter)
    {
        Row row;
        const LetterKey key = letter.key();
        row.keyHash = hashOf(key);
        row.messageHash = key.transactionId.isEmpty() ? row.keyHash : messageHashOf(key);
        row.failureTime = letter.failureTime().value_or(notTold);
        row.flags
            = (letter.failedAt ? 0 : TimeIsStated) | (letter.hasCopiedTimestamp() ? TimeIsStated | TimeIsCopied : 0);
        row.flags |= (letter.sequence.isEmpty() ? 0 : HasSequence) | (letter.isLogRecord() ? IsLogRecord : 0);
        row.exceptionType = name(letter.exceptionType);
        row.queue = name(letter.address.queue);
        row.sourceQueue = name(letter.sourceQueue);
        row.partitionId = name(letter.address.partitionId);
        row.group = name(letter.address.group);
        row.statedGroup = name(letter.statedGroup);
        row.producer = name(letter.producer);
        m_canSpill = m_canSpill && canSpill(letter);
        if (letter.handling != Handling())
            keepHandling(letter.handling);
        if (!fitsScheme(letter)) {
            row.flags |= IsWhole;
            row.texts = quint32(m_block.m_whole.size());
            m_block.m_whole.push_back(std::move(letter));
        } else {
            fill(row, letter);
        }
        m_block.m_rows.push_back(row);
    }

    //! What is left to do after the last letter.
    void finish(SpillFile *spill)
    {
        m_block.m_texts.squeeze();
        m_block.m_traits.resize(m_block.m_rows.size());
        m_block.m_memory = qsizetype(m_block.m_rows.size() * sizeof(Row)) + m_block.m_texts.size();
        for (const QString &text : m_block.m_names)
            m_block.m_memory += text.size() * qsizetype(sizeof(QChar)) + qsizetype(sizeof(QString));
        m_block.m_memory += qsizetype(m_block.m_handlings.capacity() * sizeof(Handling));
        for (const DeadLetter &letter : m_block.m_whole)
            m_block.m_memory += qsizetype(sizeof(DeadLetter)) + contentSize(letter);
        for (const auto &[name, type] : m_block.m_headerNames)
            m_block.m_memory += (name.size() + type.size()) * qsizetype(sizeof(QChar)) + 2 * qsizetype(sizeof(QString));
        if (spill && m_canSpill && !m_payloads.isEmpty())
            m_block.m_payloads = spill->add(m_payloads);
        if (m_block.m_payloads)
            return;
        if (m_payloads.capacity() > m_payloads.size() + m_payloads.size() / 8)
            m_payloads.squeeze();
        m_block.m_memory += m_payloads.size();
        m_block.m_payloads = std::make_shared<const QByteArray>(std::move(m_payloads));
    }

private:
    //! At most 10 for each of at most LetterBlock::most letters: always fits.
    quint16 name(const QString &text)
    {
        if (text.isEmpty())
            return 0;
        if (const auto known = m_places.constFind(text); known != m_places.cend())
            return *known;
        const auto place = quint16(m_block.m_names.size());
        m_places.insert(text, place);
        m_block.m_names.push_back(text);
        return place;
    }

    //! Of the row that is added next. The marks of a run share their name and reason.
    void keepHandling(Handling handling)
    {
        for (QString *text : {&handling.who, &handling.reason})
            *text = *m_handlingTexts.insert(*text);
        m_block.m_handlings.reserve(m_block.m_rows.capacity());
        m_block.m_handlings.resize(m_block.m_rows.size());
        m_block.m_handlings.push_back(std::move(handling));
    }

    void fill(Row &row, const DeadLetter &letter)
    {
        row.enqueuedAt = letter.enqueuedAt.value_or(notTold);
        row.expiresAt = letter.expiresAt.value_or(notTold);
        row.retries = letter.retries.value_or(noRetries);
        row.protection = letter.protection;
        row.keyName = name(letter.keyName);
        row.state = letter.state;
        if (auto &fields = m_block.m_unknownFields; !letter.unknownFields.isEmpty()) {
            const bool repeats = !fields.empty() && fields.back() == letter.unknownFields;
            const QStringList shared = repeats ? fields.back() : letter.unknownFields;
            fields.resize(m_block.m_rows.size());
            fields.push_back(shared);
        }
        if (letter.address.partition) {
            row.flags |= HasPartition;
            row.partition = name(*letter.address.partition);
        }
        row.texts = quint32(m_block.m_texts.size());
        for (const auto id : ids)
            packedtext::append(m_block.m_texts, letter.*id);
        if (letter.error.isEmpty() || m_errors[qHash(letter.error, QHashSeed::globalSeed())]++ > 0) {
            row.error = name(letter.error);
        } else {
            row.flags |= HasOwnError;
            packedtext::append(m_block.m_texts, letter.error);
        }
        if (hasCounts(letter)) {
            row.flags |= HasCounts;
            appendCounts(m_block.m_texts, letter);
        }
        row.flags |= (letter.bodyNotKept ? BodyNotKept : 0) | (letter.protectionAssumed ? ProtectionAssumed : 0);
        row.payload = quint32(m_payloads.size());
        if (letter.payload.isPresent()) {
            row.payloadSize = quint32(letter.payload.size());
            m_payloads.append(letter.payload.view());
        }
        if (!letter.headers.empty()) {
            row.flags |= HasHeaders;
            appendHeaders(letter.headers);
        }
    }

    //! In m_headerNames, from 1.
    size_t placeOf(const Header &header)
    {
        size_t &place = m_headerPlaces[{header.name, header.type}];
        if (place == 0) {
            m_block.m_headerNames.emplace_back(header.name, header.type);
            place = m_block.m_headerNames.size();
        }
        return place;
    }

    //! Their number; then for each the index of its name, its size plus one (0 for null) and its value.
    void appendHeaders(const std::vector<Header> &headers)
    {
        appendVarint(m_payloads, headers.size());
        const auto &names = m_block.m_headerNames;
        m_lastPlaces.resize(std::max(m_lastPlaces.size(), headers.size()));
        auto last = m_lastPlaces.begin();
        for (const Header &header : headers) {
            size_t &place = *last++; // neighbours mostly have the same headers, and comparing beats hashing
            if (place == 0 || names[place - 1].first != header.name || names[place - 1].second != header.type)
                place = placeOf(header);
            appendVarint(m_payloads, place - 1);
            appendVarint(m_payloads, header.value ? quint64(header.value->size()) + 1 : 0);
            if (header.value)
                m_payloads.append(*header.value);
        }
    }

    LetterBlock &m_block;
    QHash<QString, quint16> m_places; //!< of names
    QHash<std::pair<QString, QString>, size_t> m_headerPlaces;
    std::vector<size_t> m_lastPlaces; //!< by position among the headers of earlier letters
    QHash<size_t, int> m_errors; //!< how often each hash has occurred; Qt hashes much faster with a seed
    QSet<QString> m_handlingTexts;
    QByteArray m_payloads;
    bool m_canSpill = true;
};

qsizetype LetterBlock::contentSize(const DeadLetter &letter)
{
    constexpr qsizetype perHeader = 4; // for its index and size, almost always enough
    qsizetype size = letter.payload.size();
    for (const Header &header : letter.headers)
        size += perHeader + (header.value ? header.value->size() : 0);
    return size;
}

std::vector<std::shared_ptr<const LetterBlock>> LetterBlock::pack(std::vector<DeadLetter> letters, SpillFile *spill)
{
    std::vector<std::shared_ptr<const LetterBlock>> blocks;
    for (auto from = letters.begin(); from != letters.end();) {
        qsizetype payloads = 0;
        auto to = from;
        for (; to != letters.end() && size_t(to - from) < most && payloads <= largestPayloads; ++to)
            payloads += contentSize(*to) <= largestPayload ? contentSize(*to) : 0;
        blocks.push_back(build(
            size_t(to - from), payloads, [from](size_t at) { return std::move(from[std::ptrdiff_t(at)]); }, spill));
        from = to;
    }
    return blocks;
}

std::shared_ptr<const LetterBlock> LetterBlock::build(size_t count, qsizetype bytes,
                                                      const std::function<DeadLetter(size_t)> &letterAt,
                                                      SpillFile *spill)
{
    Q_ASSERT(count <= most);
    auto block = std::make_shared<LetterBlock>();
    Packer packer(*block);
    packer.reserve(count, bytes);
    for (size_t at = 0; at < count; ++at)
        packer.take(letterAt(at));
    packer.finish(spill);
    return block;
}

const DeadLetter *LetterBlock::whole(quint32 at) const
{
    const Row &row = m_rows[at];
    return (row.flags & IsWhole) != 0 ? &m_whole[row.texts] : nullptr;
}

DeadLetter LetterBlock::letter(quint32 at) const
{
    if (const DeadLetter *kept = whole(at))
        return *kept;
    const Row &row = m_rows[at];
    DeadLetter letter;
    qsizetype text = row.texts;
    for (const auto id : ids)
        letter.*id = packedtext::take(m_texts, text);
    letter.error = (row.flags & HasOwnError) != 0 ? packedtext::take(m_texts, text) : m_names[row.error];
    if ((row.flags & HasCounts) != 0)
        takeCounts(m_texts.constData() + text, letter);
    letter.address
        = {.queue = m_names[row.queue],
           .partition = (row.flags & HasPartition) != 0 ? std::optional(m_names[row.partition]) : std::nullopt,
           .partitionId = m_names[row.partitionId],
           .group = m_names[row.group]};
    letter.failedAt = failedAt(at);
    letter.statedFailedAt = (row.flags & TimeIsStated) == 0 ? std::nullopt : failureTime(at);
    letter.exceptionType = exceptionType(at);
    letter.statedGroup = m_names[row.statedGroup];
    letter.enqueuedAt = told(row.enqueuedAt);
    letter.retries = retries(at);
    letter.expiresAt = told(row.expiresAt);
    letter.producer = m_names[row.producer];
    letter.sourceQueue = m_names[row.sourceQueue];
    letter.state = row.state;
    if (at < m_unknownFields.size())
        letter.unknownFields = m_unknownFields[at];
    letter.protection = row.protection;
    letter.keyName = m_names[row.keyName];
    letter.bodyNotKept = (row.flags & BodyNotKept) != 0;
    letter.protectionAssumed = (row.flags & ProtectionAssumed) != 0;
    letter.handling = handling(at);
    letter.headers = headers(at);
    for (Header &header : letter.headers) {
        if (header.value)
            header.value->detach(); // the letter may outlive the block
    }
    if (row.payloadSize != none)
        letter.payload = Slice(m_payloads, row.payload, row.payloadSize);
    return letter;
}

LetterKey LetterBlock::key(quint32 at) const
{
    if (const DeadLetter *kept = whole(at))
        return kept->key();
    const Row &row = m_rows[at];
    LetterKey key{.queue = m_names[row.queue],
                  .partitionId = m_names[row.partitionId],
                  .group = m_names[row.group],
                  .failedAt = failedAt(at).value_or(0)};
    qsizetype text = row.texts;
    key.rowId = packedtext::take(m_texts, text);
    packedtext::skip(m_texts, text); // the message id
    key.transactionId = packedtext::take(m_texts, text);
    return key;
}

QString LetterBlock::id(quint32 at, size_t number) const
{
    if (const DeadLetter *kept = whole(at))
        return kept->*ids[number];
    qsizetype text = m_rows[at].texts;
    for (size_t i = 0; i < number; ++i)
        packedtext::skip(m_texts, text);
    return packedtext::take(m_texts, text);
}

std::optional<QString> LetterBlock::partition(quint32 at) const
{
    if (const DeadLetter *kept = whole(at))
        return kept->address.partition;
    const Row &row = m_rows[at];
    return (row.flags & HasPartition) != 0 ? std::optional(m_names[row.partition]) : std::nullopt;
}

std::optional<EpochMs> LetterBlock::failedAt(quint32 at) const
{
    if ((m_rows[at].flags & TimeIsCopied) != 0)
        return enqueuedAt(at);
    return (m_rows[at].flags & TimeIsStated) != 0 ? std::nullopt : failureTime(at);
}

std::optional<EpochMs> LetterBlock::enqueuedAt(quint32 at) const
{
    const DeadLetter *kept = whole(at);
    return kept ? kept->enqueuedAt : told(m_rows[at].enqueuedAt);
}

std::optional<EpochMs> LetterBlock::expiresAt(quint32 at) const
{
    const DeadLetter *kept = whole(at);
    return kept ? kept->expiresAt : told(m_rows[at].expiresAt);
}

std::optional<int> LetterBlock::retries(quint32 at) const
{
    if (const DeadLetter *kept = whole(at))
        return kept->retries;
    const auto count = m_rows[at].retries;
    return count == noRetries ? std::nullopt : std::optional<int>(count);
}

QString LetterBlock::error(quint32 at) const
{
    if (const DeadLetter *kept = whole(at))
        return kept->error;
    const Row &row = m_rows[at];
    if ((row.flags & HasOwnError) == 0)
        return m_names[row.error];
    qsizetype text = row.texts;
    for (size_t i = 0; i < ids.size(); ++i)
        packedtext::skip(m_texts, text);
    return packedtext::take(m_texts, text);
}

bool LetterBlock::hasSequence(quint32 at) const
{
    return (m_rows[at].flags & HasSequence) != 0;
}

bool LetterBlock::isLogRecord(quint32 at) const
{
    return (m_rows[at].flags & IsLogRecord) != 0;
}

Protection LetterBlock::protection(quint32 at) const
{
    const DeadLetter *kept = whole(at);
    return kept ? kept->protection : m_rows[at].protection;
}

const Handling &LetterBlock::handling(quint32 at) const
{
    static const Handling open;
    return at < m_handlings.size() ? m_handlings[at] : open;
}

std::vector<Header> LetterBlock::headers(quint32 at) const
{
    if (const DeadLetter *kept = whole(at))
        return kept->headers;
    const Row &row = m_rows[at];
    if ((row.flags & HasHeaders) == 0)
        return {};
    const char *next = m_payloads->constData() + row.payload + (row.payloadSize == none ? 0 : row.payloadSize);
    std::vector<Header> headers(takeVarint(next));
    for (Header &header : headers) {
        std::tie(header.name, header.type) = m_headerNames[takeVarint(next)];
        if (const auto size = qsizetype(takeVarint(next)) - 1; size >= 0) {
            header.value = QByteArray::fromRawData(next, size);
            next += size;
        }
    }
    return headers;
}

std::optional<QByteArrayView> LetterBlock::payload(quint32 at) const
{
    if (const DeadLetter *kept = whole(at))
        return kept->payload.isPresent() ? std::optional(kept->payload.view()) : std::nullopt;
    const Row &row = m_rows[at];
    if (row.payloadSize == none)
        return std::nullopt;
    return QByteArrayView(*m_payloads).sliced(row.payload, row.payloadSize);
}

quint32 LetterBlock::hashOf(const LetterKey &key)
{
    return folded(qHash(key, 0));
}

quint32 LetterBlock::messageHashOf(const LetterKey &key)
{
    // Without a transaction ID there are no siblings, and one hash for a whole queue would make indexing quadratic.
    return folded(key.transactionId.isEmpty() ? qHash(key)
                                              : qHashMulti(0, key.queue, key.partitionId, key.transactionId));
}

} // namespace dlo
