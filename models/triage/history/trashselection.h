// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "journal/journal.h"

#include <QMap>
#include <QPointer>

namespace dlo {

//! A finished delete on a broker that can take the message back. Any thread.
[[nodiscard]] bool isRestorable(const JournalEntry &entry);

//! The messages of some journal entries that can be brought back from the trash.
struct TrashSelection
{
    enum class Purpose : std::uint8_t
    {
        Restore,
        Redrive
    };
    enum class LeftOut : std::uint8_t
    {
        NotRemoved,
        Replayed,
        Unresolved,
        CannotReturn, //!< RestoreMethod::None
        AlreadyBack, //!< restored, reopened or redriven from the trash
        NoPayload,
        OtherBroker,
    };
    static constexpr qint64 mostBytes = qint64(512) * 1024 * 1024;

    Purpose purpose = Purpose::Restore;
    JournalEntry first = {}; //!< that of the first letter, which names the broker of all
    std::vector<DeadLetter> letters
        = {}; //!< in the order of their removal; without payloads if they are to be reopened
    QMap<LeftOut, qint64> leftOut = {};
    bool isTooLarge = false; //!< more than mostBytes; there are no letters then

    /*! Reads in short pieces. Before each, \a proceed is given the number of entries read so far; if it returns false,
        the result is Cancelled. Other errors are those of Journal. GUI thread. */
    static QCoro::Task<Result<TrashSelection>> read(QPointer<Journal> journal, QList<qint64> ids, Purpose purpose,
                                                    std::function<bool(qsizetype)> proceed);
};

} // namespace dlo
