// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QCoroTask>
#include <QObject>
#include <QTimer>

namespace dlo {

class Session;

/*! Shows in a connection's list and counts what colleagues have done, once the journal has it. It takes their messages
    out of the list, and reads the DLQ only if that cannot tell and reading has no side effects. GUI thread. */
class ColleagueWatch final : public QObject
{
    Q_OBJECT
public:
    ColleagueWatch(Session &session, QObject *parent);

private:
    struct Cursor
    {
        qint64 entry = 0;
        qint64 mark = 0;
        qint64 reopen = 0;
    };
    struct News;

    void readSoon();
    QCoro::Task<> read();
    void apply(const News &news);
    void rereadIfDue();

    Session &m_session;
    std::optional<Cursor> m_cursor;
    QTimer m_soon;
    bool m_isReading = false;
    bool m_needsList = false;
};

} // namespace dlo
