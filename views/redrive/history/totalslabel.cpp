// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/redrive/history/totalslabel.h"

#include "journal/trash/journalarchive.h"
#include "views/common/style.h"

#include <QElapsedTimer>

using namespace Qt::StringLiterals;

namespace dlo {

TotalsLabel::TotalsLabel(JournalArchive &archive, QWidget *parent)
    : PlainLabel(QString(), Fit::Elide, parent)
    , m_archive(&archive)
{
    setObjectName("historyTotals"_L1);
    setAccessibleDescription(tr("Totals"));
    style::setMuted(this);
}

TotalsLabel::~TotalsLabel()
{
    m_stop.request_stop();
}

void TotalsLabel::setShown(const ShownHistory &shown)
{
    if (std::exchange(m_shown, shown) == shown)
        return;
    setText(tr("Counting…"));
    count();
}

void TotalsLabel::refresh()
{
    if (m_shown && m_pause.hasExpired())
        count();
}

QCoro::Task<> TotalsLabel::count()
{
    m_stop.request_stop();
    m_stop = std::stop_source();
    const std::stop_token stop = m_stop.get_token(); // The destructor stops it too.
    const ShownHistory shown = m_shown.value_or(ShownHistory());
    m_pause = QDeadlineTimer(QDeadlineTimer::Forever);
    QElapsedTimer timer;
    timer.start();
    const auto totals = co_await historyTotals(m_archive, shown, stop);
    if (stop.stop_requested())
        co_return;
    // Counting a large journal occupies it, and a run may need it for sending.
    constexpr qint64 longCountMs = 250;
    m_pause.setRemainingTime(timer.hasExpired(longCountMs) ? 20 * timer.elapsed() : 0);
    if (!totals)
        co_return setText(tr("The messages could not be counted."));
    const QLocale locale;
    QStringList parts{tr("%1 redriven · %2 deleted · %3 failed again · %4 unknown")
                          .arg(locale.toString(totals->redriven), locale.toString(totals->deleted),
                               locale.toString(totals->failedAgain), locale.toString(totals->unknown))};
    if (totals->queueActions > 0)
        parts += tr("%Ln action(s) on a whole queue", nullptr, int(totals->queueActions));
    const QString counts = parts.join(u" · "_s);
    const bool isSelection = shown.actions && shown.actions->size() > 1;
    setText(isSelection ? tr("Messages of the selected actions: %1").arg(counts) : tr("Messages: %1").arg(counts));
}

} // namespace dlo
