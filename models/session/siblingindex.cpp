// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "session/siblingindex.h"

#include "session/session.h"

#include <utility>

namespace dlo {

SiblingIndex::SiblingIndex(Session &session)
    : m_session(session)
{
    connect(&session.depth(), &DepthSampler::sampled, this, &SiblingIndex::onSampled);
    connect(&m_census, &QueueCensus::counted, this, [this](const QString &queue) {
        if (const auto *letters = m_census.letters(queue))
            m_session.counts().takeCensus(queue, *letters);
        m_wereKnown = areKnownIn(queue);
        Q_EMIT m_session.dataChanged();
    });
}

bool SiblingIndex::listCovers(const QString &queue) const
{
    const LetterQuery &query = m_session.loader().query();
    return !query.group && query.range.isDefault() && (!query.queue || *query.queue == queue);
}

bool SiblingIndex::areKnownIn(const QString &queue) const
{
    if (listCovers(queue))
        return m_session.loader().state() == LetterLoader::State::Complete;
    const auto *counted = m_census.letters(queue);
    const auto depth = m_session.counts().of(queue);
    return counted != nullptr && m_census.unreadable(queue) == 0 && (!depth || *depth == counted->size());
}

QSet<LetterKey> SiblingIndex::of(const LetterKey &letter) const
{
    QSet<LetterKey> found = m_census.siblings(letter);
    for (const LetterEntry &other : m_session.letters().store().siblings(letter))
        found.insert(other.key());
    return found;
}

QStringList SiblingIndex::groups(const LetterKey &letter) const
{
    QStringList groups;
    for (const LetterKey &other : of(letter))
        groups.append(other.group);
    groups.removeDuplicates();
    groups.sort();
    return groups;
}

void SiblingIndex::wantCensus(const QString &queue)
{
    // Letters in a queue of their own have no groups to count, and their destination is a live queue.
    const Capabilities &can = m_session.info().capabilities;
    const bool tells = !can.deadLetterQueues && (can.removal != RemovalReach::RowOnly || !can.can(Ability::GroupDepth));
    if (m_session.isReady() && tells && m_session.canReadFreely() && !queue.isEmpty() && !listCovers(queue))
        m_census.want(queue, m_session.counts().of(queue));
}

//! The depths are read all the time; the census only when one of them says that it is old.
void SiblingIndex::onSampled()
{
    for (const QString &queue : m_census.queues()) {
        const auto depth = m_session.counts().of(queue);
        Recount &last = m_recounts[queue];
        if (!depth || *depth == m_census.letters(queue)->size() || *depth == last.depth || !last.restUntil.hasExpired())
            continue;
        last = {*depth, QDeadlineTimer(censusPace)};
        wantCensus(queue);
    }
    // A depth read later than the census makes it fit, or no longer.
    const auto &listed = m_session.loader().query().queue;
    const bool known = listed && areKnownIn(*listed);
    if (std::exchange(m_wereKnown, known) != known)
        Q_EMIT m_session.dataChanged();
}

} // namespace dlo
