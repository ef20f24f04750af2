// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/broker.h"
#include "base/json/jsontext.h"
#include "payload/schema/jsonschemacheck.h"
#include "payload/schema/learnschema.h"
#include "journal/verdict.h"
#include "session/connectionprofile.h"

#include <QDateTime>
#include <QStringList>

#include <optional>

namespace dlo {

struct SearchError;

/*! Codes of the models as sentences for a person, translated. Everything returned is plain text: words of a server are
   quoted in it, so it must never be shown as rich text. Pure functions, GUI thread (they translate). */
namespace sentences {

//! What happened and what did not; and what to do about it (may be empty).
struct Message
{
    QString what = {};
    QString next = {};

    [[nodiscard]] QString text() const { return next.isEmpty() ? what : QString(what + u' ' + next); }
};

[[nodiscard]] Message ofError(const Error &error);
[[nodiscard]] Message ofLimitation(const Limitation &limitation);
//! The part of ofError() for codes that only some brokers use, including those of BrokerDescriptor::explain().
[[nodiscard]] std::optional<Message> ofBroker(const Error &error);
//! The part of ofError() for the rules for alerts (AlertRuleStore); nothing for any other error.
[[nodiscard]] std::optional<Message> ofAlertRules(const Error &error);
//! Why nothing can be sent, for Journal::openError(), and what to do about it.
[[nodiscard]] Message ofJournal(const Error &error, const QString &file);
//! Is it a trouble that Journal::keepAside() helps against?
[[nodiscard]] bool canBeKeptAside(const Error &error);
//! Why something cannot be done; empty for Reason::None.
[[nodiscard]] QString whyNot(Reason reason);
//! The answer to "what happened to this letter?"; never says "failed" of what is unknown.
[[nodiscard]] Message ofVerdict(const Verdict &verdict);
//! One line for a plain success. Empty if the user should read the whole verdict.
[[nodiscard]] QString summaryOf(const Verdict &verdict);
//! What is wrong with a search line, and how it is written instead.
[[nodiscard]] QString ofSearchError(const SearchError &error);
//! "Line 3, column 5: a comma is missing before this value."
[[nodiscard]] QString jsonError(const JsonError &error);
//! What a schema does not allow at one place: "/total: must be at least 1."
[[nodiscard]] QString schemaViolation(const SchemaViolation &violation);
//! Why a schema cannot be used, or a payload not be checked.
[[nodiscard]] QString schemaTrouble(const JsonSchemaCheck::Trouble &trouble);
//! Why no schema can be learned.
[[nodiscard]] QString learningProblem(const learnschema::Problem &problem);
//! Why this broker would refuse or spoil a payload.
[[nodiscard]] QString refusal(const Broker::Refusal &refusal);

//! "Queen C++ 0.15", "Queen 1.6 through its proxy".
[[nodiscard]] QString generation(const BrokerInfo &info);
//! As it is to be shown, see visible() and BrokerDescriptor::reservedGroupName().
[[nodiscard]] QString groupName(const QString &group);
//! "a, b or c".
[[nodiscard]] QString anyOf(QStringList choices);
//! "a · b", without the empty \a parts.
[[nodiscard]] QString dotted(QStringList parts);
//! "orders, partition 8812", as it is to be shown.
[[nodiscard]] QString destination(const Destination &to);
[[nodiscard]] QString environment(Environment environment);
//! Which broker: environment in capitals and name, for showing only.
[[nodiscard]] QString connection(const ConnectionProfile &profile);
//! "27 B", "1.2 MiB".
[[nodiscard]] QString size(qint64 bytes);
//! "3 h ago"; "just now" below a minute and for times that lie ahead (clocks differ).
[[nodiscard]] QString ago(EpochMs then, EpochMs now);
//! With seconds and milliseconds, in the zone of this computer.
[[nodiscard]] QString localTime(EpochMs time);
//! "09:41" on the day of \a now, otherwise with the date.
[[nodiscard]] QString minuteOrDate(EpochMs time, EpochMs now = QDateTime::currentMSecsSinceEpoch());
//! ISO 8601 with a "Z", for tooltips and copying.
[[nodiscard]] QString utcTime(EpochMs time);
//! How the payload at hand is protected, as a few words; \a keyName: of DecryptedHere.
[[nodiscard]] QString protection(Protection protection, const QString &keyName = {});
//! The same for a letter, whose protection may be only assumed.
[[nodiscard]] QString protection(const DeadLetter &letter);

[[nodiscard]] QString ofUnseen(UnseenReason reason); //!< why a read missed messages
//! Message::next is empty where the run's error says what to do. \a failedAgain: canary messages, if known.
[[nodiscard]] Message ofHalt(HaltReason reason, int failedAgain = 0);

} // namespace sentences

} // namespace dlo
