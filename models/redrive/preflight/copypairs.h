// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/capabilities.h"
#include "brokers/values.h"

#include <QSet>
#include <unordered_map>

namespace dlo {

//! Finds dead letters that are sent together with a duplicate or a failed copy of the same message.
class CopyPairs
{
public:
    //! True for the second of a pair. \a newId: the redrive ID that \a letter is sent with.
    [[nodiscard]] bool add(const DeadLetter &letter, const QString &destination, QStringView newId,
                           const Capabilities &can)
    {
        const QStringView carriedId = letter.transactionId;
        std::optional<size_t> message;
        if (can.hasExchanges && !letter.messageId.isEmpty()) { // there, the producer sets the ID
            const QByteArrayView payload = letter.payload.view();
            message = qHashMulti(0, destination, letter.messageId, payload.size(), payload.left(quickToHash));
        } else if (letter.isLogRecord() && !letter.sequence.isEmpty()) { // a consumer may have rewritten the payload
            const MessageOrigin from = letter.origin();
            message = qHashMulti(0, destination, from.queue, from.partition, from.position);
        }
        const bool isDuplicate = message && repeats(*message, can.hasExchanges ? 0 : letter.enqueuedAt.value_or(0));
        // Up to its last hyphen, an ID names the dead letter that was sent: see transactionIdPrefix().
        const auto sourceOf
            = [&destination](QStringView id) { return qHashMulti(0, destination, id.left(id.lastIndexOf(u'-'))); };
        const bool isCopy = carriedId.startsWith(u"fix-");
        const bool isSecondCopy = isCopy && !can.lettersHaveGroups() && m_copied.contains(sourceOf(carriedId))
            && !m_sent.contains(sourceOf(newId));
        const bool isSecond = isDuplicate || isSecondCopy || m_copied.contains(sourceOf(newId))
            || (isCopy && m_sent.contains(sourceOf(carriedId)));
        m_sent.insert(sourceOf(newId));
        if (isCopy)
            m_copied.insert(sourceOf(carriedId));
        return isSecond;
    }
    //! For an encrypted message, which a plan file cannot tell from another with its ID. A replay has no \a payload.
    [[nodiscard]] bool addDecrypted(const DeadLetter &letter, QByteArrayView payload)
    {
        return repeats(
            qHashMulti(0, letter.address.partitionId, letter.transactionId, payload.size(), payload.left(quickToHash)),
            0);
    }

private:
    static constexpr qsizetype quickToHash = 65'536;

    //! Only two known timestamps tell records apart. After that, any further one counts as a repeat.
    bool repeats(size_t message, EpochMs time)
    {
        const auto [known, isNew] = m_timestamps.try_emplace(message, time);
        if (isNew)
            return false;
        const EpochMs earlier = std::exchange(known->second, 0);
        return earlier <= 0 || time <= 0 || earlier == time;
    }

    std::unordered_map<size_t, EpochMs> m_timestamps;
    QSet<size_t> m_sent;
    QSet<size_t> m_copied;
};

} // namespace dlo
