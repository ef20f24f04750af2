// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/unfinishedbatch.h"
#include "views/common/banner.h"

#include <QWidget>

class QProgressBar;
class QPushButton;

namespace dlo {

struct CarefulQuestion;
class Session;

/*! Handles several unfinished actions at once: asks once, shows the progress with a Stop button, and sums up. Visible
   only while it runs; destroying it stops the batch. */
class UnfinishedBatchPane final : public QWidget
{
    Q_OBJECT
public:
    UnfinishedBatchPane(Session *session, QWidget *parent);

    //! Opens the confirmation, objectName "batchDialog".
    void ask(const std::vector<JournalEntry> &entries, UnfinishedBatch::Mode mode);
    //! The same for "arrived up to this one". \a name: of that message.
    void ask(const ArrivalSplit &split, const QString &name);
    [[nodiscard]] bool isRunning() const { return m_batch != nullptr; }
    //! Why \a mode is not possible now; empty: it is.
    [[nodiscard]] QString whyNot(UnfinishedBatch::Mode mode) const;

Q_SIGNALS:
    void started();
    void entryEnded(const dlo::Verdict &verdict);
    void finished(dlo::Banner::Kind kind, const dlo::sentences::Message &summary);

private:
    [[nodiscard]] static CarefulQuestion question(const std::vector<JournalEntry> &entries, UnfinishedBatch::Mode mode);
    [[nodiscard]] static sentences::Message summaryText(const UnfinishedBatch::Summary &summary,
                                                        UnfinishedBatch::Mode mode);
    using Work = std::function<QCoro::Task<UnfinishedBatch::Summary>(UnfinishedBatch &)>;
    QCoro::Task<void> run(qsizetype count, UnfinishedBatch::Mode mode, Work work);

    QPointer<Session> m_session;
    QProgressBar *m_progress;
    QPushButton *m_stop;
    UnfinishedBatch *m_batch = nullptr;
};

} // namespace dlo
