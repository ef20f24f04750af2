// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/connections/firststepnotice.h"

#include "views/common/namedparts.h"
#include "views/connections/connectiontreepane.h"

#include <QAction>

using namespace Qt::StringLiterals;

namespace dlo {

FirstStepNotice::FirstStepNotice(ConnectionTreePane &tree, QWidget *parent)
    : Banner(parent)
    , m_tree(tree)
    , m_open(
          namedAction("firstStepOpen", tr("Open that queue"), tr("Select the queue with the most dead letters"), this))
{
    setObjectName(u"firstStepNotice"_s);
    connect(m_open, &QAction::triggered, this, [this] { m_tree.selectDeepestQueue(m_profileId); });
    connect(&tree, &ConnectionTreePane::currentProfileChanged, this, &Banner::dismiss);
    connect(&tree, &ConnectionTreePane::overviewRequested, this, &Banner::dismiss);
}

void FirstStepNotice::suggest(const QString &profileId)
{
    m_profileId = profileId;
    if (m_tree.currentQueue().isEmpty())
        show(Kind::Info,
             {tr("Start with the queue that has the most dead letters."),
              tr("Click its top failure cause below the chart, review the suggested fix, and wait for “Held”.")},
             m_open);
}

} // namespace dlo
