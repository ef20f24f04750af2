// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/job.h"
#include "triage/sharing/messagelinks.h"

#include <QToolBar>

namespace dlo {

class CurrentLetter;

//! The connection's links that the current message has values for. Hidden while there are none. objectName "linkBar".
class LinkBar : public QToolBar
{
    Q_OBJECT
public:
    explicit LinkBar(QWidget *parent);

    //! Call it when the message, its masking or the connection's settings change.
    void showLetter(const CurrentLetter &current);

private:
    void showLinks(const std::vector<MessageLink> &links);

    QList<QAction *> m_links; //!< made once, which keeps their place in the tab order
    LatestJob<std::vector<MessageLink>> m_job;
};

} // namespace dlo
