// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "triage/find/findhit.h"

#include <QHash>

#include <array>

namespace dlo {

using FindHits = std::vector<std::shared_ptr<const FindHit>>;

//! A message that has a value of a list in another spelling, inside a longer text, or in a field that does not count.
struct NearMatch
{
    std::shared_ptr<const FindHit> hit = {};
    FieldMatch match = {};
};

//! One message that matches a filter, or one value of a list.
struct FindRow
{
    QString id = {}; //!< the same in every snapshot of a search
    QString value = {}; //!< the list's value, or the filter's text
    QString name = {}; //!< the list's value, or the message's name
    FindHits hits = {}; //!< open ones first, then the newest; empty if none was found
    FieldMatch match = {}; //!< of hit()
    std::vector<NearMatch> nearMatches = {}; //!< the best first; they do not change the state
    bool isNear = false; //!< of a part() or shown(): hit() is a near match
    bool isInOtherField = false; //!< \c match is not in FindResults::field

    [[nodiscard]] const FindHit *hit() const { return hits.empty() ? nullptr : hits.front().get(); }
    [[nodiscard]] FindState state() const { return hits.empty() ? FindState::NotFound : hits.front()->state; }
    [[nodiscard]] bool isOutcomeUnknown() const;
    [[nodiscard]] bool isInProgress() const { return isOutcomeUnknown() && hit()->action->isInProgress; }
    [[nodiscard]] bool hasFailedAgain() const;
    //! When an open message failed, or when another was redriven or deleted.
    [[nodiscard]] std::optional<EpochMs> time() const;

    [[nodiscard]] bool hasOnlyNearMatches() const { return hits.empty() && !nearMatches.empty(); }
    [[nodiscard]] size_t partCount() const { return hits.size() + nearMatches.size(); }
    [[nodiscard]] const FindHit &hitOfPart(size_t index) const;
    [[nodiscard]] FindRow part(size_t index) const; //!< one of its hits, and then of its near matches, as a row
    [[nodiscard]] FindRow shown() const; //!< for a table: without hits, its best near match stands for it
};

//! A field in which values of a list were found. Queues may spell it differently.
struct FindField
{
    QString path = {}; //!< the most frequent spelling, as in FieldMatch::field
    qsizetype values = 0;
};

//! An immutable snapshot of a search's rows. Any thread.
struct FindResults
{
    //! The messages of one connection that can be redriven, by DLQ and in the order of its list.
    struct OpenMessages
    {
        QString connection = {}; //!< profile ID
        std::vector<LetterEntry> letters = {};
    };

    bool isList = false;
    bool isPending = true; //!< the search is running, so a value without a hit may still be found
    std::vector<FindRow> rows = {}; //!< of a filter without matches: none
    std::array<qsizetype, 4> counts = {}; //!< rows by FindState, without those of unknown outcome
    qsizetype unknownOutcomes = 0; //!< without those in progress
    qsizetype inProgress = 0;
    qsizetype nearRows = 0; //!< those of FindState::NotFound that have a near match
    qsizetype bestRows = 0; //!< of a filter: those that are not incidental matches
    qsizetype exactRows = 0; //!< of a filter; they come first
    QString field = {}; //!< of a list; empty until one is known
    std::vector<FindField> fields = {}; //!< the choices for MessageFinder::setField(), the best first
    //! Of a filter, only those of the \c bestRows. Near matches, files and unknown outcomes are left out.
    std::vector<OpenMessages> open = {};

    [[nodiscard]] qsizetype count(FindState state) const { return counts[size_t(state)]; }
    [[nodiscard]] qsizetype openMessageCount() const;
};

/*! Those of \a hits that can be redriven, each once. \a writers names, for a read-only connection, another one to the
    same broker. */
[[nodiscard]] std::vector<FindResults::OpenMessages> openMessagesOf(const FindHits &hits,
                                                                    const QHash<QString, QString> &writers = {});

//! For a file or a command. A filter without matches gets one row that was not found. For a worker.
[[nodiscard]] std::vector<FindRow> rowsForOutput(const FindQuery &query, const FindResults &results,
                                                 bool withDecrypted);

[[nodiscard]] QString messageIdOf(const FindHit &hit); //!< the broker's ID, as `show` takes it
//! As in JSON and CSV output.
[[nodiscard]] QString codeName(FindState state);

} // namespace dlo
