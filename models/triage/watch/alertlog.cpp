// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/watch/alertlog.h"

#include "journal/journal.h"

#include <QPointer>

#include <algorithm>
#include <utility>

namespace dlo {

AlertLog::AlertLog(Journal &journal, QObject *parent)
    : QObject(parent)
    , m_journal(journal)
{
    connect(&journal, &Journal::openErrorChanged, this, [this] {
        if (!m_journal.openError())
            write();
    });
}

QCoro::Task<Result<void>> AlertLog::load()
{
    const QPointer self(this);
    const auto kept = co_await m_journal.alerts(int(most));
    if (!self)
        co_return fail({.kind = ErrorKind::Cancelled});
    if (!kept)
        co_return fail(kept.error());
    for (const auto &alert : *kept) {
        if (!line(alert.id))
            m_lines.push_back({alert, true, alert.endedAt.has_value(), alert.acknowledgedAt.has_value()});
    }
    std::ranges::stable_sort(m_lines, std::ranges::greater(), [](const Line &each) { return each.alert.at; });
    Q_EMIT changed();
    co_return {};
}

AlertLog::Line *AlertLog::line(qint64 id)
{
    const auto found = std::ranges::find(m_lines, id, [](const Line &each) { return each.alert.id; });
    return found == m_lines.end() ? nullptr : &*found;
}

std::vector<AlertRecord> AlertLog::alerts() const
{
    std::vector<AlertRecord> alerts;
    alerts.reserve(m_lines.size());
    for (const auto &each : m_lines)
        alerts.push_back(each.alert);
    return alerts;
}

void AlertLog::add(const AlertRecord &alert)
{
    m_lines.insert(m_lines.begin(), {.alert = alert});
    // The oldest go that are over and written.
    for (auto at = m_lines.size(); at-- > most;) {
        const auto &each = m_lines[at];
        if (each.endWritten && !each.needsAcknowledgement())
            m_lines.erase(m_lines.begin() + qsizetype(at));
    }
    write();
    Q_EMIT changed();
}

void AlertLog::end(qint64 id, EpochMs at)
{
    auto *ended = line(id);
    if (!ended || ended->alert.endedAt)
        return;
    ended->alert.endedAt = at;
    write();
    Q_EMIT changed();
}

void AlertLog::acknowledge(qint64 id, const QString &note, EpochMs at)
{
    auto *acknowledged = line(id);
    if (!acknowledged || acknowledged->alert.acknowledgedAt)
        return;
    acknowledged->alert.acknowledgedAt = at;
    acknowledged->alert.note = note;
    write();
    Q_EMIT changed();
}

//! One change at a time, the oldest alert first. What changes meanwhile is found again by its id.
QCoro::Task<void> AlertLog::write()
{
    if (std::exchange(m_writing, true))
        co_return;
    const QPointer self(this);
    Result<void> written;
    while (written) {
        const auto next = std::find_if(m_lines.rbegin(), m_lines.rend(), [](const Line &each) {
            return !each.added || each.needsEnd() || each.needsAcknowledgement();
        });
        if (next == m_lines.rend())
            break;
        auto writing = next->added ? writeChange(*next) : writeNew(next->alert);
        written = co_await writing;
        if (!self)
            co_return;
    }
    m_writing = false; // after an error, the next alert tries again with all that is not there yet
    if (!written)
        Q_EMIT failed(written.error());
}

QCoro::Task<Result<void>> AlertLog::writeNew(AlertRecord alert)
{
    const QPointer self(this);
    const auto kept = co_await m_journal.addAlert(alert);
    if (!self || !kept)
        co_return fail(kept.error_or(Error{.kind = ErrorKind::Cancelled}));
    if (auto *added = line(alert.id)) {
        added->added = true;
        added->alert.id = *kept;
    }
    Q_EMIT keptAs(alert.id, *kept);
    co_return {};
}

QCoro::Task<Result<void>> AlertLog::writeChange(Line next)
{
    const QPointer self(this);
    const AlertRecord &alert = next.alert;
    auto writing = next.needsEnd() ? m_journal.endAlert(alert.id, *alert.endedAt)
                                   : m_journal.acknowledgeAlert(alert.id, alert.note, *alert.acknowledgedAt);
    const auto written = co_await writing;
    // Somebody else was first, or it is in a journal that was put aside: trying again changes nothing.
    if (!written && written.error().kind != ErrorKind::Conflict && written.error().kind != ErrorKind::NotFound)
        co_return written;
    if (auto *done = self ? line(alert.id) : nullptr)
        (next.needsEnd() ? done->endWritten : done->acknowledgedWritten) = true;
    co_return {};
}

} // namespace dlo
