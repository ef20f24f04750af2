// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QString>

namespace dlo {

//! Why there is no history from before, or none will be there tomorrow.
struct DepthTrouble
{
    //! "depth-history-corrupt", "-newer", "-foreign": the old file was put aside and a new one begun. "-locked",
    //! "depth-history": the file cannot be used; what is kept is in memory, and gone with the program.
    //! "depth-history-waits": it can, but not be written just now (a full disk): what is to be kept waits in memory.
    QString code = {};
    QString keptAside = {}; //!< under which name the old file was kept; empty: it was not
    QString text = {}; //!< the words of SQLite or the operating system, untranslated

    bool operator==(const DepthTrouble &) const = default;
};

} // namespace dlo
