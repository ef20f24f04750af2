// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "core/result.h"
#include "depth/depthpoint.h"

#include <QCoroTask>
#include <QHash>
#include <QObject>
#include <QPointer>

#include <stop_token>

namespace dlo {

class DepthKeeper;
class OverviewModel;
class Session;
class Workspace;

/*! Gives the overview what was kept of its connections from before they were opened, so that its charts are whole from
   the start. Read once a connection; what comes after that the samplers know. The keeper outlives it. GUI thread. */
class OverviewPast final : public QObject
{
    Q_OBJECT
public:
    OverviewPast(Workspace &workspace, DepthKeeper &keeper, OverviewModel &model);
    ~OverviewPast() override; //!< what is being read is of no use any more

private:
    void watch(Session *session);
    void readOnce(Session *session);
    QCoro::Task<void> read(QString profileId, QString broker);

    DepthKeeper &m_keeper;
    OverviewModel &m_model;
    QHash<QString, QString> m_read; //!< of which broker, by profile
    std::stop_source m_stop;
};

} // namespace dlo
