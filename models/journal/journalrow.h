// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "journal/journal.h"

#include <QLatin1StringView>
#include <QStringList>

class QSqlQuery;

//! How an entry lies in a row of the journal's table. Words, not numbers, for what may grow.
namespace dlo::journalrow {

inline constexpr QLatin1StringView openSteps{"('planned','sending','sent','removing','unknown')"};
//! For SELECT, in the order entryOf() reads.
inline constexpr QLatin1StringView columns{"id, at, changed_at, connection, connection_name, action, step, letter, "
                                           "to_queue, to_partition, new_transaction_id, note, "
                                           "removes_original, broker, who, run, new_message_id, died_at, died_as, "
                                           "died_by, account, sent_hash"};
//! Of an entry that sent something, and of which it is not known that that died again. The condition of an index, too.
inline constexpr QLatin1StringView isFollowed{"died_at IS NULL AND ((step IN ('sent','done') AND action IN "
                                              "('replay','republish','push')) OR (step='removing' AND "
                                              "action='republish'))"};
//! What became of a payload: columns payload_kept and sent_payload_kept; of headers: sent_headers_kept.
enum PayloadKept
{
    NoPayload = 0,
    Kept = 1,
    LeftOut = 2,
    Emptied = 3 //!< it was kept until the trash was emptied; of payload_kept, the letter's text went with it
};

[[nodiscard]] QString createTable();
[[nodiscard]] QStringList createRuns();
//! What version 3 of the schema has more than version 2.
[[nodiscard]] QStringList addHeaders();
//! What version 4 has more than version 3.
[[nodiscard]] QStringList addStory();
//! The table of alerts, and what finds sendings to be followed and those that died again.
[[nodiscard]] QStringList createFollowing();
//! What version 5 has more than version 4.
[[nodiscard]] QStringList addDeaths();
//! The columns that version 6 has more than version 5.
[[nodiscard]] QStringList addAccountAndSideEffects();
//! What the journal keeps of the payload of \a letter.
[[nodiscard]] PayloadKept payloadKept(const DeadLetter &letter);
[[nodiscard]] QString nameOf(Step step);
[[nodiscard]] QString nameOf(RedriveAction action);
//! A step not known here is Unknown.
[[nodiscard]] Step stepOf(QStringView name);
[[nodiscard]] RedriveAction actionOf(QStringView name);
[[nodiscard]] QString nameOf(KinshipBy by);
//! Of the operating system, by its name; empty where that is not told.
[[nodiscard]] QString userName();
//! By which equal payloads are found without telling what is in them: HMAC-SHA256 with the journal's key.
[[nodiscard]] QByteArray hashOf(QByteArrayView payload, const Secret &key);
//! Never null: a null string would be written as NULL.
[[nodiscard]] QString text(const QString &string);
//! INSERT in step Planned, of what bindInsert() binds.
[[nodiscard]] QString insert();
struct Writer
{
    QString owner = {}; //!< the instance
    Secret key = {}; //!< of hashOf()
};
//! Payloads that must not be written are left out here.
void bindInsert(QSqlQuery &query, const JournalEntry &entry, const DeadLetter &letter, const Writer &writer);
[[nodiscard]] JournalEntry entryOf(const QSqlQuery &query);

//! For SELECT of alerts, in the order alertOf() reads. (journalalerts.cpp)
inline constexpr QLatin1StringView alertColumns{"id, at, broker, connection, connection_name, queue, consumer_group, "
                                                "rule, rule_name, kind, value, bound, detail, ended_at, "
                                                "acknowledged_at, acknowledged_by, note"};
[[nodiscard]] QString nameOf(AlertKind kind);
[[nodiscard]] AlertRecord alertOf(const QSqlQuery &query);

} // namespace dlo::journalrow
