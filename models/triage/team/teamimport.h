// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "triage/team/teambroker.h"

#include <QJsonObject>

namespace dlo {
class JournalFile;
}

//! Writes the colleagues' events into the journal, where History, search and the checks find them. For its worker.
namespace dlo::teamimport {

//! Files the colleagues' actions under the keys of \a attachments. True if any have moved.
[[nodiscard]] Result<bool> assignBrokers(JournalFile &file, const std::vector<TeamAttachment> &attachments);

//! Stores an \a answer of dlo.exchange(), which has received the outbox up to the row \a sent.
[[nodiscard]] Result<void> store(JournalFile &file, const QJsonObject &answer, qint64 sent,
                                 const std::vector<TeamAttachment> &attachments);

} // namespace dlo::teamimport
