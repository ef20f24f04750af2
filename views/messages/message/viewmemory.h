// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/messages/message/currentletter.h"
#include "views/editor/payload/payloadviews.h"

#include <QHash>

namespace dlo {

class PayloadPanel;

//! Remembers the view and the decoders chosen for unedited messages, and restores them when one is shown again.
class ViewMemory : public QObject
{
    Q_OBJECT
public:
    ViewMemory(const CurrentLetter &current, PayloadPanel &payload);

    void save();
    //! Decodes on a worker; gives up if the user types meanwhile. False: there is nothing to restore.
    bool restore();

private:
    struct Entry
    {
        PayloadViews::Look look = {};
        Protection protection = Protection::Plain;
    };

    const CurrentLetter &m_current;
    PayloadPanel &m_payload;
    QHash<LetterId, Entry> m_entries;
    std::optional<quint64> m_restoring; //!< CurrentLetter::generation()
    quint64 m_edits = 0;
};

} // namespace dlo
