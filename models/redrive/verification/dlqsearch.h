// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/progress/failurefinder.h"
#include "redrive/verification/copycontents.h"
#include "redrive/verification/verification.h"
#include "redrive/verification/originalsightings.h"

#include <map>
#include <set>

namespace dlo {

//! Looks for the copies of some redrives among dead letters. It parses payloads; one thread at a time.
class DlqSearch
{
public:
    using Place = FailureFinder::Place;
    struct Failure
    {
        RedriveId redrive = {};
        qint64 entry = 0;
        LetterKey letter = {};
        MatchedBy by = MatchedBy::TransactionId;
        QString error = {};
        QString destination = {}; //!< of the copy
    };

    void setRules(const CopyMatcher::Rules &rules);

    //! A message that was in its DLQ before anything was sent. What is not among them has arrived since.
    void addToBaseline(const DeadLetter &letter);
    void completeBaseline(const QString &dlq) { m_completeBaselines.insert(dlq); }
    void removeFromBaseline(const DeadLetter &letter);

    //! \a isAfterBaseline: it was sent after the baseline was taken.
    void addCopy(RedriveId redrive, CopyIndex::Copy copy, bool isAfterBaseline);
    [[nodiscard]] CopyIndex::Copy copyOf(qint64 entry) const;
    [[nodiscard]] RedriveId redriveOf(qint64 entry) const { return m_redriveOf.value(entry); }
    [[nodiscard]] const FailureRules &failureRules() const { return m_rules.failures; }
    //! Only redrives with their originals get doubts. \a payload: of the copy; null if it is not known.
    void addOriginal(const CopyIndex::Copy &copy, const DeadLetter &original, const dlo::Failure &failure,
                     const QByteArray &payload);

    //! Enough to recognise the copy of a redrive that needs no doubts.
    CopyMatcher::ProducerIds addProducerIds(qint64 entry, const DeadLetter &original, const dlo::Failure &failure);
    [[nodiscard]] bool hasTasks() const { return m_matcher.hasTasks() || m_beforeBaseline.hasTasks(); }

    void visit(const DeadLetter &letter, Place place);
    [[nodiscard]] std::vector<Failure> takeFailures() { return std::exchange(m_failures, {}); }
    //! \a queue has a message that may be a copy of \a redrive.
    [[nodiscard]] bool hasDoubt(const QString &queue, RedriveId redrive) const
    {
        return m_doubts.contains({queue, redrive});
    }
    [[nodiscard]] OriginalSightings &originals() { return m_originals; }
    //! Forgets the visits, so that the queues can be read again.
    void restart();

private:
    struct Redrive
    {
        EpochMs firstSentAt = std::numeric_limits<EpochMs>::max();
        CopyContents contents = {};
    };
    using Counts = QHash<std::pair<QString, size_t>, qsizetype>; //!< by queue and a hash of the message

    bool takeMatch(CopyMatcher &matcher, const CopyMatcher::Match &match, const DeadLetter &letter);
    void noteDoubts(const DeadLetter &letter, CopyMatcher::Arrival arrival);
    void noteEmbeddedCopies(const DeadLetter &letter);

    CopyMatcher::Rules m_rules;
    CopyMatcher m_matcher;
    CopyMatcher m_beforeBaseline;
    QHash<qint64, RedriveId> m_redriveOf; //!< by entry
    std::map<RedriveId, Redrive> m_redrives;
    OriginalSightings m_originals;
    Counts m_baseline;
    Counts m_visited; //!< of those in the baseline
    QSet<QString> m_completeBaselines;
    bool m_hasNewCopies = false; //!< some were sent after the baseline
    QSet<QString> m_seenInDestination; //!< redrive IDs
    std::vector<Failure> m_failures;
    std::set<std::pair<QString, RedriveId>> m_doubts;
};

} // namespace dlo
