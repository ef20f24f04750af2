// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/queueanswers.h"
#include "triage/notes/causenote.h"
#include "triage/notes/decision.h"
#include "redrive/plan/savedfix.h"

#include <QSet>

#include <vector>

namespace dlo {

//! One record of a DecisionTable, see docs/reference/file-formats.md. A value; any thread.
struct DecisionRow
{
    // The kinds. A row of any other kind is kept as it is.
    static constexpr QLatin1StringView decisionKind{"decision"};
    static constexpr QLatin1StringView noteKind{"note"};
    static constexpr QLatin1StringView answerKind{"answer"};
    static constexpr QLatin1StringView fixKind{"fix"}; //!< one that is only on offer, for any broker
    static constexpr QLatin1StringView leftBehindKind{"left-behind"};

    QString id = {}; //!< a UUID; empty until the row is stored
    qint64 revision = 0; //!< counts its stored changes
    QString kind = {};
    QString scope = {}; //!< the key of a broker, or the ID of a saved connection
    QString queue = {};
    QString subject = {}; //!< outside \c body, so that a decision that cannot be read still names its cause
    qint64 position = 0; //!< among the decisions of a cause, or among the fixes
    QByteArray body = {}; //!< JSON

    [[nodiscard]] static DecisionRow of(const QString &scope, const QString &queue, const Decision &decision);
    [[nodiscard]] static DecisionRow of(const QString &scope, const NoteId &id, const CauseNote &note);
    [[nodiscard]] static DecisionRow of(const QString &scope, const QueueAnswers::Answer &answer);
    [[nodiscard]] static DecisionRow of(const SavedFix &fix);
    [[nodiscard]] static DecisionRow of(const QString &scope, const QString &queue, const QSet<quint64> &leftBehind);

    [[nodiscard]] Decision decision() const;
    [[nodiscard]] NoteId noteId() const;
    [[nodiscard]] CauseNote note() const;
    [[nodiscard]] std::optional<QueueAnswers::Answer> answer() const;
    [[nodiscard]] std::optional<SavedFix> fix() const;
    [[nodiscard]] QSet<quint64> leftBehind() const;

    [[nodiscard]] bool isAboutTheSameAs(const DecisionRow &other) const; //!< in any scope
    bool operator==(const DecisionRow &) const = default;
};

using DecisionRows = std::vector<DecisionRow>;

} // namespace dlo
