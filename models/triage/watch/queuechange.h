// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "monitoring/depth/failurehistory.h"
#include "triage/notes/connectionnotes.h"
#include "triage/decisions/causeshare.h"

#include <QHash>

namespace dlo {

struct CauseChange
{
    enum class Kind : std::uint8_t
    {
        Known,
        New, //!< it first occurred after QueueChange::since
        CameBack, //!< it occurs again after it was cleared, or after a fix held
    };

    QByteArray key = {}; //!< CauseHistory::key
    QString text = {}; //!< not masked
    Kind kind = Kind::Known;
    qint64 arrived = 0;
    std::optional<EpochMs> began = std::nullopt; //!< its first failure, or the first after it came back
    std::optional<EpochMs> fixHeldAt = std::nullopt;
    bool hasEnded = false;
    CauseNote note = {};
    QStringList aliases = {}; //!< these three as in CauseHistory
    QStringList sources = {};
    FailureClass failureClass = FailureClass::Unclassified;
    std::vector<CauseShare> shares = {};

    [[nodiscard]] qint64 count(CauseShare::State state) const;
    //! All its messages are decided or waiting.
    [[nodiscard]] bool isRoutine() const { return !shares.empty() && count(CauseShare::State::Undecided) == 0; }

    bool operator==(const CauseChange &) const = default;
};

//! What has happened in a DLQ since a time.
struct QueueChange
{
    EpochMs since = 0;
    std::optional<qint64> arrived = std::nullopt; //!< new dead letters, at least; empty: unknown
    std::optional<qint64> depthChange = std::nullopt; //!< empty: unknown
    std::vector<CauseChange> causes = {}; //!< of the messages that are still in the DLQ, largest first
    bool isPartial = false; //!< \c arrived covers only a part of the period or of the messages

    [[nodiscard]] bool hasOpenArrivals() const; //!< some new dead letters may still need a decision
    [[nodiscard]] qsizetype count(CauseChange::Kind kind) const;
    bool operator==(const QueueChange &) const = default;
};

//! What is known about a DLQ for the period from \c since to \c now.
struct ChangeEvidence
{
    EpochMs since = 0;
    EpochMs now = 0;
    std::optional<qint64> depthBefore = std::nullopt;
    std::optional<qint64> lowestDepth = std::nullopt; //!< sampled during the period
    std::optional<EpochMs> emptyAt = std::nullopt; //!< the first sample of the period without messages
    std::optional<qint64> depth = std::nullopt;
    SharedFailureHistory history = nullptr;
    bool isHistoryCurrent = true;
    ConnectionNotes notes = {};
    QHash<QString, EpochMs> fixesHeldAt = {}; //!< by cause
    QString queue = {};
    DecisionsByCause decisions = {};
    const RunVerdicts *verdicts = nullptr;
    UnhandledMessages returned = {};
};

//! Pure. Its cost depends on the number of causes, and on that of messages only if some have returned.
[[nodiscard]] QueueChange queueChange(const ChangeEvidence &evidence);

} // namespace dlo
