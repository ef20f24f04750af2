// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/verification/copymatcher.h"

namespace dlo {

/*! The keys and payloads of a redrive's copies. It decides about a dead letter that has no IDs to compare: with
 * another key and another payload, it is another message. Pure; one thread at a time. */
class CopyContents
{
public:
    //! More payloads than this are compared by their hashes alone.
    static constexpr qsizetype mostPayloads = 2000;

    //! \a hash: journalrow::hashOf() of the copy's payload. \a payload is null if the journal does not have it.
    void add(const CopyMatcher::ProducerIds &ids, const QByteArray &hash, const QByteArray &payload);

    //! \a payload is that of a copy, or wraps one: as text, as JSON in any layout, or in base64.
    [[nodiscard]] bool isIn(QByteArrayView payload, const QByteArray &hash) const;
    [[nodiscard]] bool isOtherMessage(const CopyMatcher::ProducerIds &ids, QByteArrayView payload,
                                      const QByteArray &hash) const;

private:
    struct Payload
    {
        qsizetype size = 0;
        std::vector<size_t> words = {};
    };
    [[nodiscard]] bool hasWordsIn(const QSet<size_t> &words, qsizetype largestSize) const;

    QSet<QByteArray> m_hashes;
    QSet<size_t> m_keys;
    QSet<size_t> m_tasks;
    bool m_haveKeys = true;
    bool m_haveTasks = true;
    std::vector<Payload> m_payloads;
    QSet<QByteArray> m_memberNames;
};

} // namespace dlo
