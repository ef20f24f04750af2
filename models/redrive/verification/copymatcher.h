// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/capabilities.h"
#include "base/core/observation.h"
#include "base/core/secret.h"
#include "redrive/verification/copyindex.h"
#include "brokers/failures/failurerules.h"

#include <limits>

namespace dlo {

class Broker;

/*! Recognises redriven messages among dead letters: by their IDs, by their position in a log, or, if the consumer
 * dropped the headers, by their task ID, event ID or payload. The canary, the window and the commands share it. It
 * parses payloads; one thread at a time. */
class CopyMatcher
{
public:
    struct Rules
    {
        Capabilities can = {};
        FailureRules failures = {};
        Secret key = {}; //!< Journal::idKey()
        bool isWhileSending = false; //!< so an equal message is hardly a new one

        [[nodiscard]] static Rules of(const Broker *broker, const Secret &key);
    };

    static constexpr int mostCompared = 100; //!< among more equal messages, one more proves nothing

    enum class Arrival : std::uint8_t
    {
        ByItsTime,
        AfterSending, //!< it was not in the DLQ before
    };

    struct Match
    {
        //! Unknown: it lacks an origin or a payload, may be an earlier, equal message, or has a writer that wraps or
        //! changes payloads.
        Observed isCopy = Observed::No;
        CopyIndex::Found of = {}; //!< with Observed::Yes
    };

    //! What the producer set, and consumers keep. Empty members are unknown.
    struct ProducerIds
    {
        QByteArray key = {};
        QString task = {};
        QByteArray event = {};

        //! The task or else the event, as a hash; 0 without either.
        [[nodiscard]] size_t id() const;
        [[nodiscard]] bool differsFrom(const ProducerIds &other) const;
    };

    [[nodiscard]] static ProducerIds identityOf(const DeadLetter &letter, const Failure &failure);
    //! If \a letter were a copy, it would still have the IDs and headers that it was sent with.
    [[nodiscard]] static bool wouldKeepMarks(const DeadLetter &letter, const Capabilities &can);

    void setRules(Rules rules) { m_rules = std::move(rules); }
    void add(const CopyIndex::Copy &sent);
    //! Those of the dead letter that copy \a id was made from. Does nothing for an unknown copy.
    void setProducerIds(qint64 id, const ProducerIds &ids);
    [[nodiscard]] bool hasTasks() const { return m_tasks > 0; }
    void remove(qint64 id);
    [[nodiscard]] const CopyIndex &sent() const { return m_sent; }

    [[nodiscard]] Match match(const DeadLetter &letter, Arrival arrival = Arrival::ByItsTime);
    //! The latest time at which \a letter can have been sent. Nothing: any.
    [[nodiscard]] std::optional<EpochMs> latestSendTime(const DeadLetter &letter) const;

private:
    [[nodiscard]] std::optional<EpochMs> statedTime(const DeadLetter &letter) const;
    [[nodiscard]] bool mayBeAnother(const DeadLetter &letter, const CopyIndex::Copy &copy) const;
    [[nodiscard]] Match matchInPlace(const DeadLetter &letter);
    [[nodiscard]] std::optional<CopyIndex::Found> findByProducerId(const DeadLetter &letter, const ProducerIds &ids,
                                                                   Arrival arrival) const;
    [[nodiscard]] Match matchContent(const DeadLetter &letter, Arrival arrival) const;

    Rules m_rules;
    CopyIndex m_sent;
    QHash<QByteArray, QSet<qint64>> m_byContent;
    QHash<qint64, ProducerIds> m_identities;
    QMultiHash<size_t, qint64> m_byProducerId;
    qsizetype m_tasks = 0; //!< among m_identities
    QSet<LetterKey> m_originals;
    QSet<EpochMs> m_originalTimes;
    QSet<QString> m_origins;
    EpochMs m_firstSentAt = std::numeric_limits<EpochMs>::max();
    bool m_hasPositions = true;
};

} // namespace dlo
