// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/readreport.h"
#include "views/common/banner.h"

#include <QPointer>

class QAction;

namespace dlo {

class Session;

/*! Says what reading does at this broker before the first list is read, with a button that has it read; and afterwards
   how many messages it missed or left hidden, and why. objectName "lettersReading". */
class ReadNotice final : public Banner
{
    Q_OBJECT
public:
    explicit ReadNotice(QWidget *parent = nullptr);

    void setSession(Session *session); //!< null: none
    void setMarkAction(QAction *action) { m_mark = action; } //!< offered for a queue that may be live

private:
    void reflect();
    void showRefusal(const Error &error);
    [[nodiscard]] static QString renewalAdvice();
    void tellUnseen();

    QPointer<Session> m_session;
    QAction *m_read;
    QAction *m_readAlways;
    QAction *m_allowRenewal;
    QAction *m_mark = nullptr;
    QString m_told; //!< what tellUnseen() showed last
};

} // namespace dlo
