// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "journal/entries/storedmessage.h"
#include "messages/names/messagenamer.h"
#include "session/connectionprofile.h"

#include <QJsonArray>
#include <QJsonObject>

//! Turns the journal's outbox into the team's events. Nothing else of the journal leaves the computer.
namespace dlo::teamoutbox {

struct Item
{
    qint64 seq = 0;
    QString kind = {};
    QString key = {};
    QJsonObject body = {};
    QString account = {};
    StoredMessage message = {}; //!< of a run or verification, only the broker and connection
};

struct Page
{
    std::vector<Item> items = {};
    qint64 last = 0; //!< it covers the outbox up to this row; 0 if that is empty
    bool hasMore = false;
};

//! The oldest part of the outbox. For the journal's worker.
[[nodiscard]] Result<Page> read(JournalFile &file, const QString &journal);

//! How the messages of one connection are read.
struct Reading
{
    std::optional<ConnectionProfile> profile = std::nullopt;
    MessageDecoder decoder = {};
    MaskRules masks = {};
};
using Readings = QHash<std::pair<QString, QString>, Reading>; //!< by broker and connection

//! As dlo.receive() takes them. It may decode payloads to find names and causes, so call it on a worker.
[[nodiscard]] QJsonArray eventsOf(const Page &page, const Readings &readings);

} // namespace dlo::teamoutbox
