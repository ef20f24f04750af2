// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/common/banner.h"

#include <QPointer>

namespace dlo {

class LossLog;
class Session;
struct Loss;

/*! Reports the messages that reads have cost, whichever list is shown. Those that the journal has are reported until
    their entries are resolved, and the others until the user acknowledges them. objectName "lettersLoss". */
class LossNotice final : public Banner
{
    Q_OBJECT
public:
    explicit LossNotice(QWidget *parent = nullptr);

    void setSession(Session *session); //!< null: none
    void setResolveAction(QAction *action) { m_resolve = action; } //!< opens the unfinished actions

private:
    [[nodiscard]] static QString describe(const Loss &loss);
    void loadLosses();
    void updateUi();

    QPointer<Session> m_session;
    QAction *m_acknowledge;
    QAction *m_resolve = nullptr;
    QPointer<LossLog> m_log;
    QString m_shown;
};

} // namespace dlo
