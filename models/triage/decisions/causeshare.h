// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "monitoring/dlq/failurerecords.h"
#include "redrive/republishrules.h"
#include "redrive/verification/verification.h"
#include "triage/notes/decision.h"

#include <map>

// Which messages a remembered decision covers, and whether it still stands.
namespace dlo {

//! The messages of one cause in one DLQ that are to be treated alike.
struct CauseShare
{
    enum class State : std::uint8_t
    {
        Undecided,
        Decided,
        Waiting,
    };
    //! Why they are undecided, although their cause has a decision.
    enum class Reason : std::uint8_t
    {
        None,
        OtherType,
        OutsideFilter,
        NotReviewed, //!< another consumer group, or outside Decision::conditions()
        NotChecked, //!< the index has not tested them yet
        FixDoesNotFit,
        // With these, \c decision covers the messages, and has returned to the user.
        Unreadable,
        FailedAgain,
        LeftBehind, //!< the last run of the decisions could not handle them
        Surge,
        Expiring,
        WaitIsOver,
        Recovered,
    };
    static constexpr qint64 surgeFactor = 10; //!< "Unusually many" is so many times the usual daily failures

    State state = State::Undecided;
    Reason reason = Reason::None;
    std::optional<Decision> decision = std::nullopt; //!< that covers them
    QStringList eventTypes = {}; //!< none if any is unknown
    qint64 count = 0;
    qint64 perDay = 0;
    std::optional<EpochMs> last = std::nullopt;
    std::optional<EpochMs> firstExpiry = std::nullopt;
    int heldRuns = 0;
    int judgedRuns = 0; //!< the decision's runs that have held or failed

    //! \c decision says that the messages are not to be handled yet, whatever \c state is.
    [[nodiscard]] bool waitsAt(EpochMs now) const;
    //! Tells the shares of a cause apart, and is the same in other queues and after the next read.
    [[nodiscard]] QString id() const;
    bool operator==(const CauseShare &) const = default;
};

using RunVerdicts = std::map<qint64, Verification>; //!< by RunRecord::id

//! The messages of one DLQ that its decisions cover but cannot handle.
struct UnhandledMessages
{
    QSet<quint64> leftBehind = {}; //!< FailureRecord::id
    QSet<quint32> failedCopies = {}; //!< LetterBlock::hashOf()

    [[nodiscard]] CauseShare::Reason reasonFor(quint64 message) const; //!< a FailureRecord::id
};

//! What is known about one cause in one DLQ, apart from its messages.
struct DecisionEvidence
{
    QString queue = {};
    DecisionsByCause decisions = {}; //!< of the DLQ
    QString cause = {};
    QStringList otherNames = {};
    UnhandledMessages returned = {};
    const RunVerdicts *verdicts = nullptr;
    EpochMs now = 0;
};

//! Pure. \a shareOfKind gets the index of the share for each of \a kinds.
[[nodiscard]] std::vector<CauseShare> sharesOf(const std::vector<KindCount> &kinds, const DecisionEvidence &evidence,
                                               std::vector<size_t> *shareOfKind = nullptr);
//! A delete needs an error text or an event type to recognise its messages by.
[[nodiscard]] bool mayRememberDelete(const FailureCause &cause, const QString &eventType);

struct SortedMessages
{
    QString cause = {};
    CauseShare share = {};
    std::vector<LetterEntry> letters = {}; //!< in the order of the list
};

//! What sortMessages() needs to know of one connection.
struct DecisionSources
{
    DecisionsByQueue decisions = {};
    QHash<QString, QSet<quint64>> leftBehind = {}; //!< by queue; see UnhandledMessages, as for the next
    QSet<quint32> failedCopies = {};
    RepublishRules rules = {};
    EpochMs now = 0;
};
//! The open ones of \a letters, which are all messages of \a queue, by cause and share. For a worker.
[[nodiscard]] std::vector<SortedMessages> sortMessages(const QString &queue, const std::vector<LetterEntry> &letters,
                                                       const DecisionSources &sources);

} // namespace dlo
