// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"
#include "redrive/plan/savedfix.h"

#include <QCoroTask>
#include <QObject>
#include <QTimer>

namespace dlo {

class Journal;
class Session;

//! For FixSources::held. None if \a journal is null or unusable. \a broker: JournalEntry::broker.
QCoro::Task<std::vector<SavedFix>> readHeldFixes(Journal *journal, QString broker);

//! The fixes that have held on the broker of a session. RunLauncher records those of runs. GUI thread.
class HeldFixes : public QObject
{
    Q_OBJECT
public:
    explicit HeldFixes(Session &session);

    [[nodiscard]] const std::vector<SavedFix> &fixes() const { return m_fixes; } //!< oldest first, without names
    //! \a letter has just been republished with an edit that stands for \a fix.
    void noteSent(const SavedFix &fix, const LetterKey &letter);

Q_SIGNALS:
    void changed();
    void copiesHeld(); //!< with or without a fix

private:
    QCoro::Task<> read();

    Session &m_session;
    std::vector<SavedFix> m_fixes;
    qint64 m_holdRevision = 0;
    QTimer m_readSoon;
};

} // namespace dlo
