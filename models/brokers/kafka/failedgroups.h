// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/broker.h"
#include "brokers/finding.h"
#include "brokers/progress/destinationcopies.h"

#include <QPointer>

namespace dlo::kafka {

/*! The other groups that have dead-lettered the same records as those of \a copies. One copy serves them all, but a
    plan has only one of their dead letters, so this reads the destination's DLQs. GUI thread. */
QCoro::Task<Result<QStringList>> otherFailedGroups(QPointer<Broker> broker, const DestinationCopies *copies);

//! Which consumer groups have failed the records that a plan sends back to one topic.
class FailuresByGroup
{
public:
    void addPlanned(quint32 row, const MessageOrigin &origin);
    //! After the last addPlanned(): any dead letter that came from the topic.
    void addListed(const MessageOrigin &origin, HandledState state);
    //! The topic's only \a group has failed the planned records, unless they clearly name another.
    void attributeTo(const QString &group);

    [[nodiscard]] Finding::Rows rows() const; //!< of all planned records
    //! Some planned records name their group and offset, so addListed() can recognise them.
    [[nodiscard]] bool hasPositions() const { return !m_records.isEmpty(); }
    //! The planned records that \a group is not known to have failed, and so may get twice.
    [[nodiscard]] Finding::Rows notFailedBy(const QString &group) const;

private:
    using Position = std::pair<QString, QString>; //!< partition and offset
    struct Planned
    {
        quint32 row = 0;
        QString group;
        Position position;
    };
    struct Groups
    {
        QStringList planned;
        QStringList listed;
        bool wasRedriven = false; //!< the other groups have had a copy since they failed
    };
    std::vector<Planned> m_planned;
    QHash<Position, Groups> m_records;
};

} // namespace dlo::kafka
