// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/sourcehistory.h"
#include "content/fieldreader.h"
#include "letters/entrylist.h"
#include "redrive/originalplaces.h"
#include "redrive/preflight/pastactions.h"
#include "redrive/selection.h"

#include <QDeadlineTimer>

namespace dlo {

/*! Compares the messages that are planned for one queue with each other, and with the events that the queue has had.

    Two events are about the same thing if their identifying fields are equal or, where one has none, their record
    keys. They are the same event only if their payloads and event IDs are equal. For a worker. */
class EventComparison
{
public:
    struct Input
    {
        QString queue = {};
        const std::vector<DeadLetter> *planned = nullptr; //!< in the order of sending
        FieldPath field = {}; //!< may be empty
        MessageDecoder decoder = {};
        const SourceEvents *source = nullptr; //!< may be null
        const PastActions *past = nullptr;
        OriginalPlaces places = {};
        //! A DLQ that is in the order of failure, and which of its messages are planned. Both may be null.
        std::shared_ptr<const EntryList> dlq = nullptr;
        std::shared_ptr<const Selection> selection = nullptr;
    };
    //! Indexes into Input::planned, with the evidence for the first.
    struct Result
    {
        std::vector<std::size_t> outdated = {};
        std::optional<EpochMs> newerAt = std::nullopt; //!< by the broker's clock
        bool isByField = false;
        std::vector<std::size_t> repeated = {};
        int timesPlanned = 0; //!< 1: it repeats an event that was processed
        std::vector<std::size_t> early = {}; //!< rows of Input::selection that overtake an event of their subject
        bool isComplete = true; //!< decoding did not take too long
    };

    [[nodiscard]] static Result compare(Input input) { return EventComparison(std::move(input)).run(); }

private:
    //! Where a message was in the queue, as far as that is known.
    struct Place
    {
        QString partition = {};
        std::optional<qint64> offset = std::nullopt;
        std::optional<std::size_t> rank = std::nullopt; //!< among the source's events
        std::optional<EpochMs> producedAt = std::nullopt;
        std::optional<EpochMs> failedAt = std::nullopt;

        [[nodiscard]] bool isAfter(const Place &other) const;
        [[nodiscard]] bool isSame(const Place &other) const;
    };
    struct Event
    {
        const DeadLetter *message = nullptr;
        Place place = {};
        QByteArray subject = {}; //!< the value of its identifying field
        bool isCopy = false;
        bool isFromJournal = false;
    };
    using Index = QHash<size_t, std::vector<std::size_t>>; //!< the newest few of m_events, by a hash

    explicit EventComparison(Input input);
    Result run();
    void indexSource();
    void addEvents();
    void addEvent(Event event);
    [[nodiscard]] Place placeOfSource(std::size_t rank) const;
    [[nodiscard]] Place placeOf(const DeadLetter &listed) const;
    [[nodiscard]] std::optional<std::size_t> findInSource(const DeadLetter &letter, const Place &stated) const;
    [[nodiscard]] QByteArray subjectOf(const DeadLetter &message);
    [[nodiscard]] const Event *newerThan(const Event &planned) const;
    [[nodiscard]] bool wasProcessed(const Event &planned) const;
    void findRepeatsInPlan();
    void findOlderInDlq();

    Input m_input;
    const std::vector<SourceEvent> &m_source;
    QHash<std::pair<QString, QString>, std::size_t> m_rankOf; //!< by partition, and offset or transaction ID
    QHash<size_t, std::vector<std::size_t>> m_ranksOfPayload;
    std::vector<Event> m_events;
    Index m_bySubject;
    Index m_byKey;
    Index m_byPayload;
    QDeadlineTimer m_deadline{std::chrono::seconds(5)};
    Result m_result;
};

} // namespace dlo
