// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/messages/list/listnotices.h"

#include "brokers/descriptor.h"
#include "session/session.h"
#include "views/common/dialogparts.h"
#include "views/common/namedparts.h"
#include "views/common/style.h"
#include "views/messages/list/expirynotice.h"
#include "views/messages/list/lossnotice.h"
#include "views/messages/list/readnotice.h"

#include <QAction>
#include <QVBoxLayout>

using namespace Qt::StringLiterals;

namespace dlo {

ListNotices::ListNotices(QWidget *parent)
    : QWidget(parent)
    , m_banner(hiddenBanner("lettersBanner"_L1, this))
    , m_expiry(new ExpiryNotice(this))
    , m_loss(new LossNotice(this))
    , m_reading(new ReadNotice(this))
    , m_retry(namedAction("lettersRetry", tr("Retry"), this))
    , m_rebind(namedAction("lettersRebind", tr("Rebind…"), this))
    , m_refresh(namedAction("lettersRefresh", tr("Refresh"), this))
{
    m_retry->setToolTip(tr("Try again"));
    auto *column = innerColumn(this, style::smallGap);
    column->addWidget(m_banner);
    column->addWidget(m_expiry);
    column->addWidget(m_loss);
    column->addWidget(m_reading);
    connect(m_rebind, &QAction::triggered, this, &ListNotices::rebindRequested);
    connect(m_retry, &QAction::triggered, this, &ListNotices::retryRequested);
    connect(m_refresh, &QAction::triggered, this, [this] {
        if (m_session)
            m_session->refresh();
    });
}

void ListNotices::setSession(Session *session)
{
    if (m_session)
        m_session->disconnectFrom(this);
    m_session = session;
    m_failedOffline = false;
    m_expiry->setNote(session ? descriptorFor(session->profile().kind).vocabulary().expiryNote : QString());
    m_expiry->setLetters(session ? &session->letters() : nullptr);
    m_loss->setSession(session);
    m_reading->setSession(session);
    if (session) {
        connect(session, &Session::stateChanged, this, &ListNotices::updateUi);
        connect(session, &Session::dataChanged, this, &ListNotices::updateUi);
        connect(&session->loader(), &LetterLoader::changed, this, &ListNotices::updateUi);
    }
    updateUi();
}

void ListNotices::updateUi()
{
    if (m_session && m_session->isReady()) // These brokers remove expired messages only from time to time.
        m_expiry->watch().setCountsOverdue(m_session->policy().marksHandled() || !m_session->policy().hasDlqs());
    updateError();
}

void ListNotices::updateError()
{
    std::optional<Error> error;
    const auto state = m_session ? m_session->state() : Session::State::Closed;
    if (m_session && state != Session::State::Failed && m_session->loader().state() == LetterLoader::State::Failed)
        error = m_session->loader().error();
    else if (state == Session::State::Failed || state == Session::State::Ready)
        error = m_session->error();
    if (error && m_session->error() && isIdentityError(*m_session->error())) // newer than why the list failed
        error = m_session->error();
    const bool listFailed
        = state == Session::State::Ready && m_session->loader().state() == LetterLoader::State::Failed;
    m_failedOffline = listFailed && (m_failedOffline || m_session->isUnreachable());
    if (!error || error->kind == ErrorKind::Cancelled) {
        m_banner->dismiss();
        return;
    }
    // The session reloads the list by itself, except where reading has an effect on the messages.
    if (m_failedOffline && !m_session->isUnreachable()) {
        m_banner->show(Banner::Kind::Info, {tr("The connection is back. Refresh to load the messages."), {}},
                       m_refresh);
        return;
    }
    m_banner->show(Banner::Kind::Error, sentences::ofError(*error), m_retry,
                   isIdentityError(*error) ? m_rebind : nullptr);
}

} // namespace dlo
