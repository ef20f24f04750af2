// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/result.h"
#include "brokers/values.h"

#include <QJsonObject>

namespace dlo {
class JournalFile;
}

/*! The team's part of the journal, for its worker.

    - "team" has one row, the State.
    - "team_outbox" names what the team does not have yet. Triggers fill it, in the transaction of the change.
    - "team_brokers" gives the local key and connection of each TeamBroker.
    - "team_records" has the latest shared decisions and connections.
    - "team_terms" indexes the names and IDs of the colleagues' messages. */
namespace dlo::teamjournal {

//! The columns that travel as they are, as members of an event's body.
inline constexpr QLatin1StringView actionColumns{
    "at,changed_at,connection_name,action,step,letter_key,to_queue,to_partition,new_transaction_id,new_message_id,note,"
    "reason,removes_original,may_have_been_sent,side_effect,account,died_at,died_as,died_by"};
inline constexpr QLatin1StringView runColumns{"at,changed_at,connection_name,name,action,state,counts"};
inline constexpr QLatin1StringView verificationColumns{
    "at,covers,reason,queue,consumer_group,ahead,until,estimated,progress,checked_at"};
inline constexpr QLatin1StringView markColumns{"cluster,log,part,position,state,at,reason"};
inline constexpr QLatin1StringView reopenColumns{"letter_key,at"};

struct State
{
    QString journal = {}; //!< a random name of this journal
    QString team = {}; //!< the ID of the database that \c cursor belongs to
    QString epoch = {}; //!< changes whenever reading starts over
    qint64 cursor = 0;
    EpochMs syncedAt = 0; //!< lags by up to a minute
    qint64 unsent = 0; //!< rows in the outbox
};

//! The latest team version of a decision, note, answer or connection.
struct Record
{
    QString broker = {}; //!< TeamBroker::toString()
    QString topic = {};
    qint64 seq = 0;
    QString who = {};
    QJsonObject body = {};
};

//! Starts filling the outbox, unless that has been done.
[[nodiscard]] Result<void> join(JournalFile &file, const QString &role);
//! The colleagues' actions stay.
[[nodiscard]] Result<void> leave(JournalFile &file);
//! Puts all our earlier actions into the outbox.
[[nodiscard]] Result<void> shareHistory(JournalFile &file);
[[nodiscard]] Result<void> startOver(JournalFile &file, const QString &team);

//! State::journal is empty unless join() has been called.
[[nodiscard]] Result<State> state(JournalFile &file);
[[nodiscard]] Result<std::vector<Record>> recordsAfter(JournalFile &file, qint64 seq);

} // namespace dlo::teamjournal
