// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "journal/journal.h"

#include <QMap>
#include <QPointer>

namespace dlo {

class RecoveryPass;
class Redriver;

/*! Originals that are back in their DLQs although the journal had their deletes as done. RabbitMQ does not confirm that
    it has stored an acknowledgement, so a crash can undo them. GUI thread. */
struct ReturnedOriginals
{
    struct Scope
    {
        std::optional<QSet<QString>> queues = std::nullopt; //!< the DLQs that may be read; by default, all
        bool includesBrokenRuns = true; //!< false leaves RemovalDoubt::Kind::BrokenRun to a resolve
    };

    std::vector<JournalEntry> pending = {}; //!< reopened now or earlier; resolving deletes their originals
    QMap<QString, qsizetype> lookAlikes = {}; //!< by DLQ; see ReturnRule
    QMap<QString, Error> unread = {}; //!< DLQs that the next search reads again

    /*! Reads each DLQ with a RemovalDoubt once, through \a pass, and reopens the entries of what has returned. It
        deletes nothing. Without a doubt, it only asks the broker for its uptime. */
    static QCoro::Task<ReturnedOriginals> find(QPointer<Redriver> redriver, QPointer<Journal> journal, Scope scope,
                                               std::shared_ptr<RecoveryPass> pass);
};

} // namespace dlo
