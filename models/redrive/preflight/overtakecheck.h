// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/finding.h"
#include "redrive/originalplaces.h"
#include "redrive/sourceorder.h"

#include <QSet>

#include <limits>
#include <map>

namespace dlo {

//! The messages of a plan that would be sent while an older one stays in the DLQ.
struct Overtaking
{
    struct Rows
    {
        Finding::Rows certain = {};
        Finding::Rows afterRedrive = {}; //!< one of the two has failed again, and so has lost its position
    };
    Rows sameSubject = {}; //!< see SubjectOrder
    Rows sameKey = {}; //!< the two have the same orderKeyOf()
    Rows sameQueue = {}; //!< they only share a queue or partition
    bool isUnchecked = false; //!< another group's message stays, and the broker gives no positions to compare

    //! Compares \a letters with the rest of the \a listed ones. For a worker.
    [[nodiscard]] static Overtaking inList(const PlannedLetters &letters, const EntryList &listed,
                                           RedriveLanes::Order order, const OriginalPlaces &places = {});
    void merge(const Overtaking &other);
    void keepOnly(const std::vector<bool> &isSent); //!< by row
    [[nodiscard]] bool isEmpty() const;
    //! By the queues that the messages come from. For a worker.
    [[nodiscard]] QMap<QString, Overtaking> bySource(const PlannedLetters &letters) const;
};

//! Compares the messages that are sent with those that stay. Any thread; result() is for a worker.
class OvertakeCheck
{
public:
    using Row = RedriveLanes::Row;

    explicit OvertakeCheck(RedriveLanes::Order order = RedriveLanes::Order::OfPlan, const OriginalPlaces &places = {})
        : m_order(order)
        , m_originalPlaces(order == RedriveLanes::Order::OfQueue ? OriginalPlaces() : places) // no position to restore
    { }

    //! In the order of the broker's list, unless \a place gives the position in it. Without a \a row of the plan, it
    //! was sent earlier.
    void addSent(const DeadLetter &listed, std::optional<Row> row, std::optional<Row> place = std::nullopt);
    void addLeft(const DeadLetter &listed, std::optional<Row> place = std::nullopt);
    //! After the last addLeft(). False if addSent() of \a entry would not change the result.
    [[nodiscard]] bool mayMatter(const LetterEntry &entry) const;
    [[nodiscard]] Overtaking result(const PlannedLetters &letters) const;

private:
    using Message = std::pair<qint64, QString>; //!< its offset, or else its time and ID

    struct Lane
    {
        std::optional<SourcePosition> oldestLeft;
        EpochMs earliestLeft = std::numeric_limits<EpochMs>::max(); //!< where positions can be misleading
        std::vector<std::pair<Row, Row>> sent; //!< row and place
    };
    //! Every group gets a copy, so a message stays behind only if none of its dead letters is sent.
    struct Partition
    {
        std::map<std::pair<QString, QString>, std::map<int, Lane>> lanes; //!< by source and group, then by redrives
        QSet<QString> groups;
        bool hasPositions = true;
        std::optional<SourcePosition> oldestLeft; //!< of all its lanes
        bool leavesCopies = false; //!< a message that has failed again stays
        std::vector<Message> sent, left;

        [[nodiscard]] std::optional<Message> oldestLeftInAllGroups() const;
    };
    //! A log can have as many keys as records, so they are not kept in lanes.
    struct KeyedRecord
    {
        size_t key = 0;
        size_t log = 0; //!< a hash of the partition that \c offset is in
        qint64 offset = 0;
        std::optional<EpochMs> time = std::nullopt; //!< see comparableTime()
        EpochMs failedAt = 0;
        int redrives = 0;
        bool isSent = false;
        std::optional<Row> row = std::nullopt;
    };

    Lane *laneFor(const DeadLetter &letter, bool isSent, std::optional<Row> row);
    [[nodiscard]] std::optional<EpochMs> comparableTime(const DeadLetter &letter, bool isSent) const;
    [[nodiscard]] SourcePosition positionOf(const DeadLetter &letter, Row place) const;
    void compareLanes(const Partition &partition, const PlannedLetters &letters, Overtaking &found) const;
    void compareKeys(Overtaking::Rows &found) const;

    RedriveLanes::Order m_order;
    OriginalPlaces m_originalPlaces;
    Row m_places = 0;
    std::map<RedriveLanes::Partition, Partition> m_partitions;
    std::vector<KeyedRecord> m_keyed;
    Overtaking m_certain; //!< decided by addSent()
    bool m_hasLeft = false;
};

} // namespace dlo
