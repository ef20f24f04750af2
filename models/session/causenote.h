// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QMap>
#include "session/decision.h"
#include <QString>
#include <QUrl>

#include <array>
#include <cstdint>
#include <optional>

class QJsonObject;

namespace dlo {

//! What releases up to 0.3.0 and their incident files say of a cause. It counts as a decision to wait.
enum class CauseStatus : std::uint8_t
{
    None,
    Investigating,
    FixReady,
    Resolved,
    WontFix
};
inline constexpr std::array causeStatuses{CauseStatus::None, CauseStatus::Investigating, CauseStatus::FixReady,
                                          CauseStatus::Resolved, CauseStatus::WontFix};

//! The name in files and JSON output, which never changes: "none", "investigating", "fix-ready", "resolved",
//! "wont-fix".
[[nodiscard]] QLatin1StringView storedName(CauseStatus status);
[[nodiscard]] std::optional<CauseStatus> causeStatusNamed(QStringView name);

//! What a team records about a failure cause. All of it is plain text from outside. A value; any thread.
struct CauseNote
{
    //! In characters. Reading and writing JSON cut the rest.
    static constexpr qsizetype longestText = 2000;
    static constexpr qsizetype longestOwner = 200;
    static constexpr qsizetype longestTicket = 2000;

    QString text = {};
    CauseStatus status = CauseStatus::None;
    QString owner = {};
    QString ticket = {}; //!< a link, or any other reference, such as "PAY-123"
    //! From a release that kept notes per connection, so it may have been written about another queue.
    bool isUntied = false;
    std::optional<qint64> resolvedAt = std::nullopt; //!< when it was last saved as Resolved, in ms since the epoch
    Decisions decisions = {};

    [[nodiscard]] CauseNote withoutDecisions() const;
    [[nodiscard]] bool isEmpty() const { return *this == CauseNote{.isUntied = isUntied}; }
    //! The ticket, if it is an http or https address with a host and no user name. Open nothing else.
    [[nodiscard]] std::optional<QUrl> ticketUrl() const;

    //! From the members "note", "status", "owner", "ticket", "untied", "resolvedAtMs" and "decisions". A missing or
    //! invalid one reads as empty.
    [[nodiscard]] static CauseNote fromJson(const QJsonObject &object);
    //! Sets those members and removes the empty ones. Other members of \a object stay, and so does a status from a
    //! newer release unless this note has one.
    void writeTo(QJsonObject &object) const;
    [[nodiscard]] QJsonObject toJson() const;

    bool operator==(const CauseNote &) const = default;
};

using NotesByQueue = QMap<QString, CauseNote>; //!< of one failure cause

//! What the user changed in the notes of one failure cause.
struct NoteEdit
{
    NotesByQueue notes = {};
    bool removesUntied = false; //!< from all other queues too
};

} // namespace dlo
