// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"
#include "journal/journal.h"

#include <QString>
#include <QStringList>

namespace dlo {

class Session;

/*! Sentences about entries of the journal that are still open. Plain text, GUI thread (they translate). */
namespace entrytexts {

//! "orders › billing, transaction tx-1": which dead letter.
[[nodiscard]] QString letterName(const LetterKey &key, const QString &name = {});
//! The same after \a value, the MessageName::label(), unless that is empty or is the ID.
[[nodiscard]] QString letterName(const LetterKey &key, const QString &name, const QString &value);
//! The same with what \a session knows of the message.
[[nodiscard]] QString letterNameIn(Session *session, const LetterKey &key);
//! DeadLetter::name() if the message is in the list, else an ID from its key.
[[nodiscard]] QString listedName(Session *session, const LetterKey &key);
//! "orders › billing, failed 10:32": the same for who has just seen it.
[[nodiscard]] QString letterInShort(const LetterKey &key);
//! "Replay", "Republish", "Republish a copy", "Delete".
[[nodiscard]] QString action(const JournalEntry &entry);
//! The sentence for the step of any entry, with \a code as the reason.
[[nodiscard]] QString outcome(const JournalEntry &entry, const QString &code);
//! What is known of it: one sentence for each step, and for each code that finding out left behind.
[[nodiscard]] QString known(const JournalEntry &entry);
//! What finding out will do, in order.
[[nodiscard]] QStringList findingOut(const JournalEntry &entry, bool mayResend = true);
//! What a person's own word does, and what follows if it is wrong.
[[nodiscard]] QStringList settling(const JournalEntry &entry, bool happened);
//! Why it cannot be found out now what happened to \a letter; empty when it can. \a session null: not connected.
[[nodiscard]] QString whyNotFindOut(Session *session, const LetterKey &letter);

} // namespace entrytexts

} // namespace dlo
