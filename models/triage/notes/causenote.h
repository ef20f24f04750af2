// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QHash>
#include <QMap>
#include <QString>
#include <QUrl>

#include <optional>

class QJsonObject;

namespace dlo {

//! What a team records about a failure cause. All of it is plain text from outside. A value; any thread.
struct CauseNote
{
    //! In characters. Reading and writing JSON cut the rest.
    static constexpr qsizetype longestText = 2000;
    static constexpr qsizetype longestOwner = 200;
    static constexpr qsizetype longestTicket = 2000;

    QString text = {};
    QString owner = {};
    QString ticket = {}; //!< a link, or any other reference, such as "PAY-123"
    //! From a release that kept notes per connection, so it may have been written about another queue.
    bool isUntied = false;
    QString tag = {}; //!< a word from an old file, such as "wont-fix", that is shown until the note is edited

    [[nodiscard]] bool isEmpty() const { return *this == CauseNote{.isUntied = isUntied}; }
    //! The ticket, if it is an http or https address with a host and no user name. Open nothing else.
    [[nodiscard]] std::optional<QUrl> ticketUrl() const;
    //! \a theirs, with what only this note has. A text that is ours with masked parts adds nothing.
    [[nodiscard]] CauseNote mergedWith(CauseNote theirs) const;

    //! From the members "note", "owner", "ticket", "untied" and "tag". A missing or invalid one reads as empty.
    [[nodiscard]] static CauseNote fromJson(const QJsonObject &object);
    [[nodiscard]] QJsonObject toJson() const;

    bool operator==(const CauseNote &) const = default;
};

//! What a note is about, within one connection.
struct NoteId
{
    QString by = {}; //!< GroupBy::id()
    QByteArray key = {}; //!< GroupValue::key
    QString queue = {}; //!< empty in the notes of earlier releases, which appear on every queue

    bool operator==(const NoteId &) const = default;
    friend size_t qHash(const NoteId &id, size_t seed = 0) { return qHashMulti(seed, id.by, id.key, id.queue); }
};

using CauseNotes = QHash<QByteArray, CauseNote>; //!< of one queue, by GroupValue::key
using NotesByQueue = QMap<QString, CauseNote>; //!< of one failure cause

//! What the user changed in the notes of one failure cause.
struct NoteEdit
{
    NotesByQueue notes = {};
    bool removesUntied = false; //!< from all other queues too
};

} // namespace dlo
