// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/common/sessioncontroller.h"

#include <QCoroTask>
#include <QHash>
#include <QTimer>

namespace dlo {

//! Tells the list after how many redrives each message has failed again, from the message itself and from the journal.
class RepeatBadges final : public SessionController
{
    Q_OBJECT
public:
    RepeatBadges(Workspace &workspace, QObject *parent);

    void refreshSoon(); //!< the journal may have more repeat failures

private:
    void sessionChanged() override;
    QCoro::Task<void> refresh();
    void apply(const QHash<LetterKey, int> &counts);

    QHash<LetterKey, int> m_counts;
    QTimer m_delay;
};

} // namespace dlo
