// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "diagnosis/cause.h"
#include "diagnosis/signature/signatures.h"
#include "session/failures/failurerecords.h"

#include <algorithm>

namespace dlo {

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

FailureRecord &FailureRecords::add(const LetterEntry &letter, const MessageDecoder &decoder)
{
    using enum FailureRecord::Time;
    constexpr qint64 namedFirst = 32;
    constexpr qint64 namedStride = 61;
    const FailureCause &cause = failureCauseOf(letter, decoder);
    const quint32 index = indexOfCause({.key = cause.key, .dependsOnSamples = dependsOnSamples(cause)});
    if (const qint64 number = m_causes[index].added++; number < namedFirst || number % namedStride == 0)
        std::ignore = indexOfCause({.key = cause.key,
                                    .otherNames = otherNamesOf(letter, decoder),
                                    .signatures = signaturesOf(letter, decoder).first(1)});
    FailureRecord record{.id = FailureRecord::idOf(letter),
                         .expiresAt = letter.expiresAt().value_or(0),
                         .cause = index,
                         .group = indexOfGroup(letter.failedGroup())};
    if (const auto failed = letter.failureTime()) {
        record.time = *failed;
        record.timeKind = failed == letter.failedAt() ? Broker : Stated;
    } else if (const auto sent = letter.enqueuedAt()) {
        record.time = *sent;
        record.timeKind = Sent;
    }
    if (const Handling &handling = letter.handling(); !handling.isOpen())
        record.leftAt = std::max<EpochMs>(handling.at, 1);
    return rows.emplace_back(record);
}

void FailureRecords::append(const FailureRecords &other)
{
    std::vector<std::optional<quint32>> causes(other.m_causes.size()); // unused ones are not copied
    for (FailureRecord record : other.rows) {
        auto &cause = causes[record.cause];
        if (!cause)
            cause = indexOfCause(other.m_causes[record.cause]);
        record.cause = *cause;
        record.group = indexOfGroup(other.m_groups[record.group]);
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
    for (const auto member : {&RecordedCause::otherNames, &RecordedCause::signatures}) {
        QStringList &names = m_causes[index].*member;
        for (const QString &name : cause.*member) {
            if (names.size() < maxNames && !names.contains(name))
                names += name;
        }
    }
    return index;
}

quint16 FailureRecords::indexOfGroup(const QString &group)
{
    constexpr qsizetype maxGroups = 1000; // the messages of further groups count only for their queue
    if (const qsizetype index = m_groups.indexOf(group); index >= 0)
        return quint16(index);
    if (m_groups.size() > maxGroups)
        return 0;
    m_groups += group;
    return quint16(m_groups.size() - 1);
}

} // namespace dlo
