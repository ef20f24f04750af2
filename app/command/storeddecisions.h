// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "command/commandcontext.h"
#include "command/commandsamples.h"
#include "decisions/reviewedcauses.h"
#include "redrive/preflight/preflightcheck.h"

namespace dlo {

//! The notes and decisions of a command's connection. Errors have been reported when they are returned.
class StoredDecisions
{
public:
    //! The messages of a DLQ, by what was decided about them.
    struct Reading
    {
        std::vector<SortedMessages> sorted = {};
        LoadedList list = {};
        bool isComplete = false;
    };

    [[nodiscard]] static QString fileOf(const CommandContext &context);
    [[nodiscard]] static std::expected<StoredDecisions, ExitCode> load(CommandContext &context,
                                                                       CommandConnection &connection);
    [[nodiscard]] static Result<StoredDecisions> tryToLoad(CommandContext &context, CommandConnection &connection);

    [[nodiscard]] const ConnectionNotes &notes() const { return m_notes; }
    [[nodiscard]] const DecisionsByQueue &decisions() const { return m_decisions; }
    [[nodiscard]] static QByteArray toJson(const Decision &decision);
    QCoro::Task<std::expected<Reading, ExitCode>> read(LetterQuery query);
    //! Changes the record of \a cause in \a queue as it is on disk now.
    [[nodiscard]] ExitCode change(const QString &queue, const QString &cause,
                                  const std::function<CauseNote(CauseNote)> &edit);

private:
    StoredDecisions(CommandContext &context, CommandConnection &connection);

    CommandContext *m_context;
    CommandConnection *m_connection;
    QStringList m_ids; //!< GroupNoteId::connection; the first is for new records
    ConnectionNotes m_notes;
    DecisionsByQueue m_decisions;
};

} // namespace dlo
