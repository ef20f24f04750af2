// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "repeats/lettermatcher.h"

#include <QCoroFuture>
#include <QPointer>
#include <QThreadPool>
#include <QtConcurrentRun>

#include <utility>

namespace dlo {

LetterMatcher::LetterMatcher(QThreadPool *pool, QObject *parent)
    : QObject(parent)
    , m_pool(pool ? pool : QThreadPool::globalInstance())
    , m_state(std::make_shared<State>())
{ }

void LetterMatcher::follow(std::vector<CopyIndex::Copy> sent)
{
    if (sent.empty())
        return;
    add([sent = std::move(sent)](State &state) {
        for (const CopyIndex::Copy &each : sent)
            state.add(each);
        return std::vector<Match>();
    });
}

void LetterMatcher::forgetBefore(EpochMs at)
{
    add([at](State &state) {
        state.removeBefore(at);
        return std::vector<Match>();
    });
}

void LetterMatcher::take(LetterList letters, CopyMatcher::Rules rules)
{
    if (letters.empty())
        return;
    add([letters = std::move(letters), rules = std::move(rules)](State &state) {
        state.setRules(rules);
        std::vector<Match> matches;
        for (const LetterStore::Entry &letter : letters) {
            if (state.sent().isEmpty())
                break;
            const auto [isCopy, found] = state.match(letter.letter());
            if (isCopy.value() != Observed::Yes) // doubts count when the list is complete
                continue;
            matches.push_back({.sent = state.sent().sent(found.id), .by = found.by, .letter = letter});
            state.remove(found.id);
        }
        return matches;
    });
}

void LetterMatcher::add(Work work)
{
    m_work.push_back(std::move(work));
    if (!std::exchange(m_working, true))
        workOff();
}

QCoro::Task<void> LetterMatcher::workOff()
{
    const QPointer self(this);
    const auto state = m_state;
    while (!m_work.empty()) {
        auto work = std::move(m_work.front());
        m_work.pop_front();
        const auto matches
            = co_await QtConcurrent::run(m_pool, [state, work = std::move(work)] { return work(*state); });
        if (self && !matches.empty())
            Q_EMIT found(matches);
        if (!self)
            co_return;
    }
    m_working = false;
}

} // namespace dlo
