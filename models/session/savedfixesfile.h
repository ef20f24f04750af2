// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "change/change.h"
#include "core/result.h"

#include <QString>

#include <vector>

namespace dlo {

//! A fix that the user has named.
struct SavedFix
{
    static constexpr qsizetype longestName = 200; //!< characters

    QString name = {}; //!< unique in the file
    QString queue = {}; //!< DeadLetter::address.queue
    QString cause = {}; //!< a versioned key, or a signature; see hasCause()
    Change change = {};
    std::optional<qint64> heldAt = std::nullopt; //!< only in HeldFixes: when it was last sent, in ms since the epoch

    bool operator==(const SavedFix &) const = default;
};

//! What the user has confirmed for saving a fix.
struct SaveFixOptions
{
    bool replace = false; //!< overwrite a fix of the same name
    bool decrypted = false; //!< write a change that contains decrypted values
};

/*! The file of saved fixes (docs/reference/file-formats.md). Each change reads the file again under a lock and
   replaces it atomically, so several processes can share it. A file that cannot be read completely is never
   written. Blocks, so it is for a worker.

   Every call returns the fixes that are in the file afterwards, oldest first, or one of these errors:
    - Unavailable "fixes-unreadable", "fixes-not-saved", with the operating system's text; "fixes-locked";
    - Malformed "fixes-damaged", with FileFault::sentence() as the text, and "fixes-newer", with the file's name;
    - TooLarge "fixes-too-large";
    - Rejected "fix-name-invalid" (blank or too long), "fix-decrypted" (see SaveFixOptions);
    - Conflict "fix-name-taken"; NotFound "fix-not-found". */
class SavedFixesFile
{
public:
    using Fixes = std::vector<SavedFix>;
    static constexpr qsizetype largest = qsizetype(32) * 1024 * 1024; //!< bytes

    explicit SavedFixesFile(QString file);

    [[nodiscard]] Result<Fixes> read() const; //!< a missing file has no fixes
    [[nodiscard]] Result<Fixes> save(SavedFix fix, SaveFixOptions options = {}) const;
    [[nodiscard]] Result<Fixes> remove(const QString &name) const;

private:
    template <typename Edit>
    [[nodiscard]] Result<Fixes> update(Edit edit) const;

    QString m_file;
};

} // namespace dlo
