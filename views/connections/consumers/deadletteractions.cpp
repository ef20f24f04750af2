// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/connections/consumers/deadletteractions.h"

#include "views/common/icons.h"
#include "views/common/windowactions.h"

#include <QAction>
#include <QMap>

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
    QMap<QString, QStringList> actionsByReason;
    for (qsizetype at = 0; at < m_actions.size(); ++at) {
        QAction *action = m_actions[at];
        const QString reason = whyNot(Kind(at));
        WindowActions::permit(action, reason);
        if (action->isVisible() && !reason.isEmpty())
            actionsByReason[reason] += action->iconText().remove(u'…');
    }
    m_reasons.clear();
    for (const auto &[reason, names] : actionsByReason.asKeyValueRange())
        m_reasons += names.size() == 1 ? tr("%1: %2").arg(names.first(), reason) : reason;
    Q_EMIT permissionsChanged();
}

} // namespace dlo
