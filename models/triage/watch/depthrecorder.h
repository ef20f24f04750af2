// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QObject>

#include <map>
#include <memory>

namespace dlo {

class DepthKeeper;
class Session;
class Workspace;

/*! Keeps what the sampler of each open session reads (DepthKeeper), with what arrived and departed since the reading
   before (DepthTally), and how old the oldest letter is where the index tells it. It also passes on the
   broker's archive and the failure histories, which fill the gaps. What the practice broker had is
   forgotten a day later. Both must outlive it. GUI thread. */
class DepthRecorder : public QObject
{
    Q_OBJECT
public:
    DepthRecorder(Workspace &workspace, DepthKeeper &keeper, QObject *parent = nullptr);

private:
    class Follower;
    void follow(Session *session);

    DepthKeeper &m_keeper;
    std::map<Session *, std::unique_ptr<QObject>> m_followers;
};

} // namespace dlo
