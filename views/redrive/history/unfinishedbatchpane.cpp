// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/redrive/history/unfinishedbatchpane.h"

#include "session/session.h"
#include "views/common/dialogparts.h"
#include "views/common/namedparts.h"
#include "views/review/send/questiondialog.h"
#include "views/common/text/entrytexts.h"

#include <QHBoxLayout>
#include <QProgressBar>
#include <QPushButton>

#include <algorithm>
#include <utility>

using namespace Qt::StringLiterals;

namespace dlo {

UnfinishedBatchPane::UnfinishedBatchPane(Session *session, QWidget *parent)
    : QWidget(parent)
    , m_session(session)
    , m_progress(namedWidget<QProgressBar>("batchProgress"_L1, tr("Progress"), this))
    , m_stop(plainButton("batchStop"_L1, tr("Stop"), this))
{
    m_progress->setFormat(u"%v / %m"_s);
    auto *row = innerRow(this);
    row->addWidget(m_progress, 1);
    row->addWidget(m_stop);
    hide();
}

QString UnfinishedBatchPane::whyNot(UnfinishedBatch::Mode mode) const
{
    // "Did not arrive" only writes the journal; the other two may send or remove.
    return mode == UnfinishedBatch::Mode::NotSent ? QString() : entrytexts::whyNotFindOut(m_session, {});
}

CarefulQuestion UnfinishedBatchPane::question(const std::vector<JournalEntry> &entries, UnfinishedBatch::Mode mode)
{
    const int count = int(entries.size());
    CarefulQuestion question{.name = u"batch"_s, .title = tr("Unfinished actions")};
    switch (mode) {
    case UnfinishedBatch::Mode::FindOut:
        question.subject = tr("Resolve %1 actions?").arg(count);
        question.lines
            = {tr("Checks each action with the broker, oldest first, and completes it if possible."),
               tr("A message is sent again only if it is proven absent or the broker would recognise a duplicate.")};
        question.confirm = tr("&Resolve");
        break;
    case UnfinishedBatch::Mode::Sent:
        question.subject = tr("Mark %1 actions as sent?").arg(count);
        question.lines
            = {tr("Nothing is sent. The dead letters of republish and delete actions are deleted now; other actions "
                  "are only closed."),
               tr("A message that did not arrive will be missing from the destination. Its only copy is then in the "
                  "trash, if that has its payload. Check the destination first.")};
        question.confirm = tr("Mark as &sent");
        break;
    case UnfinishedBatch::Mode::NotSent:
        question.subject = tr("Mark %1 actions as not sent?").arg(count);
        question.lines
            = {tr("Closes the actions so that their dead letters can be sent again. Nothing is sent now."),
               tr("If a message did arrive, sending it again delivers it twice. Check the destination first.")};
        if (const auto sent = std::ranges::count_if(entries, &isKnownSent); sent > 0)
            question.lines.append(tr("Confirmed as sent and left open: %1.").arg(sent));
        question.confirm = tr("Mark as &not sent");
        break;
    }
    return question;
}

void UnfinishedBatchPane::ask(const std::vector<JournalEntry> &entries, UnfinishedBatch::Mode mode)
{
    if (!m_session || isRunning())
        return;
    auto asked = question(entries, mode);
    asked.whyNot = [this, mode] { return whyNot(mode); };
    auto *dialog = new QuestionDialog(asked, m_session, this); // deletes itself when closed
    connect(dialog, &ConfirmationDialog::confirmed, this, [this, entries, mode] {
        run(std::ssize(entries), mode, [entries, mode](UnfinishedBatch &batch) {
            return mode == UnfinishedBatch::Mode::FindOut ? batch.resolve(entries) : batch.run(entries, mode);
        });
    });
    dialog->open();
}

void UnfinishedBatchPane::ask(const ArrivalSplit &split, const QString &name)
{
    if (!m_session || isRunning())
        return;
    const CarefulQuestion asked{
        .name = u"batch"_s,
        .title = tr("Unfinished actions"),
        .subject = tr("Is this the last message that arrived? %1").arg(name),
        .lines = {tr("Marked as sent, and their dead letters deleted: %1. Marked as not sent, to be sent again: %2.")
                      .arg(split.arrived.size())
                      .arg(split.missing.size()),
                  tr("This holds only if the consumer has processed all that arrived. "
                     "A wrong answer leaves messages out or delivers them twice.")},
        .confirm = tr("&Mark"),
        .whyNot = [this] { return whyNot(UnfinishedBatch::Mode::Sent); }};
    auto *dialog = new QuestionDialog(asked, m_session, this);
    connect(dialog, &ConfirmationDialog::confirmed, this, [this, split] {
        run(std::ssize(split.arrived) + std::ssize(split.missing),
            split.missing.empty() ? UnfinishedBatch::Mode::Sent : UnfinishedBatch::Mode::NotSent,
            [split](UnfinishedBatch &batch) { return batch.settle(split); });
    });
    dialog->open();
}

sentences::Message UnfinishedBatchPane::summaryText(const UnfinishedBatch::Summary &summary, UnfinishedBatch::Mode mode)
{
    const auto all = summary.closed + summary.stillOpen + summary.knownSent + summary.notStarted;
    QStringList what{tr("Closed: %1 of %2.").arg(summary.closed).arg(all)};
    if (summary.returned > 0)
        what.append(tr("Originals that had returned to the DLQ and were deleted again: %1.").arg(summary.returned));
    if (summary.stillOpen > 0)
        what.append(tr("Still open: %1.").arg(summary.stillOpen));
    if (summary.knownSent > 0)
        what.append(tr("Confirmed as sent and left open: %1.").arg(summary.knownSent));
    if (summary.notStarted > 0)
        what.append(tr("Not started: %1.").arg(summary.notStarted));
    QStringList next;
    if (mode == UnfinishedBatch::Mode::NotSent && summary.closed > 0)
        next.append(tr("Resume the run or send the dead letters again."));
    if (summary.stillOpen + summary.knownSent > 0)
        next.append(tr("Select a message to see why it is still open."));
    return {what.join(u' '), next.join(u' ')};
}

QCoro::Task<void> UnfinishedBatchPane::run(qsizetype count, UnfinishedBatch::Mode mode, Work work)
{
    if (!m_session || isRunning())
        co_return;
    const QPointer<UnfinishedBatchPane> self(this);
    m_batch = new UnfinishedBatch(m_session->redriver(), m_session->journal(), this);
    connect(m_stop, &QPushButton::clicked, m_batch, [this] {
        m_batch->stop();
        m_stop->setEnabled(false);
    });
    connect(m_batch, &UnfinishedBatch::reported, this, [this](const UnfinishedBatch::Report &report) {
        m_progress->setValue(m_progress->value() + 1);
        if (report.status != UnfinishedBatch::Status::KnownSent)
            Q_EMIT entryEnded(report.verdict);
    });
    connect(m_batch, &UnfinishedBatch::searched, this,
            [this](const ReturnedOriginals &, qsizetype entries) { m_progress->setMaximum(int(entries)); });
    m_progress->setRange(0, int(count));
    m_progress->setValue(0);
    m_stop->setEnabled(true);
    show();
    Q_EMIT started();
    const auto summary = co_await work(*m_batch);
    if (!self)
        co_return;
    delete std::exchange(m_batch, nullptr);
    hide();
    Q_EMIT finished(summary.stillOpen + summary.knownSent + summary.notStarted == 0 ? Banner::Kind::Success
                                                                                    : Banner::Kind::Warning,
                    summaryText(summary, mode));
}

} // namespace dlo
