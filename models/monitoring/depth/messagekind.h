// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"

#include <QString>

#include <optional>
#include <vector>

namespace dlo {

/*! What a remembered decision needs to know of a message beside its cause: its event type, and whether it passes the
    decisions' filters and fixes. A value; any thread. */
class MessageKind
{
public:
    MessageKind() = default; //!< unknown
    [[nodiscard]] static MessageKind ofType(const QString &eventType);
    [[nodiscard]] static MessageKind fromText(const QString &text);

    void addResult(const QString &test, bool hasPassed);
    void setUndiagnosedCause(const QString &cause);
    [[nodiscard]] bool isKnown() const { return !m_text.isEmpty(); }
    [[nodiscard]] QString eventType() const; //!< empty: it has none
    //! Of a message without an error text, its cause before its payload explained it. Otherwise empty.
    [[nodiscard]] QString undiagnosedCause() const;
    [[nodiscard]] std::optional<bool> resultOf(const QString &test) const; //!< nothing: it was not tested
    [[nodiscard]] const QString &text() const { return m_text; }

private:
    QString m_text; //!< the type and each result, every one on a line of its own
};

//! The messages of one cause and kind that are in a DLQ.
struct KindCount
{
    MessageKind kind = {};
    qint64 count = 0;
    qint64 perDay = 0; //!< the most that failed within 24 hours, and all without a time
    std::optional<EpochMs> last = std::nullopt;
    std::optional<EpochMs> firstExpiry = std::nullopt;
    QList<quint64> messages = {}; //!< FailureRecord::id
};

class KindTally
{
public:
    void add(std::optional<EpochMs> failedAt, std::optional<EpochMs> expiresAt, quint64 message = 0);
    [[nodiscard]] KindCount finish(const MessageKind &kind);

private:
    KindCount m_count;
    std::vector<EpochMs> m_times;
};

} // namespace dlo
