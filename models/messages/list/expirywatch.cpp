// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/list/expirywatch.h"

#include "messages/list/lettertablemodel.h"

#include <QDateTime>
#include <QFuture>

#include <algorithm>
#include <utility>

namespace dlo {

using namespace std::chrono_literals;

ExpiryWatch::ExpiryWatch(QObject *parent)
    : QObject(parent)
    , m_clock(&QDateTime::currentMSecsSinceEpoch)
{
    m_delay.setSingleShot(true);
    m_delay.setInterval(300ms);
    m_minute.setInterval(1min);
    connect(&m_delay, &QTimer::timeout, this, &ExpiryWatch::look);
    connect(&m_minute, &QTimer::timeout, this, &ExpiryWatch::look);
}

ExpiryWatch::Figures ExpiryWatch::Figures::of(const EntryList &letters, EpochMs now, bool overdue)
{
    Figures figures;
    for (const auto &entry : letters) {
        const auto at = entry.deadline();
        if (!at || (*at <= now && !overdue) || *at > now + soon)
            continue;
        ++figures.letters;
        figures.first = std::min(figures.first.value_or(*at), *at);
    }
    return figures;
}

void ExpiryWatch::setLetters(LetterTableModel *letters)
{
    if (m_letters)
        m_letters->disconnect(this);
    m_letters = letters;
    if (letters) {
        connect(letters, &LetterTableModel::expiryKnown, this, [this] { m_delay.start(); });
        connect(letters, &LetterTableModel::totalChanged, this, [this] {
            if (m_letters->knowsExpiry() && !m_delay.isActive())
                m_delay.start();
        });
    }
    look();
}

void ExpiryWatch::setCountsOverdue(bool counts)
{
    if (std::exchange(m_countsOverdue, counts) != counts)
        look();
}

void ExpiryWatch::setClock(std::function<EpochMs()> clock)
{
    m_clock = std::move(clock);
    look();
}

EpochMs ExpiryWatch::now() const
{
    return m_letters ? m_letters->decoder().clock().fromLocal(m_clock()) : m_clock();
}

void ExpiryWatch::look()
{
    m_job.cancel();
    m_delay.stop();
    if (!m_letters || !m_letters->knowsExpiry()) {
        m_minute.stop();
        return take({});
    }
    m_minute.start();
    m_job.start(
        this,
        [letters = m_letters->store().snapshot(), now = now(), overdue = m_countsOverdue](const std::atomic_bool &) {
            return std::optional(Figures::of(*letters, now, overdue));
        },
        [this](const Figures &figures) { take(figures); });
}

void ExpiryWatch::take(const Figures &figures)
{
    if (std::exchange(m_figures, figures) != figures || figures.letters > 0)
        Q_EMIT changed();
}

} // namespace dlo
