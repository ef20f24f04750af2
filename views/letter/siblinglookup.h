// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"

#include <QDeadlineTimer>
#include <QStringList>

namespace dlo {

class Session;

//! The other consumer groups that have a dead letter of the same message.
struct SiblingGroups
{
    QStringList groups = {}; //!< sorted
    bool complete = false; //!< there are no others
};

/*! Asks a session for SiblingGroups. The session takes a census of a queue only where its safety checks need one, so
   this requests it on the other brokers, at most once in SiblingIndex::censusPace. Session::dataChanged() announces it.
 */
class SiblingLookup
{
public:
    [[nodiscard]] SiblingGroups find(Session &session, const DeadLetter &letter);

private:
    void requestCensus(Session &session, const Address &address);

    QString m_connection;
    LetterQuery m_query; //!< of the list for which a census was last requested
    QDeadlineTimer m_nextRequest{0};
};

} // namespace dlo
