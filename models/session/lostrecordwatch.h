// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QHash>
#include <QObject>

#include <memory>

namespace dlo {

class LogPosition;
class Session;

//! Reads the shown list again, and drops cached ones, once their log has lost records. No depth need change. GUI
//! thread.
class LostRecordWatch final : public QObject
{
public:
    LostRecordWatch(Session &session, QObject *parent);

private:
    void noteList();
    void dropOutdatedLists();

    Session &m_session;
    QHash<QString, std::shared_ptr<const LogPosition>> m_logs; //!< by queue, as of its latest list
};

} // namespace dlo
