// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/redrive/history/resolvebar.h"

#include "journal/entries/journalrescues.h"
#include "session/session.h"
#include "views/common/dialogparts.h"
#include "views/common/style.h"
#include "views/redrive/history/unfinishedbatchpane.h"
#include "views/messages/message/verdictcontroller.h"
#include "views/review/redrivecontroller.h"
#include "views/common/text/entrytexts.h"
#include "views/common/text/visibletext.h"

#include <QBoxLayout>
#include <QPushButton>

using namespace Qt::StringLiterals;

namespace dlo {

ResolveBar::ResolveBar(QWidget *parent)
    : QWidget(parent)
    , m_single(new RedriveController(this))
    , m_known(wrappedLabel("unfinishedKnown"_L1, this))
    , m_reason(wrappedLabel("unfinishedReason"_L1, this))
    , m_findOut(plainButton("unfinishedFindOut"_L1, tr("Resolve…"), this))
    , m_arrived(plainButton("unfinishedArrived"_L1, {}, this))
    , m_notArrived(plainButton("unfinishedNotArrived"_L1, {}, this))
    , m_arrivedUpTo(plainButton("unfinishedArrivedUpTo"_L1, tr("Arrived up to this one…"), this))
{
    setObjectName("resolveBar"_L1);
    auto *buttons = nestedRow(style::gap);
    for (QPushButton *button : {m_findOut, m_arrived, m_notArrived, m_arrivedUpTo})
        buttons->addWidget(button);
    buttons->addWidget(m_reason, 1);
    buttons->addStretch();
    QVBoxLayout *column = innerColumn(this, style::smallGap);
    column->addWidget(m_known);
    column->addLayout(buttons);
    connect(m_findOut, &QPushButton::clicked, this, [this] { request(UnfinishedBatch::Mode::FindOut); });
    connect(m_arrived, &QPushButton::clicked, this, [this] { request(UnfinishedBatch::Mode::Sent); });
    connect(m_notArrived, &QPushButton::clicked, this, [this] { request(UnfinishedBatch::Mode::NotSent); });
    connect(m_arrivedUpTo, &QPushButton::clicked, this, &ResolveBar::askArrivedUpTo);
    connect(m_single, &RedriveController::ended, this, [this](const Verdict &verdict, const QString &connection) {
        auto message = sentences::ofVerdict(verdict);
        message.what = tr("%1: %2", "a dead letter, and what happened to it")
                           .arg(entrytexts::letterNameIn(m_session, verdict.letter), message.what);
        Q_EMIT notified(bannerKindOf(verdict), message);
        Q_EMIT resolved(verdict, connection);
    });
    hide();
}

void ResolveBar::setSession(Session *session)
{
    if (session == m_session)
        return;
    if (m_session) {
        m_session->disconnect(this);
        m_session->redriver().disconnect(this);
    }
    m_session = session;
    m_single->setSession(session);
    delete std::exchange(m_batch, nullptr);
    if (session) {
        m_batch = new UnfinishedBatchPane(session, this);
        layout()->addWidget(m_batch);
        connect(m_batch, &UnfinishedBatchPane::started, this, &ResolveBar::updateButtons);
        connect(m_batch, &UnfinishedBatchPane::finished, this, &ResolveBar::updateButtons);
        connect(m_batch, &UnfinishedBatchPane::finished, this, &ResolveBar::notified);
        connect(m_batch, &UnfinishedBatchPane::entryEnded, this,
                [this, id = session->profile().id](const Verdict &verdict) { Q_EMIT resolved(verdict, id); });
        connect(session, &Session::stateChanged, this, &ResolveBar::updateButtons);
        connect(&session->redriver(), &Redriver::busyChanged, this, &ResolveBar::updateButtons);
    }
    setEntries({});
}

void ResolveBar::setEntries(std::vector<JournalEntry> entries)
{
    m_entries = std::move(entries);
    updateTexts();
    updateButtons();
}

void ResolveBar::request(UnfinishedBatch::Mode mode)
{
    if (m_entries.size() > 1)
        m_batch->ask(m_entries, mode);
    else if (!m_entries.empty() && mode == UnfinishedBatch::Mode::FindOut)
        m_single->askToResolve(m_entries.front());
    else if (!m_entries.empty())
        m_single->askToSettle(m_entries.front(), mode == UnfinishedBatch::Mode::Sent);
}

QCoro::Task<> ResolveBar::askArrivedUpTo()
{
    if (m_entries.size() != 1 || !m_session)
        co_return;
    const QPointer batch(m_batch);
    const JournalEntry entry = m_entries.front();
    const QList<JournalEntry> all = m_session->policy().unfinished();
    const auto found = co_await ArrivalSplit::at(&m_session->journal(), entry, {all.cbegin(), all.cend()},
                                                 m_session->info().capabilities);
    if (!batch)
        co_return;
    if (!found)
        Q_EMIT notified(Banner::Kind::Error, sentences::ofError(found.error()));
    else if (const auto &split = *found)
        batch->ask(*split, entrytexts::letterNameIn(m_session, entry.letter));
    else
        Q_EMIT notified(Banner::Kind::Warning,
                        {tr("These messages were not sent in one order."), tr("Mark each one as sent or not sent.")});
}

QString ResolveBar::describe(const JournalEntry &entry) const
{
    QStringList parts{entrytexts::known(entry)};
    if (!entry.to.queue.isEmpty())
        parts.append(tr("Destination: %1").arg(sentences::destination(entry.to)));
    if (!entry.newTransactionId.isEmpty())
        parts.append((entry.letter.group.isEmpty() ? tr("Redrive ID: %1") : tr("New transaction ID: %1"))
                         .arg(visible(entry.newTransactionId)));
    return parts.join(u" · "_s);
}

void ResolveBar::updateTexts()
{
    const JournalEntry entry = m_entries.size() == 1 ? m_entries.front() : JournalEntry();
    m_known->setText(m_entries.size() == 1 ? describe(entry)
                                           : tr("%Ln action(s) are incomplete or have an unknown outcome.", nullptr,
                                                int(m_entries.size())));
    const bool rescue = rescueCodeOf(entry) != VerdictCode::None;
    const bool removal = !rescue && (entry.action == RedriveAction::Remove || entry.action == RedriveAction::Purge);
    const bool move = entry.action == RedriveAction::MoveAll;
    m_arrived->setText(move                               ? tr("Mark as started…")
                           : removal                      ? tr("Mark as deleted…")
                           : rescue || isKnownSent(entry) ? tr("Mark as handled…")
                                                          : tr("Mark as sent…"));
    m_arrivedUpTo->setVisible(
        std::ranges::any_of(m_entries, [](const JournalEntry &each) { return each.action != RedriveAction::Remove; }));
    m_notArrived->setText(move          ? tr("Mark as not started…")
                              : removal ? tr("Mark as not deleted…")
                                        : tr("Mark as not sent…"));
}

void ResolveBar::updateButtons()
{
    const bool isRunning = m_session && m_batch->isRunning();
    setVisible(isRunning || (m_session && !m_entries.empty()));
    if (!m_session)
        return;
    const bool any = !m_entries.empty() && !isRunning;
    const bool several = any && m_entries.size() > 1;
    const bool busy = any && !several && m_session->redriver().isBusy(m_entries.front().letter);
    const bool sent = any && std::ranges::all_of(m_entries, &isKnownSent);
    const QString why = several ? m_batch->whyNot(UnfinishedBatch::Mode::FindOut)
        : any                   ? entrytexts::whyNotFindOut(m_session, m_entries.front().letter)
                                : QString();
    const QString whyNotArrived = several ? m_batch->whyNot(UnfinishedBatch::Mode::Sent) : QString();
    m_findOut->setEnabled(any && why.isEmpty());
    m_arrived->setEnabled(any && !busy && whyNotArrived.isEmpty());
    m_arrived->setToolTip(whyNotArrived);
    m_arrivedUpTo->setEnabled(any && !busy && why.isEmpty() && !several
                              && ArrivalSplit::isPossible(m_entries.front(), m_session->info().capabilities));
    m_notArrived->setEnabled(any && !busy && !sent);
    m_notArrived->setToolTip(sent ? tr("The broker accepted the message. Only deleting the original is pending.")
                                  : QString());
    showLine(m_reason, why.isEmpty() ? QString() : tr("Cannot resolve: %1").arg(why));
}

} // namespace dlo
