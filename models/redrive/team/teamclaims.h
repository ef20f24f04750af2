// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/overrides.h"
#include "redrive/team/teamguard.h"

#include <QPointer>

namespace dlo {

struct Capabilities;
struct RedrivePlan;

/*! The messages that a run or a single action has claimed from the team, for as long as this lives. Without a team it
    allows everything. Made by std::make_shared. GUI thread. */
class TeamClaims : public std::enable_shared_from_this<TeamClaims>
{
public:
    //! These \a rows of \a plan are claimed with the first messages, so that a run waits for the database once.
    explicit TeamClaims(std::shared_ptr<const RedrivePlan> plan = nullptr, std::vector<quint32> rows = {});
    ~TeamClaims();
    Q_DISABLE_COPY_MOVE(TeamClaims)

    //! Whole queues are claimed where IDs shift as messages leave, and for very many \a messages.
    [[nodiscard]] static bool claimsQueues(const Capabilities &can, size_t messages);
    [[nodiscard]] static ClaimKey keyOf(const LetterKey &message, bool claimsQueue);

    //! Fails with the name of VerdictCode::ClaimedByColleague or TeamUnreachable.
    QCoro::Task<Result<void>> add(Journal *journal, QString broker, const Capabilities &can,
                                  std::vector<LetterKey> messages, Overrides overrides);
    //! Nothing more may be sent under these claims: see TeamGuard::suspensions().
    [[nodiscard]] bool isLapsed() const { return m_guard && m_guard->suspensions() != m_suspensions; }

private:
    std::shared_ptr<const RedrivePlan> m_plan;
    std::vector<quint32> m_rows;
    QPointer<TeamGuard> m_guard;
    QString m_holder;
    int m_suspensions = 0;
    QSet<ClaimKey> m_held;
    bool m_goesWithout = false; //!< the database is unreachable, and the user has allowed that
};

} // namespace dlo
