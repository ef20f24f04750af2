// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/common/dialogparts.h"
#include "views/editor/text/matchfinder.h"

#include <algorithm>

namespace dlo {

MatchFinder::MatchFinder(QObject *view)
    : QObject(view)
{
    setUpDelay(m_again, std::chrono::milliseconds(100), this, [this] { search(Then::Nothing); });
}

void MatchFinder::setQuery(const TextQuery &query)
{
    m_query = query;
    search(Then::First);
}

void MatchFinder::reset(Then then)
{
    m_again.stop();
    std::exchange(m_stop, {}).request_stop();
    ++m_generation;
    m_found = {};
    m_then = then;
    m_wrapped = false;
    m_searching = true;
}

void MatchFinder::search(Then then)
{
    reset(then);
    if (m_query.text.isEmpty())
        take(m_generation, {});
    else
        start();
}

void MatchFinder::take(quint64 generation, const textsearch::Found &found)
{
    if (generation != m_generation)
        return;
    m_found = found;
    m_searching = false;
    step(m_then);
    mark();
    Q_EMIT changed();
}

void MatchFinder::onTextChanged()
{
    if (m_query.text.isEmpty())
        return;
    reset(Then::Nothing);
    m_again.start();
}

void MatchFinder::step(Then then)
{
    m_then = then;
    if (m_again.isActive())
        return search(then);
    const auto &matches = m_found.matches;
    if (then == Then::Nothing || matches.empty())
        return;
    const TextMatch selected = selection();
    const qsizetype from = then == Then::First ? m_anchor : selected.from + (then == Then::Next ? selected.size : 0);
    auto index = std::ranges::lower_bound(matches, from, {}, &TextMatch::from) - matches.begin();
    if (then == Then::Previous)
        --index;
    else if (then == Then::Next && current() > 0) // it may be empty
        index = current();
    select(matches[size_t((index + std::ssize(matches)) % std::ssize(matches))]);
    m_wrapped = index < 0 || index == std::ssize(matches);
    Q_EMIT changed();
}

qsizetype MatchFinder::current() const
{
    const auto match = std::ranges::lower_bound(m_found.matches, selection().from, {}, &TextMatch::from);
    return match != m_found.matches.end() && *match == selection() ? match - m_found.matches.begin() + 1 : 0;
}

} // namespace dlo
