// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "messages/list/entrylist.h"

#include <memory>
#include <vector>

namespace dlo {

/*! The last messages of a list, in the broker's order. It keeps meaning the same messages when others arrive or leave.
   Immutable and cheap to copy; any thread. */
class QueueTail
{
public:
    //! All of them if there are fewer than \a count. For a worker: it reads the whole list.
    QueueTail(const EntryList &letters, qsizetype count);

    [[nodiscard]] qsizetype size() const { return std::ssize(*m_hashes); }
    [[nodiscard]] bool contains(const LetterEntry &letter) const;

private:
    std::shared_ptr<const std::vector<quint64>> m_hashes; //!< sorted; a million keys would take hundreds of megabytes
};

} // namespace dlo
