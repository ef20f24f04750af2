// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/unfinishedbatch.h"
#include "views/common/banner.h"

#include <QPointer>

class QPushButton;

namespace dlo {

class PlainLabel;
class RedriveController;
class Session;
class UnfinishedBatchPane;

//! Resolves unfinished actions, or records the user's answer about them. Hidden while it has none.
class ResolveBar final : public QWidget
{
    Q_OBJECT
public:
    explicit ResolveBar(QWidget *parent);

    void setSession(Session *session); //!< may be null
    //! \a entries are among the session's unfinished actions.
    void setEntries(std::vector<JournalEntry> entries);

Q_SIGNALS:
    void resolved(const dlo::Verdict &verdict, const QString &connection); //!< or tried to
    void notified(dlo::Banner::Kind kind, const dlo::sentences::Message &message);

private:
    void request(UnfinishedBatch::Mode mode);
    QCoro::Task<> askArrivedUpTo();
    [[nodiscard]] QString describe(const JournalEntry &entry) const;
    void updateTexts();
    void updateButtons();

    QPointer<Session> m_session;
    std::vector<JournalEntry> m_entries;
    RedriveController *m_single;
    UnfinishedBatchPane *m_batch = nullptr; //!< exists with the session
    PlainLabel *m_known;
    PlainLabel *m_reason;
    QPushButton *m_findOut;
    QPushButton *m_arrived;
    QPushButton *m_notArrived;
    QPushButton *m_arrivedUpTo;
};

} // namespace dlo
