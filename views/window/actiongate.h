// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QActionGroup>

namespace dlo {

//! Disables actions while what they act on is out of sight. Their controllers keep enabling and disabling them.
class ActionGate final : public QObject
{
    Q_OBJECT
public:
    //! The gate is closed at first. \a reason is shown for an action that would otherwise be available.
    ActionGate(const QList<QAction *> &actions, QString reason, QObject *parent);

    void setOpen(bool open);

private:
    void updateToolTip(QAction *action) const;

    QActionGroup *m_group;
    QString m_reason;
};

} // namespace dlo
