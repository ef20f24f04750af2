// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/connections/updatedlabel.h"

#include "base/core/displaytime.h"
#include "session/fileconnection.h"
#include "session/session.h"
#include "views/common/style.h"

using namespace Qt::StringLiterals;

namespace dlo {

UpdatedLabel::UpdatedLabel(QWidget *parent)
    : QLabel(parent)
{
    setObjectName(u"bandReadAt"_s);
    setTextFormat(Qt::PlainText);
    setAccessibleDescription(tr("Last updated"));
    style::setMuted(this);
    connect(DisplayTime::notifier(), &DisplayTime::zoneChanged, this, &UpdatedLabel::updateText);
}

void UpdatedLabel::setSession(Session *session)
{
    if (m_session)
        m_session->disconnectFrom(this);
    m_session = session;
    if (session) {
        connect(session, &Session::dataChanged, this, &UpdatedLabel::updateText);
        connect(&session->loader(), &LetterLoader::changed, this, &UpdatedLabel::updateText);
        connect(&session->depth(), &DepthSampler::sampled, this, &UpdatedLabel::updateText);
    }
    updateText();
}

QSize UpdatedLabel::sizeHint() const
{
    const int width = qMax(fontMetrics().horizontalAdvance(tr("Not loaded yet")),
                           fontMetrics().horizontalAdvance(tr("Updated %1").arg(DisplayTime::minute(0))));
    return QLabel::sizeHint().expandedTo(QSize(width + style::smallGap, 0).grownBy(contentsMargins()));
}

void UpdatedLabel::updateText()
{
    setToolTip({});
    if (!m_session || isFileConnection(m_session->profile()))
        return clear();
    const EpochMs readAt
        = std::max({m_session->catalogue().readAt(), m_session->loader().readAt(), m_session->depth().succeededAt()});
    if (m_session->loader().state() == LetterLoader::State::Loading) {
        setText(tr("Loading…"));
    } else if (readAt == 0) {
        setText(tr("Not loaded yet"));
    } else {
        setText(tr("Updated %1").arg(DisplayTime::minute(readAt)));
        setToolTip(DisplayTime::dateAndMinute(readAt));
    }
}

} // namespace dlo
