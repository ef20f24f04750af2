// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/broker.h"
#include "redrive/selection.h"
#include "redrive/preflight/overtakecheck.h"

#include <QCoroTask>
#include <QHash>
#include <QPointer>
#include <QSet>

#include <chrono>
#include <functional>
#include <memory>

namespace dlo {

//! What a reading of the whole queue, with all its consumer groups, says about one letter.
struct LetterLookup
{
    struct Other
    {
        DeadLetter letter = {};
        bool isSelected = false;
    };
    bool isListed = false;
    bool isComplete = true; //!< every row of the queue was read, or is known to have another address
    std::optional<DeadLetter> current = std::nullopt; //!< its own row, where the Selection needs it
    std::vector<Other> others = {}; //!< the other rows at its address
    QStringList unknownFields = {}; //!< if its row has any: those of all selected rows
};

/*! Checks in the broker's list whether dead letters are still there, since only the list shows that a row is gone
(queen-http.md 3.2).

All callers share one pass through a queue and group. It reads only as far as they need, and keeps two hashes for each
row. After destruction, pending calls end with Cancelled "not-connected". GUI thread. */
class PresenceCheck
{
public:
    //! By the wall clock, which does not stand still while the machine sleeps. Another one for tests.
    using Clock = std::function<EpochMs()>;
    explicit PresenceCheck(Clock clock = {});
    ~PresenceCheck();
    PresenceCheck(const PresenceCheck &) = delete;
    PresenceCheck &operator=(const PresenceCheck &) = delete;

    //! False only when the list was read to its end and every row of it could be read: one that could not may be the
    //! one looked for (then Malformed "wrong-member"). An answer may rest on a pass begun \a maxAge ago; 0: on one
    //! begun now. Timeout "list-too-long" when a pass takes longer than \a limit. Other errors are the broker's.
    QCoro::Task<Result<bool>> isListed(const QPointer<Broker> &broker, DeadLetter letter,
                                       std::chrono::milliseconds maxAge, std::chrono::milliseconds limit);

    //! True when a pass begun \a maxAge ago or later has met the letter already: isListed() would say so at once.
    [[nodiscard]] bool hasSeen(const QPointer<Broker> &broker, const DeadLetter &letter,
                               std::chrono::milliseconds maxAge) const;

    //! The letters that lookUp() will be asked about. Without it each is a selection of its own, with its own pass.
    void setSelection(std::shared_ptr<const Selection> selection) { m_selection = std::move(selection); }
    void setPlaces(OriginalPlaces places) { m_places = std::move(places); } //!< for overtakeChecks()
    void forgetLists(); //!< later calls read again
    [[nodiscard]] bool hasSelection() const { return m_selection != nullptr; }
    //! Reads the letter's queue to its end, unless a pass ended \a maxAge ago or later; a long pass may be three times
    //! as old as it took. Errors as isListed().
    QCoro::Task<Result<LetterLookup>> lookUp(const QPointer<Broker> &broker, DeadLetter letter,
                                             std::chrono::milliseconds maxAge, std::chrono::milliseconds limit);
    //! What lookUp() would say at once; nothing when it would have to read.
    [[nodiscard]] std::optional<LetterLookup> lookedUp(const QPointer<Broker> &broker, const DeadLetter &letter,
                                                       std::chrono::milliseconds maxAge) const;
    [[nodiscard]] bool hasReadQueues() const { return !m_whole.isEmpty(); } //!< in lookUp(), for the selection
    //! Those of their rows that are not selected and were enqueued lately, where another read would have side effects.
    [[nodiscard]] std::vector<DeadLetter> newLetters() const;
    [[nodiscard]] std::vector<LetterEntry> orderedLetters() const; //!< likewise, all those with an orderKeyOf()
    //! Of the same rows, one for each queue that was read.
    [[nodiscard]] std::vector<std::shared_ptr<const OvertakeCheck>> overtakeChecks() const;
    [[nodiscard]] bool hasUnreadableRows() const;

    //! \a letter was removed by us, and with it the dead letters of all groups for the same message: a pass begun
    //! before would still tell of those.
    void noteRemoved(const LetterKey &letter);
    //! Of \a letter's message one was.
    [[nodiscard]] bool wasTakenAlong(const LetterKey &letter) const;

private:
    struct Pass;
    using PassPtr = std::shared_ptr<Pass>;
    [[nodiscard]] PassPtr latest(const QPointer<Broker> &broker, const DeadLetter &letter,
                                 std::chrono::milliseconds maxAge) const;
    static QCoro::Task<Result<bool>> ask(PassPtr pass, DeadLetter letter);
    [[nodiscard]] PassPtr begin(const QPointer<Broker> &broker, LetterQuery query, ReadAhead ahead,
                                std::chrono::milliseconds limit) const;
    [[nodiscard]] PassPtr latestOfQueue(const QPointer<Broker> &broker, const QString &queue,
                                        std::chrono::milliseconds maxAge) const;
    static QCoro::Task<Result<LetterLookup>> readToEnd(PassPtr pass, LetterKey letter);
    static QCoro::Task<void> nextPage(PassPtr pass);
    static QCoro::Task<void> readOn(PassPtr pass);

    QSet<LetterKey> m_removed; //!< messages, see noteRemoved()
    Clock m_clock;
    std::shared_ptr<bool> m_alive; //!< false when this has gone
    QHash<std::pair<QString, QString>, PassPtr> m_latest; //!< by queue and group
    std::shared_ptr<const Selection> m_selection;
    OriginalPlaces m_places;
    QHash<QString, PassPtr> m_whole; //!< of lookUp(), by queue
};

} // namespace dlo
