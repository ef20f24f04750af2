// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/overview/overviewpast.h"

#include "depth/depthkeeper.h"
#include "session/profilestore.h"
#include "session/workspace.h"
#include "views/depth/overviewmodel.h"

namespace dlo {

namespace {
constexpr int mostPastPoints = 400; //!< wider than the chart of a cell on most screens
}

OverviewPast::OverviewPast(Workspace &workspace, DepthKeeper &keeper, OverviewModel &model)
    : QObject(&model)
    , m_keeper(keeper)
    , m_model(model)
{
    connect(&workspace, &Workspace::sessionClosing, this,
            [this](const Session *session) { m_read.remove(session->profile().id); });
    workspace.forEachSession(this, &OverviewPast::watch);
}

OverviewPast::~OverviewPast()
{
    m_stop.request_stop();
}

void OverviewPast::watch(Session *session)
{
    connect(session, &Session::stateChanged, this, [this, session] { readOnce(session); });
    readOnce(session);
}

void OverviewPast::readOnce(Session *session)
{
    const QString id = session->profile().id;
    const QString broker = session->addressKey();
    if (session->state() != Session::State::Ready || m_read.value(id) == broker)
        return;
    m_read.insert(id, broker);
    QCoro::connect(read(id, broker), this, [] { });
}

QCoro::Task<void> OverviewPast::read(QString profileId, QString broker)
{
    const QPointer<OverviewPast> self = this;
    const EpochMs now = m_model.now();
    const auto curves = co_await m_keeper.curves(broker, {}, now - OverviewModel::chartWindow, now, mostPastPoints,
                                                 m_stop.get_token());
    // Without a history the charts begin when the connection was opened.
    if (self && curves && m_read.value(profileId) == broker)
        m_model.setPast(profileId, *curves);
}

} // namespace dlo
