// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "watch/alertlog.h"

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

AlertLog::~AlertLog() = default;

QCoro::Task<Result<void>> AlertLog::load()
{
    const QPointer self(this);
    auto kept = co_await m_journal.alerts(int(most));
    if (!self)
        co_return fail({.kind = ErrorKind::Cancelled});
    if (!kept)
        co_return fail(kept.error());
    for (auto &alert : *kept) {
        if (line(alert.id))
            continue;
        m_lines.push_back({.alert = std::move(alert), .added = true});
        m_lines.back().endWritten = m_lines.back().alert.endedAt.has_value();
        m_lines.back().acknowledgedWritten = m_lines.back().alert.acknowledgedAt.has_value();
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

const AlertRecord *AlertLog::find(qint64 id) const
{
    const auto found = std::ranges::find(m_lines, id, [](const Line &each) { return each.alert.id; });
    return found == m_lines.end() ? nullptr : &found->alert;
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
        if (each.endWritten && (!each.alert.acknowledgedAt || each.acknowledgedWritten))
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

void AlertLog::write()
{
    if (!std::exchange(m_writing, true))
        QCoro::connect(writeAll(), this, [] { });
}

QCoro::Task<void> AlertLog::writeAll()
{
    const QPointer self(this);
    bool wrote = true;
    while (wrote) {
        wrote = false;
        const auto written = co_await writeNext(&wrote);
        if (!self)
            co_return;
        if (!written) {
            m_writing = false; // the next alert tries again, with all that is not there yet
            Q_EMIT failed(written.error());
            co_return;
        }
    }
    m_writing = false;
}

//! The oldest first. What changes while it is written is found again by its id.
QCoro::Task<Result<void>> AlertLog::writeNext(bool *wrote)
{
    const QPointer self(this);
    for (auto at = m_lines.size(); at-- > 0;) {
        auto &next = m_lines[at];
        const auto id = next.alert.id;
        if (!next.added) {
            const auto kept = co_await m_journal.addAlert(next.alert);
            if (!self || !kept)
                co_return fail(kept ? Error{.kind = ErrorKind::Cancelled} : kept.error());
            if (auto *added = line(id)) {
                added->added = true;
                added->alert.id = *kept;
            }
            *wrote = true;
            Q_EMIT keptAs(id, *kept);
            co_return {};
        }
        const bool ends = next.alert.endedAt && !next.endWritten;
        const bool acknowledges = next.alert.acknowledgedAt && !next.acknowledgedWritten;
        if (!ends && !acknowledges)
            continue;
        Result<void> written;
        if (ends)
            written = co_await m_journal.endAlert(id, *next.alert.endedAt);
        else
            written = co_await m_journal.acknowledgeAlert(id, next.alert.note, *next.alert.acknowledgedAt);
        if (!self)
            co_return fail({.kind = ErrorKind::Cancelled});
        // Somebody else was first, or it is in a journal that was put aside: trying again changes nothing.
        if (!written && written.error().kind != ErrorKind::Conflict && written.error().kind != ErrorKind::NotFound)
            co_return written;
        if (auto *done = line(id))
            (ends ? done->endWritten : done->acknowledgedWritten) = true;
        *wrote = true;
        co_return {};
    }
    co_return {};
}

} // namespace dlo
