// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/common/sessioncontroller.h"

#include <QCoroTask>

class QAction;
class QWidget;

namespace dlo {

class ExportController;
class PurgeDialog;

//! Of a purge or a server-side redrive.
[[nodiscard]] Banner::Kind bannerKindOfQueueAction(Outcome outcome);

//! "Purge dead letters…", of the queue whose letters are shown: enables the action or says why not, and asks. It has
//! the broker's own purge done, and tells what became of it.
class PurgeController final : public SessionController
{
    Q_OBJECT
public:
    PurgeController(QAction *action, ExportController &exports, QWidget *window);

    void open(); //!< asks about the queue or group that is listed

Q_SIGNALS:
    //! For a purge through the trash, which is an ordinary delete of all messages. An empty \a group means all.
    void deleteRequested(const QString &queue, const QString &group);

private:
    void sessionChanged() override;
    void updateUi() override;
    QCoro::Task<void> purge(QString queue, QString group);
    [[nodiscard]] QString group() const;

    QAction *m_action;
    ExportController &m_exports;
    QWidget *m_window;
    QPointer<PurgeDialog> m_dialog;
};

} // namespace dlo
