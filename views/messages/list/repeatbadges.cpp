// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/messages/list/repeatbadges.h"

#include "brokers/messageidentity.h"
#include "journal/repeatfailures.h"
#include "redrive/sourceorder.h"
#include "views/common/dialogparts.h"

#include <algorithm>
#include <chrono>

namespace dlo {

RepeatBadges::RepeatBadges(Workspace &workspace, QObject *parent)
    : SessionController(parent)
{
    setUpDelay(m_delay, std::chrono::milliseconds(500), this, &RepeatBadges::refresh);
    follow(workspace);
}

void RepeatBadges::sessionChanged()
{
    if (!m_session)
        return;
    apply({});
    connect(&m_session->loader(), &LetterLoader::changed, this, [this] {
        if (m_session->loader().state() != LetterLoader::State::Loading)
            refreshSoon();
    });
    refreshSoon();
}

void RepeatBadges::refreshSoon()
{
    if (!m_delay.isActive())
        m_delay.start();
}

QCoro::Task<void> RepeatBadges::refresh()
{
    const QPointer self(this);
    const QPointer<Session> session = m_session;
    if (!session)
        co_return;
    const QString broker = session->broker();
    const auto counts = co_await repeatfailures::redriveCounts(&session->journal(), broker);
    if (self && session && session == m_session && counts && *counts != m_counts) // the journal reports its own errors
        apply(*counts);
}

void RepeatBadges::apply(const QHash<LetterKey, int> &counts)
{
    m_counts = counts;
    m_session->letters().setRedriveCounter([counts](const DeadLetter &letter) {
        const LetterKey key = letter.key();
        return std::max(knownRedrives(letter), counts.value(addressOf(key).value_or(key)));
    });
}

} // namespace dlo
