// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/storage/serialworker.h"
#include "triage/watch/visit.h"

namespace dlo {

/*! The Visit of each connection, by profile ID, in a file that several processes may share. A damaged file is
    replaced, and one from a newer release is left unchanged. GUI thread; it writes on a worker. */
class VisitStore
{
public:
    explicit VisitStore(QString file);
    ~VisitStore(); //!< saves

    [[nodiscard]] Visit visit(const QString &connection) const { return m_visits.value(connection); }
    [[nodiscard]] std::optional<EpochMs> lastSeenAt() const; //!< of any connection
    //! Saves at once, or once a minute if only the time has changed.
    void set(const QString &connection, const Visit &visit);

private:
    void save();

    QString m_file;
    QHash<QString, Visit> m_visits;
    QHash<QString, Visit> m_changed; //!< by this process
    SerialWorker m_worker{QStringLiteral("visits")};
};

} // namespace dlo
