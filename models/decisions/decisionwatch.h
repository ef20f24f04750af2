// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "decisions/causeshare.h"
#include "session/savedfixesfile.h"

#include <QCoroTask>
#include <QObject>
#include <QPointer>
#include <QTimer>

namespace dlo {

class GroupNotes;
class Journal;
class Session;

//! What the journal says of the runs of \a decisions. Nothing if \a journal is null.
QCoro::Task<RunVerdicts> readVerdicts(QPointer<Journal> journal, DecisionsByQueue decisions);
//! The fixes among \a decisions, named as they were remembered.
[[nodiscard]] std::vector<SavedFix> fixesOf(const DecisionsByQueue &decisions);

//! The decisions of one connection and the results of their runs. Has the index test messages for them. GUI thread.
class DecisionWatch final : public QObject
{
    Q_OBJECT
public:
    DecisionWatch(Session &session, GroupNotes &notes);

    [[nodiscard]] const ConnectionNotes &notes() const { return m_notes; }
    [[nodiscard]] const DecisionsByQueue &decisions() const { return m_decisions; }
    [[nodiscard]] const RunVerdicts &verdicts() const { return m_verdicts; }

Q_SIGNALS:
    void changed();

private:
    void takeNotes();
    void retestIfNeeded(const QString &queue);
    QCoro::Task<> read();

    Session &m_session;
    GroupNotes &m_store;
    ConnectionNotes m_notes;
    DecisionsByQueue m_decisions;
    RunVerdicts m_verdicts;
    QSet<QString> m_retested; //!< queues, since the decisions last changed
    QTimer m_readSoon;
};

} // namespace dlo
