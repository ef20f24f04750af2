// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/window/summaryfooter.h"

#include "core/displaytime.h"
#include "letters/expirywatch.h"
#include "session/session.h"
#include "views/common/dialogparts.h"
#include "views/common/style.h"
#include "views/redrive/runcard.h"

#include <QDateTime>
#include <QThreadPool>
#include <QVBoxLayout>

using namespace Qt::StringLiterals;

namespace dlo {

SummaryFooter::SummaryFooter(Journal &journal, const RunCard &runCard, QWidget *parent)
    : QWidget(parent)
    , m_runCard(runCard)
    , m_latest(journal, nullptr)
    , m_redrive(elidedLabel("summaryRedrive"_L1, this))
    , m_expiry(elidedLabel("summaryExpiry"_L1, this))
{
    QVBoxLayout *column = innerColumn(this, style::smallGap);
    for (PlainLabel *line : {m_redrive, m_expiry}) {
        style::setMuted(line);
        line->hide();
        column->addWidget(line);
    }
    m_latest.includeServerSide();
    connect(&m_latest, &LatestRedrive::changed, this, &SummaryFooter::refresh);
    connect(&m_tick, &QTimer::timeout, this, &SummaryFooter::refresh);
}

void SummaryFooter::setSession(Session *session)
{
    if (m_session)
        m_session->disconnectFrom(this);
    m_session = session;
    const auto reload = [this] {
        m_hasListChanged = true;
        refresh();
    };
    if (session) {
        connect(&session->loader(), &LetterLoader::changed, this, reload);
        connect(&session->letters(), &LetterTableModel::totalChanged, this, [this] { m_hasListChanged = true; });
    }
    reload();
}

void SummaryFooter::showEvent(QShowEvent * /*event*/)
{
    m_tick.start(1000);
    refresh();
}

void SummaryFooter::hideEvent(QHideEvent * /*event*/)
{
    m_tick.stop();
    m_latest.setSuspended(true);
}

void SummaryFooter::refresh()
{
    if (!isVisible())
        return;
    const bool isRunning = m_runCard.status().kind == RunStatus::Kind::Running;
    m_latest.setSuspended(isRunning);
    if (m_session)
        m_latest.setBroker(m_session->broker(), m_session->loader().query().queue.value_or(QString()));
    showLine(m_redrive, m_session && !isRunning ? redriveText() : QString());

    if (std::exchange(m_hasListChanged, false))
        findNextExpiry();
    showLine(m_expiry,
             m_nextExpiry > QDateTime::currentMSecsSinceEpoch() + ExpiryWatch::soon
                 ? tr("Next listed expiry: %1 %2", "a time and its zone")
                       .arg(DisplayTime::dateTime(*m_nextExpiry), DisplayTime::zoneName())
                 : QString());
}

QString SummaryFooter::redriveText() const
{
    const auto &last = m_latest.summary();
    if (!last || m_runCard.reports(last->id()))
        return {};
    QStringList parts{DisplayTime::dateAndMinute(last->run.at),
                      last->run.action == RedriveAction::MoveAll ? tr("Server-side redrive")
                                                                 : runstatus::outcome(*last)};
    if (const auto verdict = last->verdict())
        parts << verdict->text();
    return tr("Last redrive: %1").arg(parts.join(u" · "_s));
}

void SummaryFooter::findNextExpiry()
{
    // The first expiry of a partial list would pass for that of the queue.
    if (!m_session || m_session->loader().state() != LetterLoader::State::Complete) {
        m_expirySearch.cancel();
        return m_nextExpiry.reset();
    }
    const auto find = [letters = m_session->letters().store().snapshot()](const std::atomic_bool &) {
        std::optional<EpochMs> first;
        for (const LetterEntry &letter : *letters) {
            if (const auto deadline = letter.deadline(); deadline && (!first || deadline < first))
                first = deadline;
        }
        return std::make_optional(first);
    };
    m_expirySearch.start(*QThreadPool::globalInstance(), this, find, [this](std::optional<EpochMs> first) {
        m_nextExpiry = first;
        refresh();
    });
}

} // namespace dlo
