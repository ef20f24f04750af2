// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "triage/notes/decisionrow.h"
#include "base/storage/database.h"

#include <functional>

namespace dlo {

/*! The SQL behind a DecisionStore. Several processes may share it. Nothing is created until there is something to
    store. Errors have the code "notes-unreadable" or "notes-not-saved". Blocks; use it on one thread. */
class DecisionTable
{
public:
    static constexpr QLatin1StringView fileName{"decisions.sqlite"};
    using Edit = std::function<void(DecisionRows &)>;

    struct Content
    {
        DecisionRows rows = {}; //!< by position
        //! Why the file of an earlier release is not among the rows yet.
        std::optional<Error> notesError = std::nullopt;
        std::optional<Error> fixesError = std::nullopt;
    };

    explicit DecisionTable(QString folder);

    [[nodiscard]] Result<Content> read();
    //! Applies \a edits to the rows as they are now, and stores the difference, in one transaction.
    [[nodiscard]] Result<Content> update(const std::vector<Edit> &edits);
    void close() { m_database.close(); }

private:
    [[nodiscard]] QString pathOf(QLatin1StringView name) const;
    [[nodiscard]] bool hasOldFiles() const;
    [[nodiscard]] Result<Content> change(const std::vector<Edit> &edits);
    [[nodiscard]] Result<DecisionRows> select();
    [[nodiscard]] Result<void> takeOldFiles(Content &content);
    [[nodiscard]] Result<void> store(const DecisionRows &before, DecisionRows &after);
    [[nodiscard]] Error described(Error error, const QString &code) const;

    QString m_folder;
    Database m_database;
    bool m_hasOldFiles = true; //!< that may not have been taken over
};

} // namespace dlo
