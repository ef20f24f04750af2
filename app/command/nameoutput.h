// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "journal/journal.h"
#include "messages/names/messagenamer.h"

//! Message names on the command line. They are added to the IDs, which other commands take.
namespace dlo::nameoutput {

[[nodiscard]] MessageNamer namerFor(const Broker *broker, bool withDecrypted = false);
//! The JSON object \a record with "name" and "nameField", if the message has an identifying field.
[[nodiscard]] QByteArray withName(QByteArray record, const MessageName &name);
//! \a id and, after two spaces, the name if there is one.
[[nodiscard]] QString afterId(const QString &id, const MessageName &name);
//! By entry ID, from the payloads that the journal has kept. \a broker is null if none is connected.
QCoro::Task<QHash<qint64, MessageName>> ofEntries(Journal *journal, std::vector<JournalEntry> entries,
                                                  const Broker *broker);

} // namespace dlo::nameoutput
