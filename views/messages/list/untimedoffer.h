// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/job.h"
#include "messages/list/queuetail.h"

#include <QPointer>
#include <QPushButton>

#include <optional>

namespace dlo {

class Session;

/*! A time range cannot find messages that have no failure time. This explains that, and is the button that shows the
   end of the queue instead. objectName "lettersShowLast". */
class UntimedOffer final : public QPushButton
{
    Q_OBJECT
public:
    explicit UntimedOffer(QWidget *parent);

    void setSession(Session *session); //!< null: none
    //! The depth chart saw \a arrivals between \a from and \a to.
    void setArrivals(EpochMs from, EpochMs to, qint64 arrivals);
    //! Shows the button if it applies, and returns the explanation; empty unless the list is empty for this reason.
    QString reflect();

Q_SIGNALS:
    void accepted(); //!< the list shows the end of the queue

private:
    [[nodiscard]] qint64 arrivals() const;
    [[nodiscard]] bool knowsQueueOrder() const;
    void showTail();

    QPointer<Session> m_session;
    std::optional<std::pair<EpochMs, EpochMs>> m_range;
    qint64 m_arrivals = 0;
    LatestJob<QueueTail> m_finding;
};

} // namespace dlo
