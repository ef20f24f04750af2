// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QPointer>
#include <QTreeView>
#include <QEvent>

namespace dlo {

/*! Lays out all trees before a screen reader's request is answered. Qt 6.8 would do that in the middle of the answer,
    delete the accessible object of the row that was asked about, and crash. An event filter for the application. */
class TreeLayoutGuard final : public QObject
{
public:
    bool eventFilter(QObject *receiver, QEvent *event) override
    {
        if (auto *tree = event->type() == QEvent::Polish ? qobject_cast<QTreeView *>(receiver) : nullptr) {
            m_trees.removeAll(nullptr);
            m_trees.append(tree);
        } else if (event->type() == QEvent::MetaCall && receiver->inherits("QDBusVirtualObject")) {
            for (const auto trees = m_trees; const auto &each : trees) {
                if (each)
                    each->indexAt({}); // runs a pending layout
            }
        }
        return false;
    }

private:
    QList<QPointer<QTreeView>> m_trees;
};

} // namespace dlo
