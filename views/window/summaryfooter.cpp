// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/window/summaryfooter.h"

#include "base/core/displaytime.h"
#include "monitoring/dlq/dlqindex.h"
#include "messages/list/expirywatch.h"
#include "session/blockagewatch.h"
#include "session/session.h"
#include "views/common/dialogparts.h"
#include "views/common/namedparts.h"
#include "views/common/style.h"
#include "views/connections/consumers/blockedcell.h"
#include "views/redrive/runcard.h"
#include "views/common/text/blockagetexts.h"
#include "views/common/text/visibletext.h"

#include <QDateTime>
#include <QVBoxLayout>

using namespace Qt::StringLiterals;

namespace dlo {

SummaryFooter::SummaryFooter(Journal &journal, const RunCard &runCard, QWidget *parent)
    : QWidget(parent)
    , m_runCard(runCard)
    , m_latest(journal, nullptr)
    , m_blocked(namedWidget<BlockedCell>("summaryBlockage", this))
    , m_redrive(elidedLabel("summaryRedrive"_L1, this))
    , m_expiry(elidedLabel("summaryExpiry"_L1, this))
{
    QVBoxLayout *column = innerColumn(this, style::smallGap);
    m_blocked->hide();
    column->addWidget(m_blocked, 0, Qt::AlignLeading);
    connect(m_blocked, &BlockedCell::messageRequested, this, &SummaryFooter::blockingMessageRequested);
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
    updateBlockage();
    const bool isRunning = m_runCard.status().kind == RunStatus::Kind::Running;
    m_latest.setSuspended(isRunning);
    if (m_session)
        m_latest.setBroker(m_session->broker(), m_session->loader().query().queue.value_or(QString()));
    showLine(m_redrive, m_session && !isRunning ? redriveText() : QString());

    if (std::exchange(m_hasListChanged, false) || (m_session && m_session->loader().isDeferred()))
        findNextExpiry();
    showLine(m_expiry,
             m_nextExpiry > QDateTime::currentMSecsSinceEpoch() + ExpiryWatch::soon
                 ? tr("Next listed expiry: %1 %2", "a time and its zone")
                       .arg(DisplayTime::dateTime(*m_nextExpiry), DisplayTime::zoneName())
                 : QString());
}

void SummaryFooter::updateBlockage()
{
    if (!m_session)
        return m_blocked->hide();
    const LetterQuery &query = m_session->loader().query();
    const auto blockages = m_session->blockages().of(query.queue.value_or(QString()), query.group.value_or(QString()));
    if (blockages.empty())
        return m_blocked->hide();
    const EpochMs now = m_session->depth().now();
    QString text = blockagetexts::withGroup(blockages.front(), now);
    if (blockages.front().queue != query.queue)
        text = u"%1 · %2"_s.arg(visible(blockages.front().queue), text);
    m_blocked->setBlockages(blockages, text, now);
    m_blocked->show();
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
        parts << visible(verdict->text());
    return tr("Last redrive: %1").arg(parts.join(u" · "_s));
}

void SummaryFooter::findNextExpiry()
{
    // The first expiry of a partial list would pass for that of the queue.
    if (!m_session || m_session->loader().state() != LetterLoader::State::Complete) {
        m_expirySearch.cancel();
        const auto all = m_session && m_session->loader().isDeferred() ? m_session->index().history({}) : nullptr;
        m_nextExpiry
            = all && all->isComplete && !all->expiries.empty() ? std::optional(all->expiries.front()) : std::nullopt;
        return;
    }
    const auto find = [letters = m_session->letters().store().snapshot()] {
        std::optional<EpochMs> first;
        for (const LetterEntry &letter : *letters) {
            if (const auto deadline = letter.deadline(); deadline && (!first || deadline < first))
                first = deadline;
        }
        return std::make_optional(first);
    };
    m_expirySearch.start(this, find, [this](std::optional<EpochMs> first) {
        m_nextExpiry = first;
        refresh();
    });
}

} // namespace dlo
