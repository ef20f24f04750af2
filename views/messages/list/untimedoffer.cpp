// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/messages/list/untimedoffer.h"

#include "session/session.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

UntimedOffer::UntimedOffer(QWidget *parent)
    : QPushButton(parent)
{
    setObjectName(u"lettersShowLast"_s);
    connect(this, &QPushButton::clicked, this, &UntimedOffer::showTail);
    hide();
}

void UntimedOffer::setSession(Session *session)
{
    if (m_session)
        m_session->letters().disconnect(this);
    m_session = session;
    const auto forget = [this] {
        m_range.reset();
        m_finding.cancel();
    };
    forget();
    if (session) // the arrivals were those of another queue
        connect(&session->letters(), &QAbstractItemModel::modelReset, this, forget);
}

void UntimedOffer::setArrivals(EpochMs from, EpochMs to, qint64 arrivals)
{
    m_range = {from, to};
    m_arrivals = arrivals;
}

qint64 UntimedOffer::arrivals() const
{
    return m_range && m_range == m_session->letters().failedBetween() ? m_arrivals : 0;
}

//! Several queues or the partitions of a topic have no common order, and a list that is still loading has no end.
bool UntimedOffer::knowsQueueOrder() const
{
    return m_session->loader().hasWholeRange() && m_session->letters().store().counts().size() == 1
        && m_session->policy().partitionKind() != PartitionKind::Number;
}

QString UntimedOffer::reflect()
{
    const LetterTableModel *letters = m_session ? &m_session->letters() : nullptr;
    // With a filter text, the unknown value may be another one.
    if (!letters || letters->rowCount() > 0 || letters->untested() == 0 || !letters->failedBetween()
        || !letters->filter().isEmpty() || letters->rangeUsesSendTime()) {
        hide();
        return {};
    }
    QString text
        = tr("No matches in this time range: %Ln message(s) have no failure time.", nullptr, int(letters->untested()));
    const auto count = int(std::min<qint64>(arrivals(), letters->total()));
    const bool isOffered = count > 0 && knowsQueueOrder();
    if (isOffered) {
        text += u'\n'
            + tr("The DLQ grew by %L1 in this range. Unless others arrived later, they are at the end of the queue.")
                  .arg(arrivals());
        setText(tr("Show the last %Ln in queue order", nullptr, count));
    }
    setVisible(isOffered);
    return text;
}

void UntimedOffer::showTail()
{
    if (!m_session)
        return;
    m_finding.start(
        this,
        [letters = m_session->letters().store().snapshot(), count = arrivals()] { return QueueTail(*letters, count); },
        [this](const QueueTail &tail) {
            if (!m_session || arrivals() == 0) // the range has changed meanwhile
                return;
            m_session->letters().setTail(tail);
            Q_EMIT accepted();
        });
}

} // namespace dlo
