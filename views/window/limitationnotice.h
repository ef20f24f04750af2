// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/common/banner.h"

namespace dlo {

class Session;

//! Says what a connection cannot do while a part of its broker is unavailable. objectName "limitationNotice".
class LimitationNotice final : public Banner
{
    Q_OBJECT
public:
    explicit LimitationNotice(QWidget *parent = nullptr);

    void setSession(Session *session);

private:
    void reflect();
    void retry();

    QPointer<Session> m_session;
    QAction *m_retry;
};

} // namespace dlo
