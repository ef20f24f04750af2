// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/broker.h"
#include "brokers/progress/destinationcopies.h"

#include <QPointer>

namespace dlo::kafka {

/*! The other groups that have dead-lettered the same records as those of \a copies. One copy serves them all, but a
    plan has only one of their dead letters, so this reads the destination's DLQs. GUI thread. */
QCoro::Task<Result<QStringList>> otherFailedGroups(QPointer<Broker> broker, const DestinationCopies *copies);

//! How many of the records that a plan sends back to one topic each consumer group has failed.
class FailuresByGroup
{
public:
    void addPlanned(const MessageOrigin &origin);
    //! After the last addPlanned(): any dead letter that came from the topic.
    void addListed(const MessageOrigin &origin, HandledState state);

    //! Some planned records name their group and offset, so addListed() can recognise them.
    [[nodiscard]] bool hasPositions() const { return !m_records.isEmpty(); }
    [[nodiscard]] qsizetype of(const QString &group) const;

private:
    struct Groups
    {
        QStringList planned;
        QStringList listed;
        bool wasRedriven = false; //!< the other groups have had a copy since they failed
    };
    QHash<QString, qsizetype> m_planned;
    QHash<std::pair<QString, QString>, Groups> m_records; //!< by partition and offset
};

} // namespace dlo::kafka
