// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/diagnosis/validation/errorreader.h"
#include "messages/diagnosis/cause.h"
#include "messages/diagnosis/migration/signatures.h"
#include "monitoring/dlq/failurerecords.h"
#include "messages/groups/maskedgroups.h"

#include <algorithm>
#include <span>

namespace dlo {

namespace {

//! 0, which stands for no name, once there are too many.
quint16 indexOfName(QStringList &names, const QString &name)
{
    constexpr qsizetype maxNames = 1000;
    if (const qsizetype index = names.indexOf(name); index >= 0)
        return quint16(index);
    if (names.size() > maxNames)
        return 0;
    names += name;
    return quint16(names.size() - 1);
}

void setAddress(FailureRecord &record, const LetterEntry &letter)
{
    if (!letter.group().isEmpty()) {
        record.address = FailureRecord::addressOf(letter.partitionId(), letter.transactionId());
        return;
    }
    const QString id = letter.messageId();
    const qsizetype colon = id.indexOf(u':');
    if (colon <= 0)
        return;
    record.partition = QStringView(id).first(colon).toInt();
    record.address = QStringView(id).sliced(colon + 1).toULongLong();
}

} // namespace

quint64 FailureRecord::addressOf(const QString &partitionId, const QString &transactionId)
{
    return transactionId.isEmpty() ? 0 : qHashMulti(0, partitionId, transactionId);
}

//! The hash of the key has only 32 bits, which collide in a long list.
quint64 FailureRecord::idOf(const LetterEntry &letter)
{
    const auto failedAt = letter.failedAt();
    return quint64(letter.keyHash()) << 32 | quint32(failedAt ? *failedAt : letter.failureTime().value_or(0));
}

bool dependsOnSamples(const FailureCause &cause)
{
    return cause.kind == ErrorReading::Kind::Silent || (cause.kind == ErrorReading::Kind::Validation && !cause.isRule);
}

bool mayQuotePayload(const LetterEntry &letter, const QString &cause, const MessageDecoder &decoder)
{
    return hasWordsBeyondError(letter, cause)
        || (letter.protection() != Protection::Plain
            && decoder.settings().failures.value_or(FailureRules()).mayAnnotate(letter.letter()));
}

MessageKind kindOf(const LetterEntry &letter, const MessageDecoder &decoder, const KindTests &tests)
{
    MessageKind kind = MessageKind::ofType(eventTypeOf(letter, decoder));
    const FailureCause &failure = failureCauseOf(letter, decoder);
    const QString cause = tests.empty() ? QString() : CauseKey::untyped(failure.key);
    const bool isDiagnosed = failure.kind == ErrorReading::Kind::Silent && !failure.aliases.isEmpty();
    const QString undiagnosed = isDiagnosed ? CauseKey::untyped(failure.aliases.front()) : cause;
    if (isDiagnosed)
        kind.setUndiagnosedCause(undiagnosed);
    for (const KindTest &test : tests) {
        if ((test.cause == cause || test.cause == undiagnosed) && test.queue == letter.queue())
            kind.addResult(test.id, test.passes(letter));
    }
    return kind;
}

void FailureRecords::addWithKind(const LetterEntry &letter, const MessageDecoder &decoder, const KindTests &tests)
{
    if (FailureRecord &record = add(letter, decoder); record.isPresent())
        record.kind = indexOfName(m_kinds, kindOf(letter, decoder, tests).text());
}

FailureRecord &FailureRecords::add(const LetterEntry &letter, const MessageDecoder &decoder)
{
    constexpr qint64 namedFirst = 32;
    constexpr qint64 namedStride = 61;
    const FailureCause &cause = failureCauseOf(letter, decoder);
    const quint32 index = indexOfCause(
        {.key = cause.key, .dependsOnSamples = dependsOnSamples(cause), .failureClass = cause.failureClass});
    if (const qint64 number = m_causes[index].added++; number < namedFirst || number % namedStride == 0) {
        RecordedCause named{.key = cause.key, .otherNames = otherNamesOf(letter, decoder)};
        if (areSignaturesNeeded())
            named.signatures = signaturesOf(letter, decoder).first(1);
        named.isOfDecrypted = letter.protection() != Protection::Plain || decoder.hasDecrypted();
        named.hasDecryptedValues = number == 0 && named.isOfDecrypted && mayQuotePayload(letter, cause.key, decoder);
        std::ignore = indexOfCause(named);
    }
    return addRow(letter, index);
}

FailureRecord &FailureRecords::addWithoutCause(const LetterEntry &letter)
{
    return addRow(letter, indexOfCause({}));
}

FailureRecord &FailureRecords::addRow(const LetterEntry &letter, quint32 cause)
{
    using enum FailureRecord::Time;
    FailureRecord record{.id = FailureRecord::idOf(letter),
                         .expiresAt = letter.expiresAt().value_or(0),
                         .cause = cause,
                         .group = indexOfName(m_groups, letter.failedGroup()),
                         .source = indexOfName(m_sources, letter.sourceQueue())};
    setAddress(record, letter);

    if (const auto failed = letter.failureTime()) {
        record.time = *failed;
        record.timeKind = failed == letter.failedAt() ? Broker : Stated;
    } else if (const auto sent = letter.enqueuedAt()) {
        record.time = *sent;
        record.timeKind = letter.failedAt() ? Copied : Sent;
    }
    if (const Handling &handling = letter.handling(); !handling.isOpen())
        record.leftAt = std::max<EpochMs>(handling.at, 1);
    return rows.emplace_back(record);
}

void FailureRecords::setMaskedTexts(const QHash<QString, QString> &texts)
{
    for (RecordedCause &cause : m_causes) {
        if (cause.maskedText.isEmpty() || cause.maskedText == cause.key)
            cause.maskedText = texts.value(cause.key, cause.maskedText);
    }
}

void FailureRecords::forgetMaskedTexts()
{
    for (RecordedCause &cause : m_causes)
        cause.maskedText.clear();
}

void FailureRecords::append(const FailureRecords &other)
{
    std::vector<std::optional<quint32>> causes(other.m_causes.size()); // unused ones are not copied
    std::vector<std::optional<quint16>> kinds(size_t(other.m_kinds.size()));
    for (FailureRecord record : other.rows) {
        auto &kind = kinds[record.kind];
        if (!kind)
            kind = indexOfName(m_kinds, other.m_kinds[record.kind]);
        record.kind = *kind;
        auto &cause = causes[record.cause];
        if (!cause)
            cause = indexOfCause(other.m_causes[record.cause]);
        record.cause = *cause;
        record.group = indexOfName(m_groups, other.m_groups[record.group]);
        record.source = indexOfName(m_sources, other.m_sources[record.source]);
        rows.push_back(record);
    }
}

void FailureRecords::sort()
{
    const auto unsorted = std::ranges::is_sorted_until(rows, {}, &FailureRecord::id);
    std::ranges::sort(unsorted, rows.end(), {}, &FailureRecord::id);
    std::ranges::inplace_merge(rows, unsorted, {}, &FailureRecord::id);
}

const FailureRecord *FailureRecords::find(quint64 id) const
{
    const auto found = std::ranges::lower_bound(rows, id, {}, &FailureRecord::id);
    return found != rows.end() && found->id == id ? &*found : nullptr;
}

bool FailureRecords::needsSamples() const
{
    return std::ranges::any_of(m_causes, &RecordedCause::dependsOnSamples);
}

quint32 FailureRecords::indexOfCause(const RecordedCause &cause)
{
    constexpr qsizetype maxNames = 64; // a signature may differ for every message
    const auto index = m_causeIndexes.value(cause.key, quint32(m_causes.size()));
    if (index == m_causes.size()) {
        m_causeIndexes.insert(cause.key, index);
        m_causes.push_back(cause);
    }
    RecordedCause &known = m_causes[index];
    if (!cause.maskedText.isEmpty() && (known.maskedText.isEmpty() || known.maskedText == known.key))
        known.maskedText = cause.maskedText; // a value stays masked after its message has gone
    known.isOfDecrypted |= cause.isOfDecrypted;
    known.hasDecryptedValues |= cause.hasDecryptedValues;
    for (const auto member : {&RecordedCause::otherNames, &RecordedCause::signatures}) {
        QStringList &names = known.*member;
        for (const QString &name : cause.*member) {
            if (names.size() < maxNames && !names.contains(name))
                names += name;
        }
    }
    return index;
}

bool FailureRecords::maySave() const
{
    return std::ranges::none_of(m_causes, &RecordedCause::hasDecryptedValues);
}

void FailureRecords::save(QDataStream &stream) const
{
    stream << m_groups << m_sources << m_kinds << qint64(m_causes.size());
    for (const RecordedCause &cause : m_causes) {
        stream << cause.key << cause.dependsOnSamples << cause.failureClass << cause.maskedText;
        for (const QStringList &names : {cause.otherNames, cause.signatures})
            stream << (cause.isOfDecrypted ? QStringList() : names);
    }
    // The file is a cache of this computer, and reading each field would delay the start.
    static_assert(std::has_unique_object_representations_v<FailureRecord>);
    stream << QByteArrayView(std::as_bytes(std::span(rows))).toByteArray();
}

std::optional<FailureRecords> FailureRecords::load(QDataStream &stream)
{
    const auto isValid = [&stream] { return stream.status() == QDataStream::Ok; };
    FailureRecords records;
    qint64 count = 0;
    for (stream >> records.m_groups >> records.m_sources >> records.m_kinds >> count; count > 0 && isValid(); --count) {
        RecordedCause cause;
        stream >> cause.key >> cause.dependsOnSamples >> cause.failureClass >> cause.maskedText >> cause.otherNames
            >> cause.signatures;
        std::ignore = records.indexOfCause(cause);
    }
    QByteArray bytes;
    stream >> bytes;
    if (!isValid() || size_t(bytes.size()) % sizeof(FailureRecord) != 0 || records.m_groups.isEmpty()
        || records.m_kinds.isEmpty())
        return std::nullopt;
    records.rows.resize(size_t(bytes.size()) / sizeof(FailureRecord));
    std::ranges::copy(std::as_bytes(std::span(std::as_const(bytes))),
                      std::as_writable_bytes(std::span(records.rows)).begin());
    const auto isInRange = [&records](const FailureRecord &row) {
        return row.cause < records.m_causes.size() && row.group < records.m_groups.size()
            && row.source < records.m_sources.size() && row.kind < records.m_kinds.size();
    };
    return std::ranges::all_of(records.rows, isInRange) ? std::optional(std::move(records)) : std::nullopt;
}

} // namespace dlo
