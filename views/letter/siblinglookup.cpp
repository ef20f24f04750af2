// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/letter/siblinglookup.h"

#include "brokers/messageidentity.h"
#include "session/session.h"

namespace dlo {

SiblingGroups SiblingLookup::find(Session &session, const DeadLetter &letter)
{
    const auto key = letter.key();
    if (key.group.isEmpty() || !addressOf(key))
        return {};
    const bool complete = session.siblings().areKnown(letter);
    if (!complete)
        requestCensus(session, letter.address);
    return {.groups = session.siblings().groups(key), .complete = complete};
}

void SiblingLookup::requestCensus(Session &session, const Address &address)
{
    const auto &can = session.info().capabilities;
    const bool sessionSkipsIt = can.removal == RemovalReach::RowOnly && can.can(Ability::GroupDepth);
    const auto &query = session.loader().query();
    if (!sessionSkipsIt || !session.policy().mayReadUnasked() || session.state() != Session::State::Ready
        || !query.group || session.loader().state() != LetterLoader::State::Complete)
        return;
    const auto depth = session.counts().of(address.queue);
    const bool othersHaveNone = depth && depth == session.counts().of(address.queue, address.group);
    const bool requested = m_connection == session.profile().id && m_query == query && !m_nextRequest.hasExpired();
    if (othersHaveNone || requested)
        return;
    m_connection = session.profile().id;
    m_query = query;
    m_nextRequest.setRemainingTime(SiblingIndex::censusPace);
    session.siblings().census().want(address.queue, depth);
}

} // namespace dlo
