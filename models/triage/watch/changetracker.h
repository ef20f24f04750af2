// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "triage/watch/queuechange.h"

#include <QObject>
#include <QTimer>

#include <chrono>
#include <functional>
#include <map>
#include <memory>

namespace dlo {

class DecisionStore;
class Session;
class VisitStore;
class Workspace;

//! Compares the DLQs of all open connections with their state when the user last looked. GUI thread.
class ChangeTracker final : public QObject
{
    Q_OBJECT
public:
    enum class Period : std::uint8_t
    {
        SinceLastVisit,
        Hour,
        Day,
        Week
    };

    //! \a file keeps that state between runs of the program.
    ChangeTracker(Workspace &workspace, DecisionStore &notes, const QString &file, QObject *parent = nullptr);
    ~ChangeTracker() override;

    //! Cached. An empty queue name stands for the whole connection.
    [[nodiscard]] QueueChange change(const Session &session, const DepthKey &key) const;
    [[nodiscard]] EpochMs since(const Session &session) const;
    [[nodiscard]] QHash<QByteArray, CauseNote> notes(const Session &session, const QString &queue) const;
    [[nodiscard]] DecisionsByQueue decisions(const Session &session) const;
    [[nodiscard]] qint64 decidedCount(const Session &session, const DepthKey &key) const; //!< with those that wait
    //! Whether a cause appeared or came back between the previous run of the program and this one.
    [[nodiscard]] bool hasCausesFromDowntime() const;

    void setPeriod(Period period);
    [[nodiscard]] Period period() const { return m_period; }
    //! Day instead of SinceLastVisit during the first visit to a connection.
    [[nodiscard]] Period period(const Session &session) const;

    //! The user has shown or used a window, and counts as looking for the next few minutes.
    void noteActivity();
    void noteHidden();
    [[nodiscard]] bool isLongAbsence() const; //!< also across runs of the program

    void setClock(std::function<EpochMs()> clock) { m_clock = std::move(clock); }
    [[nodiscard]] EpochMs now() const { return m_clock(); }
    [[nodiscard]] Workspace &workspace() const { return m_workspace; }
    [[nodiscard]] DecisionStore &noteStore() const { return m_notes; }

Q_SIGNALS:
    void changed();

private:
    class Connection;

    void add(Session *session);
    [[nodiscard]] Connection *find(const Session &session) const;
    [[nodiscard]] bool isUserLooking() const;

    Workspace &m_workspace;
    DecisionStore &m_notes;
    std::function<EpochMs()> m_clock;
    std::unique_ptr<VisitStore> m_visits;
    std::map<const Session *, std::unique_ptr<Connection>> m_connections;
    QTimer m_changeDelay;
    std::optional<EpochMs> m_activeAt;
    Period m_period = Period::SinceLastVisit;
    bool m_isShown = false;
};

} // namespace dlo
