// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "journal/journal.h"
#include "redrive/team/runprogress.h"

#include <QCoroTask>

namespace dlo {

class RedriveRunner;

//! What a member claims: one message, in all consumer groups, or a whole queue.
struct ClaimKey
{
    QString queue = {};
    QString message = {}; //!< empty: all

    [[nodiscard]] static ClaimKey of(const LetterKey &key);

    bool operator==(const ClaimKey &) const = default;
    friend size_t qHash(const ClaimKey &key, size_t seed = 0) { return qHashMulti(seed, key.queue, key.message); }
};

//! The claims of one colleague that are in the way.
struct ColleagueClaim
{
    QString who = {};
    QString computer = {};
    bool isUnfinished = false; //!< the outcome is unknown, or their program is silent. Only then can it be taken over.
    QSet<ClaimKey> keys = {}; //!< of those that were asked for
};

//! The team as sending needs it. It is a child of the journal that it guards. GUI thread.
class TeamGuard : public QObject
{
    Q_OBJECT
public:
    struct Request
    {
        QString broker = {}; //!< JournalEntry::broker
        QString holder = {}; //!< names the claims for release(). Empty: only look.
        QList<ClaimKey> keys = {};
        bool takesOver = false; //!< unfinished claims of colleagues
    };

    using QObject::QObject;

    //! Null unless the user is in a team that \a broker is shared with.
    [[nodiscard]] static TeamGuard *of(Journal *journal, const QString &broker);

    //! Brings the colleagues' actions into the journal, unless that was done a moment ago.
    virtual QCoro::Task<Result<void>> refresh() = 0;
    /*! Claims all keys, or none if it returns anything. Afterwards the journal has all that colleagues have done to
        these messages. */
    virtual QCoro::Task<Result<std::vector<ColleagueClaim>>> claim(Request request) = 0;
    //! Takes effect once the team has all finished actions.
    virtual void release(const QString &holder) = 0;

    //! Grows when this process has been suspended for so long that a colleague may have taken its claims over.
    [[nodiscard]] virtual int suspensions() = 0;

    //! Makes the progress of \a run known, to the overview also without a team.
    static void announce(Journal *journal, RedriveRunner &run);
    [[nodiscard]] virtual std::vector<RunProgress> colleagueRuns() const { return {}; }

private:
    virtual void follow(RedriveRunner & /*run*/) { }
    [[nodiscard]] virtual bool guards(const QString &broker) = 0;
};

} // namespace dlo
