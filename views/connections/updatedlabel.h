// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QLabel>
#include <QPointer>

namespace dlo {

class Session;

//! Shows when the connection was last read, such as "Updated 09:02". Empty for a file and without a connection.
class UpdatedLabel final : public QLabel
{
    Q_OBJECT
public:
    explicit UpdatedLabel(QWidget *parent = nullptr);

    void setSession(Session *session);
    QSize sizeHint() const override; //!< fits every state, so that its neighbours do not move

private:
    void updateText();

    QPointer<Session> m_session;
};

} // namespace dlo
