// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/send/idempotencykeys.h"

#include "brokers/messageidentity.h"

#include <QDateTime>
#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

//! Laravel's driver uses the UUID of the job, which stays in the payload, and its workers never see the transaction ID.
bool isLaravelJobId(const DeadLetter &letter)
{
    const QByteArrayView payload = letter.payload.view();
    const QByteArray id = isCopyId(letter.transactionId) ? QByteArray() : letter.transactionId.toUtf8() + '"';
    return payload.contains("\"displayName\"") && payload.contains("\"uuid\":\"" + id);
}

//! Without the partition, which is another one for a filtered group or a reading queue.
size_t transactionOf(const DeadLetter &letter)
{
    return qHashMulti(0, letter.address.queue, letter.transactionId);
}

} // namespace

bool isCopyId(const QString &transactionId)
{
    return transactionId.startsWith("fix-"_L1) || transactionId.startsWith("dlq:"_L1);
}

bool leavesOutcomeOpen(const QString &error)
{
    constexpr qsizetype longestSearched = 2000; // the rest is a stack trace
    // Nothing was sent before the connection was made. A bare "Connection timed out" can also come from a read.
    static const QRegularExpression beforeTheCall(
        uR"((?:connect[ _]?time[d_ ]*out|ConnectionTimeout|ConnectException|(?:failed|unable) to connect|dial tcp)[^\n]*)"
        uR"(|connect ETIMEDOUT|connection timed out(?:: connect| after \d)|tls handshake timeout)"_s,
        QRegularExpression::CaseInsensitiveOption);
    static const QRegularExpression duringTheCall(
        uR"(timed[ _-]?out|time-?out(?! must| is | should|["'`]|[ _]?(?:ms|sec))|deadline|no (?:response|answer|reply))"
        uR"(|ECONNRESET|ECONNABORTED|EPIPE|broken pipe|socket hang ?up|\bEOF\b|unexpected end of (?:stream|file))"
        uR"(|connection (?:\w+ ){0,3}(?:reset|closed|lost|aborted|terminated|dropped)|connection(?:reset|aborted))"
        uR"(|(?:reset|closed|lost|dropped) (?:the )?connection|other side closed|disconnect)"
        uR"(|(?:operation|request|task|context) (?:was )?(?:aborted|cancell?ed)|abort(?:error)|empty reply)"
        uR"(|NoHttpResponse|failed to respond|gone away|premature|IncompleteRead|RST_STREAM|stream (?:was )?reset)"
        uR"(|^(?:\w+: )?(?:terminated|aborted)$|\b(?:read|write) ?error|recv failure|received no bytes|transport is closing)"
        uR"(|stream error|(?:invalid|bad) connection)"
        uR"(|bad gateway|(?:http|status|code|returned|responded with)\W{0,3}5(?:02|04|20|24)\b|outcome.unknown)"_s,
        QRegularExpression::CaseInsensitiveOption);
    // Many clients have one text for every failure of the network, and only some add the cause.
    static const QRegularExpression anyStage(
        uR"(fetch failed|failed to fetch|network.?error|I/O error|protocol.?error|communications? (?:link )?(?:failure|error))"
        uR"(|connection.?(?:error|exception|failure)|error[^\n]{0,30}connection to|error communicating)"
        uR"(|error (?:occurred while )?sending (?:the )?request|cURL error (?:18|28|52|55|56|92)\b)"_s,
        QRegularExpression::CaseInsensitiveOption);
    static const QRegularExpression unreached(
        uR"(refused|ENOTFOUND|EAI_AGAIN|unreachable|resolve|UnknownHost|no such host|establish|certificate)"_s,
        QRegularExpression::CaseInsensitiveOption);
    // Queen's own text where a client has lost the error, which may have been any.
    if (error.isEmpty() || error == "Retries exhausted"_L1)
        return true;
    const QString text = error.left(longestSearched);
    return QString(text).remove(beforeTheCall).contains(duringTheCall)
        || (text.contains(anyStage) && !text.contains(unreached) && !text.contains(beforeTheCall));
}

IdempotencyKeys IdempotencyKeys::of(const Broker *broker)
{
    IdempotencyKeys keys;
    // The other brokers' IDs are in headers or properties, which a copy keeps anyway.
    if (!broker || !broker->info().capabilities.lettersHaveGroups() || !broker->info().capabilities.tellsDuplicates)
        return keys;
    keys.m_deduplication = broker->info().capabilities.deduplication;
    keys.m_tellsWindows = broker->info().capabilities.replay == ReplayKind::AtomicMove;
    keys.m_clock = broker->clock();
    return keys;
}

void IdempotencyKeys::addCopies(const QMultiHash<QString, QString> &originals)
{
    for (qsizetype known = -1; known < m_inherited.size();) { // a generation of copies at a time
        known = m_inherited.size();
        for (const auto &[copy, original] : originals.asKeyValueRange()) {
            if (copy == original)
                m_kept.insert(copy);
            else if (isCopyId(copy) && hasChosenId(original))
                m_inherited.insert(copy);
        }
    }
}

void IdempotencyKeys::addFailures(const std::vector<DeadLetter> &letters)
{
    for (const DeadLetter &letter : letters) {
        if (isInDoubt(letter) && !m_groupsInDoubt.value(transactionOf(letter)).contains(letter.address.group))
            m_groupsInDoubt[transactionOf(letter)] += letter.address.group;
    }
}

bool IdempotencyKeys::hasChosenId(const QString &transactionId) const
{
    if (!applies() || transactionId.isEmpty())
        return false;
    return isCopyId(transactionId) ? m_inherited.contains(transactionId) : !timeInId(transactionId);
}

bool IdempotencyKeys::isInDoubt(const DeadLetter &letter) const
{
    // A failed timer has no consumer. Another error of a copy says nothing about the call for its original.
    return hasChosenId(letter.transactionId) && letter.transactionId != letter.messageId
        && !letter.address.group.isEmpty() && letter.address.group != "__timer__"_L1
        && (m_kept.contains(letter.transactionId) || leavesOutcomeOpen(letter.error));
}

QStringList IdempotencyKeys::groupsInDoubt(const DeadLetter &letter) const
{
    QStringList groups = m_groupsInDoubt.value(transactionOf(letter));
    if (!groups.contains(letter.address.group) && isInDoubt(letter))
        groups += letter.address.group;
    return groups.isEmpty() || isLaravelJobId(letter) ? QStringList() : groups;
}

std::optional<EpochMs> IdempotencyKeys::droppedUntil(const DeadLetter &letter, const Destination &to) const
{
    constexpr std::chrono::hours defaultWindow{1};
    constexpr EpochMs margin = 2000;
    if (to != letter.home()) // each partition remembers its own
        return std::nullopt;
    if (m_deduplication == Deduplication::Forever)
        return forever;
    const std::chrono::milliseconds window = m_windows.value(to.queue, defaultWindow);
    const EpochMs failedAt = letter.failedAt.value_or(0);
    const EpochMs pushedBy
        = letter.enqueuedAt.value_or(std::min(timeInId(letter.messageId).value_or(failedAt), failedAt));
    const EpochMs end = m_clock.toLocal(pushedBy) + window.count() + margin;
    return window.count() > 0 && end > QDateTime::currentMSecsSinceEpoch() ? std::optional(end) : std::nullopt;
}

bool IdempotencyKeys::keepsId(const DeadLetter &letter, const Destination &to) const
{
    // After a failed lookup of the window, the broker decides: it refuses the ID or takes it.
    const bool lacksWindow = m_tellsWindows && !m_windows.contains(to.queue);
    return isKey(letter) && (lacksWindow || !droppedUntil(letter, to));
}

} // namespace dlo
