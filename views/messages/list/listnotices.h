// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QPointer>
#include <QWidget>

namespace dlo {

class Banner;
class ExpiryNotice;
class LossNotice;
class ReadNotice;
class Session;

//! The notices about a session's list: errors, expiry and the effects of reading. They belong below a table, so that
//! no row moves when one appears.
class ListNotices final : public QWidget
{
    Q_OBJECT
public:
    explicit ListNotices(QWidget *parent);

    void setSession(Session *session); //!< null: none
    [[nodiscard]] ReadNotice *readNotice() const { return m_reading; }
    [[nodiscard]] LossNotice *lossNotice() const { return m_loss; }

Q_SIGNALS:
    void retryRequested();
    void rebindRequested();

private:
    void updateUi();
    void updateError();

    QPointer<Session> m_session;
    Banner *m_banner;
    ExpiryNotice *m_expiry;
    LossNotice *m_loss;
    ReadNotice *m_reading;
    QAction *m_retry;
    QAction *m_rebind;
    QAction *m_refresh;
    bool m_failedOffline = false; //!< the list has been in its failed state during an outage
};

} // namespace dlo
