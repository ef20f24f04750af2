// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "session/lostrecordwatch.h"

#include "brokers/logposition.h"
#include "session/session.h"

namespace dlo {

LostRecordWatch::LostRecordWatch(Session &session, QObject *parent)
    : QObject(parent)
    , m_session(session)
{
    connect(&session.loader(), &LetterLoader::changed, this, &LostRecordWatch::noteList);
    connect(&session.depth(), &DepthSampler::sampled, this, &LostRecordWatch::dropOutdatedLists);
}

void LostRecordWatch::noteList()
{
    LetterLoader &loader = m_session.loader();
    const auto &queue = loader.query().queue;
    const auto &log = loader.report().position;
    if (!queue || !log || loader.state() != LetterLoader::State::Complete)
        return;
    if (const auto earlier = m_logs.value(*queue); earlier && earlier->mayHaveLostRecords())
        loader.cache().remove(*queue);
    m_logs.insert(*queue, log);
}

void LostRecordWatch::dropOutdatedLists()
{
    LetterLoader &loader = m_session.loader();
    if (m_session.isBusy() || loader.state() == LetterLoader::State::Loading)
        return;
    for (const QString &queue : m_logs.keys()) {
        if (!m_logs.value(queue)->mayHaveLostRecords())
            continue;
        m_logs.remove(queue);
        loader.cache().remove(queue);
        if (loader.hasAllOf(queue))
            loader.refresh();
    }
}

} // namespace dlo
