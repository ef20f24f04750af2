// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "triage/decisions/causeshare.h"
#include "triage/notes/connectionnotes.h"

#include <QCoroTask>
#include <QObject>
#include <QPointer>
#include <QTimer>

namespace dlo {

class DecisionStore;
class Journal;
class Session;

//! For UnhandledMessages::failedCopies. None if \a journal is null or unusable.
QCoro::Task<QSet<quint32>> readFailedCopies(Journal *journal, QString broker);

//! The decisions of one connection and the results of their runs. Has the index test messages for them. GUI thread.
class DecisionWatch final : public QObject
{
    Q_OBJECT
public:
    DecisionWatch(Session &session, DecisionStore &notes);

    [[nodiscard]] const ConnectionNotes &notes() const { return m_notes; }
    [[nodiscard]] const DecisionsByQueue &decisions() const { return m_decisions; }
    [[nodiscard]] const RunVerdicts &verdicts() const { return m_verdicts; }
    [[nodiscard]] UnhandledMessages returned(const QString &queue) const
    {
        return {m_leftBehind.value(queue), m_failedCopies};
    }

Q_SIGNALS:
    void changed();

private:
    void takeNotes();
    void retestIfNeeded(const QString &queue);
    QCoro::Task<> read();

    Session &m_session;
    DecisionStore &m_store;
    ConnectionNotes m_notes;
    DecisionsByQueue m_decisions;
    RunVerdicts m_verdicts;
    QHash<QString, QSet<quint64>> m_leftBehind;
    QSet<quint32> m_failedCopies;
    QSet<QString> m_retested; //!< queues, since the decisions last changed
    QTimer m_readSoon;
};

} // namespace dlo
