// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/transactionalsender.h"
#include "redrive/send/action.h"
#include "redrive/send/sendwindow.h"

#include <QTimer>

namespace dlo {

/*! Sends a run's copies through a TransactionalSender, one transaction at a time, so that transactionproof.h can decide
    a lost response. Each transaction settles originals whose copies were accepted earlier: its witnesses. One more, the
    control, stays in the DLQ ahead of them. What does not fit is handed back, and the BatchSender pushes it. GUI
   thread. */
class TransactionChain
{
public:
    //! \a onReleased is called when originals are no longer held back.
    TransactionChain(SendWindow &window, std::function<void()> onReleased);

    //! Every action of the sender, in the order of sending.
    void add(const std::shared_ptr<Action> &action);
    //! Lets originals be settled as usual if no transaction is about to follow.
    void releaseUnneeded();
    //! The batch for send(), if one is due. \a actions: all that the sender has.
    [[nodiscard]] Batch next(const Batch &actions);
    //! Leaves each action Accepted, over, or still Checked. The caller keeps the chain alive.
    QCoro::Task<> send(Batch copies);

private:
    struct Originals
    {
        std::shared_ptr<Action> control = nullptr;
        Batch settled = {};
        QList<qint64> witnesses = {}; //!< entry IDs, among \c settled
    };

    [[nodiscard]] Originals chooseOriginals(const TransactionalSender &sender, const QString &dlq) const;
    QCoro::Task<> dispatch(const SendContext *context, Batch copies);
    QCoro::Task<std::optional<qint64>> record(Journal *journal, Batch copies, Originals originals, QString routes);
    QCoro::Task<> commit(const SendContext *context, Batch copies, Originals originals,
                         TransactionalSender::Draft draft);
    void holdBack(const Batch &copies);
    void pushFirst(const Batch &copies);
    void suspend();
    void releaseIf(const std::function<bool(const std::shared_ptr<Action> &)> &condition);

    SendWindow &m_window;
    std::function<void()> m_onReleased;
    Batch m_waiting; //!< Action::awaitsTransaction
    Batch m_held; //!< Action::isHeldBack
    QTimer m_holdTimer;
    qint64 m_previousWitness = 0;
    int m_toSkip = 0; //!< so many further actions are pushed without a draft
    bool m_isActive = false; //!< the latest draft was not refused
    bool m_isBusy = false;
};

} // namespace dlo
