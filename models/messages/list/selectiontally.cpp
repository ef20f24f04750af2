// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/list/selectiontally.h"

#include "messages/list/lettertablemodel.h"

#include <QElapsedTimer>

#include <algorithm>

namespace dlo {

namespace {

constexpr qint64 oneTurn = 4; //!< milliseconds

} // namespace

SelectionTally::SelectionTally(QObject *parent)
    : QObject(parent)
{
    m_turn.setInterval(0);
    connect(&m_turn, &QTimer::timeout, this, &SelectionTally::goOn);
}

void SelectionTally::setLetters(LetterTableModel *letters)
{
    if (m_letters)
        m_letters->disconnect(this);
    m_letters = letters;
    if (letters)
        connect(letters, &LetterTableModel::totalChanged, this, &SelectionTally::lookAgain);
    count({});
}

void SelectionTally::count(const QItemSelection &selection)
{
    m_selection = selection;
    m_turn.stop();
    m_rows.clear();
    m_next = 0;
    m_figures = {};
    if (m_letters)
        m_rows = m_letters->storeRows(m_selection);
    m_figures.letters = qint64(m_rows.size());
    if (m_rows.empty())
        return;
    m_lastSerial = m_letters->store().serials()[*std::ranges::max_element(m_rows)];
    if (m_rows.size() <= atOnce)
        add(m_rows.size());
    else
        m_turn.start();
}

void SelectionTally::goOn()
{
    constexpr size_t between = 256; // looks at the clock
    QElapsedTimer clock;
    clock.start();
    while (m_next < m_rows.size() && clock.elapsed() < oneTurn)
        add(std::min(m_rows.size(), m_next + between));
    if (!isComplete())
        return;
    m_turn.stop();
    Q_EMIT completed();
}

void SelectionTally::add(size_t upTo)
{
    for (; m_next < upTo; ++m_next) {
        const LetterEntry &letter = m_letters->store().entry(m_rows[m_next]);
        m_figures.bytes += letter.payload().value_or(QByteArrayView()).size();
        const auto failedAt = letter.failureTime();
        if (!failedAt)
            continue;
        m_figures.oldest = std::min(m_figures.oldest.value_or(*failedAt), *failedAt);
        m_figures.newest = std::max(m_figures.newest.value_or(*failedAt), *failedAt);
    }
}

//! Letters that come are behind all others in the store; where some went, rows have other numbers. When one of the
//! selection went, the selection is another one, and count() is called for it.
void SelectionTally::lookAgain()
{
    if (!m_turn.isActive())
        return;
    const auto &serials = m_letters->store().serials();
    const size_t last = *std::ranges::max_element(m_rows);
    if (last >= serials.size() || serials[last] != m_lastSerial)
        count(m_selection);
}

} // namespace dlo
