// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/workspace/spellingwatch.h"

#include "base/core/job.h"
#include "redrive/republishrules.h"
#include "session/session.h"

#include <QThreadPool>

namespace dlo {

SpellingWatch::SpellingWatch(Session &session)
    : QObject(&session)
    , m_session(session)
{
    connect(&session.loader(), &LetterLoader::changed, this, [this] {
        const LetterLoader &loader = m_session.loader();
        const bool isLoading = loader.state() == LetterLoader::State::Loading;
        const bool hasEnough = loader.read() >= qint64(SpellingSurvey::sampleSize);
        if (isLoading && !hasEnough)
            m_isDue = true;
        else if (std::exchange(m_isDue, false))
            survey();
    });
    connect(&session, &Session::decodersChanged, this, &SpellingWatch::survey);
}

void SpellingWatch::survey()
{
    const EntryList &entries = m_session.letters().store().entries();
    std::vector<LetterEntry> sample;
    sample.reserve(SpellingSurvey::sampleSize);
    for (std::size_t at = 0; at < std::min(entries.size(), SpellingSurvey::sampleSize); ++at)
        sample.push_back(entries[at]);
    std::ignore = onWorker([sample, rules = RepublishRules::of(m_session.client())] {
        for (const LetterEntry &entry : sample)
            rules.decoder().learnSpelling(entry.letter());
    });
}

} // namespace dlo
