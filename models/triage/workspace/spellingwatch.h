// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QObject>

namespace dlo {

class Session;

//! Learns from each list that a session loads how the queue's producer writes Base64, so that an edit keeps that.
class SpellingWatch : public QObject
{
    Q_OBJECT
public:
    explicit SpellingWatch(Session &session);

private:
    void survey();

    Session &m_session;
    bool m_isDue = true;
};

} // namespace dlo
