// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/window/limitationnotice.h"

#include "session/session.h"
#include "views/common/namedparts.h"

#include <QAction>

using namespace Qt::StringLiterals;

namespace dlo {

LimitationNotice::LimitationNotice(QWidget *parent)
    : Banner(parent)
    , m_retry(namedAction("actionCheckAgain", tr("Check again"), tr("Check whether the broker is fully available now"),
                          this))
{
    setObjectName(u"limitationNotice"_s);
    connect(m_retry, &QAction::triggered, this, &LimitationNotice::retry);
}

void LimitationNotice::setSession(Session *session)
{
    if (m_session)
        m_session->disconnect(this);
    m_session = session;
    if (session)
        connect(session, &Session::stateChanged, this, &LimitationNotice::reflect);
    reflect();
}

void LimitationNotice::reflect()
{
    const Limitation *outage = m_session && m_session->isReady() ? m_session->info().outage() : nullptr;
    showIfChanged(Kind::Warning, outage ? sentences::ofLimitation(*outage) : sentences::Message(), m_retry);
}

void LimitationNotice::retry()
{
    if (!m_session)
        return;
    if (m_session->scheduler()->rejection())
        return m_session->refresh();
    m_retry->setEnabled(false);
    QCoro::connect(m_session->probeAgain(), this, [this] { m_retry->setEnabled(true); });
}

} // namespace dlo
