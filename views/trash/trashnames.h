// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "journal/trash/trashquery.h"
#include "letters/names/messagenamer.h"

#include <QPointer>

#include <deque>

namespace dlo {

class JournalArchive;

//! Reads the identifying fields of the trash's messages in the background, as they are displayed. GUI thread.
class TrashNames final : public QObject
{
    Q_OBJECT
public:
    TrashNames(JournalArchive &archive, QObject *parent);

    //! The broker's ID until changed() announces the name.
    [[nodiscard]] QString nameOf(const TrashedLetter &letter);

Q_SIGNALS:
    void changed();

private:
    QCoro::Task<> readPending();

    QPointer<JournalArchive> m_archive;
    QHash<qint64, QString> m_names; //!< by entry; empty while it is pending, or if it has no name
    QHash<std::pair<QString, QString>, MessageNamer> m_namers; //!< by broker and connection
    std::deque<JournalEntry> m_pending;
    quint64 m_generation = 0;
    bool m_isReading = false;
};

} // namespace dlo
