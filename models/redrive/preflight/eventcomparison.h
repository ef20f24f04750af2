// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/preflight/eventfacts.h"
#include "redrive/preflight/pastactions.h"

namespace dlo {

//! The events that a consumer has processed or will process: only the newest of each subject, key and event ID.
class NewestEvents
{
public:
    enum class Slot : std::uint8_t
    {
        Subject,
        Key,
        KeyWithoutSubject,
        Tombstone,
        SameEvent,
    };

    void add(Slot slot, size_t value, const EventFacts &event);
    //! Copies are kept apart from other events.
    [[nodiscard]] std::vector<EventFacts> of(Slot slot, size_t value, bool areCopies = false) const;

private:
    QHash<size_t, std::vector<EventFacts>> m_events;
};

//! What a SourceHistory has said about some messages. It grows with their number, not with that of the events.
struct SourceEvents
{
    FieldPath field = {}; //!< that gave the subjects
    std::vector<EventFacts> originals = {}; //!< these may be the dead letters of the plan and the journal
    NewestEvents others = {};
    SourceHistory::Outcome outcome = {};
};

/*! Compares the messages that are planned for one queue with each other, and with the events that the queue has had.

    Two events are about the same thing if their identifying fields are equal or, where there is none, their record
    keys. They are the same event only if their payloads and event IDs are equal. For a worker, one at a time. */
class EventComparison
{
public:
    struct Input
    {
        QString queue = {};
        LoadedLetters planned = {}; //!< in the order of sending
        FieldPath field = {}; //!< may be empty
        MessageDecoder decoder = {};
        const PastActions *past = nullptr;
        OriginalPlaces places = {};
        bool hasSource = false; //!< compare() will get its events
        std::stop_token stop = {}; //!< makes the result meaningless
    };
    //! Indexes into Input::planned, with the evidence for the first.
    struct Result
    {
        std::vector<std::size_t> outdated = {};
        std::optional<EpochMs> newerAt = std::nullopt; //!< by the broker's clock
        bool isByField = false;
        std::vector<std::size_t> repeated = {};
        int timesPlanned = 0; //!< 1: it repeats an event that was processed
    };

    explicit EventComparison(Input input);
    //! Keeps what matters of \a page in \a source, which then also serves any part of the plan.
    void keep(const std::vector<SourceEvent> &page, SourceEvents &source) const;
    [[nodiscard]] Result compare(const SourceEvents &source); //!< once

private:
    struct Handled
    {
        EventFacts original = {};
        bool isProcessed = false; //!< its copy
    };

    void readJournal();
    void noteOriginal(const EventFacts &failed);
    void identify(const std::vector<std::size_t> &indexes);
    void findRepeatsInPlan();
    [[nodiscard]] bool mayBeOriginal(const EventFacts &event) const;
    void addProcessed(const EventFacts &event, NewestEvents &events) const;
    [[nodiscard]] NewestEvents findOriginals(const SourceEvents &source);

    Input m_input;
    std::vector<EventFacts> m_planned;
    std::vector<Handled> m_handled; //!< in the journal
    QSet<size_t> m_copies; //!< the transaction IDs of the journal's
    QSet<size_t> m_wanted; //!< the subjects, keys and event IDs of the plan
    QSet<size_t> m_positions; //!< of the originals
    QHash<size_t, EpochMs> m_contents; //!< of those without a position, with the latest time they can have
    Result m_result;
};

} // namespace dlo
