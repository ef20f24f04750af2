// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/consumers/deadletteractions.h"

#include "views/common/icons.h"

#include <QAction>

using namespace Qt::StringLiterals;

namespace dlo {

DeadLetterActions::DeadLetterActions(const QString &prefix, QObject *parent)
    : QObject(parent)
{
    const auto add = [&](const QString &name, const QString &icon, const QString &text, const QString &tip) {
        auto *action = new QAction(lineIcon(icon), text, this);
        action->setObjectName(prefix + name);
        action->setStatusTip(tip);
        connect(action, &QAction::triggered, this, [this, kind = Kind(m_actions.size())] { Q_EMIT requested(kind); });
        m_actions.append(action);
    };
    add(u"ShowMessages"_s, u"letter"_s, tr("Show &messages"), tr("List all dead letters of this queue or group"));
    add(u"Redrive"_s, u"republish"_s, tr("&Redrive…"), tr("Redrive all dead letters of this queue or group"));
    add(u"Export"_s, u"export"_s, tr("E&xport…"), tr("Export all dead letters of this queue or group"));
    add(u"Purge"_s, u"purge"_s, tr("&Purge…"), tr("Purge all dead letters of this queue or group"));
}

void DeadLetterActions::permit(const std::function<QString(Kind)> &whyNot)
{
    m_reasons.clear();
    for (qsizetype at = 0; at < m_actions.size(); ++at) {
        QAction *action = m_actions[at];
        const QString reason = whyNot(Kind(at));
        action->setEnabled(reason.isEmpty());
        action->setToolTip(reason.isEmpty() ? action->statusTip()
                                            : tr("%1\nUnavailable: %2").arg(action->statusTip(), reason));
        if (!reason.isEmpty() && !m_reasons.contains(reason))
            m_reasons.append(reason);
    }
    Q_EMIT permissionsChanged();
}

} // namespace dlo
