// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/groups/letterfollower.h"

#include <algorithm>
#include <utility>

namespace dlo {

namespace {

constexpr qint64 soon = 50; // ms
constexpr qint64 longestRest = 5000; // ms
constexpr qint64 restFactor = 20; // little of one core, and few copies of the list, while a long one is being read
constexpr qint64 messagesPerRestMs = 50;

} // namespace

LetterFollower::LetterFollower(QObject *parent)
    : QObject(parent)
{
    m_delay.setSingleShot(true);
    connect(&m_delay, &QTimer::timeout, this, &LetterFollower::tell);
}

void LetterFollower::setLetters(LetterTableModel *letters)
{
    if (m_letters)
        m_letters->disconnect(this);
    m_letters = letters;
    m_line.clear();
    m_range = std::nullopt;
    m_running = false;
    m_rest = 0;
    if (letters) {
        if (!letters->filterError())
            m_line = letters->filter();
        m_range = letters->failedBetween();
        m_sortColumn = letters->sortColumn();
        m_sortOrder = letters->sortOrder();
        connect(letters, &LetterTableModel::orderChanged, this, &LetterFollower::noteOrder);
        connect(letters, &LetterTableModel::totalChanged, this, [this] { note(Content); });
        connect(letters, &LetterTableModel::dataChanged, this,
                [this](const QModelIndex &, const QModelIndex &, const QList<int> &roles) {
                    // With these roles, a cell has only been computed.
                    if (!roles.contains(LetterTableModel::PreviewRole)
                        && !roles.contains(LetterTableModel::RedrivesRole))
                        note(Content);
                });
        connect(letters, &LetterTableModel::busyChanged, this, [this] {
            if (m_due)
                schedule();
        });
    }
    request();
}

void LetterFollower::setParts(Parts parts)
{
    m_parts = parts;
}

void LetterFollower::setActive(bool active)
{
    m_active = active;
    if (active && m_due)
        schedule();
}

//! What a person asked for waits neither for a rest nor for what is being computed, which is late now.
void LetterFollower::request()
{
    m_due = true;
    m_isRequested = true;
    m_rest = 0;
    m_running = false;
    schedule();
}

LetterSnapshot LetterFollower::snapshot(LetterSnapshot::Of of) const
{
    return m_letters ? LetterSnapshot::of(*m_letters, of, m_line) : LetterSnapshot();
}

void LetterFollower::begin()
{
    m_running = true;
    m_due = false;
    m_isRequested = false;
    m_delay.stop();
    m_since.start();
}

void LetterFollower::end()
{
    m_running = false;
    m_rest = std::min(longestRest, m_since.elapsed() * restFactor);
    m_since.start();
    if (m_due)
        schedule();
}

//! A filter, a sort or newer letters were swapped in; a sort alone changes nothing of what is computed.
void LetterFollower::noteOrder()
{
    const QString line = m_letters->filterError() ? m_line : m_letters->filter();
    const bool filter = std::exchange(m_line, line) != line;
    const bool range = std::exchange(m_range, m_letters->failedBetween()) != m_letters->failedBetween();
    const bool column = std::exchange(m_sortColumn, m_letters->sortColumn()) != m_letters->sortColumn();
    const bool order = std::exchange(m_sortOrder, m_letters->sortOrder()) != m_letters->sortOrder();
    if (filter)
        note(Filter);
    if (range)
        note(Range);
    if (!filter && !range && !column && !order)
        note(Content);
}

void LetterFollower::note(Part part)
{
    if (!m_parts.testFlag(part))
        return;
    if (part == Content) {
        m_due = true;
        return schedule();
    }
    request();
}

void LetterFollower::schedule()
{
    if (!m_active || m_running)
        return;
    const qint64 forLength = m_samples && m_letters && !m_isRequested ? m_letters->total() / messagesPerRestMs : 0;
    const qint64 rest = std::max(m_rest, std::min(longestRest, forLength));
    const qint64 rested = m_since.isValid() ? m_since.elapsed() : rest;
    const qint64 wait = std::max(soon, rest - rested);
    if (!m_delay.isActive() || m_delay.remainingTime() > wait)
        m_delay.start(int(wait));
}

void LetterFollower::tell()
{
    if (m_letters && m_letters->isBusy())
        return; // busyChanged() comes
    if (m_due && m_active && !m_running)
        Q_EMIT due();
}

} // namespace dlo
