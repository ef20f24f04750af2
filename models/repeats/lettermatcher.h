// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "core/secret.h"
#include "letters/letterstore.h"
#include "verification/copymatcher.h"
#include "letters/letterlist.h"

#include <QCoroTask>
#include <QObject>

#include <deque>
#include <functional>
#include <memory>
#include <vector>

class QThreadPool;

namespace dlo {

/*! Looks for what was sent among dead letters (CopyMatcher), on a worker: there may be a hundred thousand of the one
   and a million of the other, and the content of some has to be hashed. What is asked is done in its order, one thing
   after another. GUI thread. */
class LetterMatcher : public QObject
{
    Q_OBJECT
public:
    struct Match
    {
        CopyIndex::Copy sent = {};
        MatchedBy by = MatchedBy::TransactionId;
        LetterStore::Entry letter = {};
    };

    //! \a pool must outlive this; null is the global one.
    explicit LetterMatcher(QThreadPool *pool, QObject *parent = nullptr);

    //! Looks for these from now on.
    void follow(std::vector<CopyIndex::Copy> sent);
    //! Leaves those alone that were sent earlier.
    void forgetBefore(EpochMs at);
    //! What is found is told, and not looked for any more.
    void take(LetterList letters, CopyMatcher::Rules rules);

    [[nodiscard]] bool isBusy() const { return m_working; }

Q_SIGNALS:
    void found(const std::vector<dlo::LetterMatcher::Match> &matches); //!< at least one

private:
    using State = CopyMatcher;
    using Work = std::function<std::vector<Match>(State &)>;
    void add(Work work);
    QCoro::Task<void> workOff();

    QThreadPool *m_pool;
    std::shared_ptr<State> m_state; //!< of the worker while it works
    std::deque<Work> m_work;
    bool m_working = false;
};

} // namespace dlo
