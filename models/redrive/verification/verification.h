// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/progress/consumerprogress.h"
#include "base/core/error.h"

#include <QCoreApplication>
#include <QMap>

#include <chrono>
#include <compare>

namespace dlo {

struct JournalEntry;

//! A run, or a single redrive outside any run.
struct RedriveId
{
    qint64 run = 0; //!< RunRecord::id, or 0
    qint64 entry = 0; //!< JournalEntry::id, if there is no run

    auto operator<=>(const RedriveId &) const = default;
};

[[nodiscard]] RedriveId redriveOf(const JournalEntry &entry);

//! For so long, a redriven message is looked for in the DLQs.
inline constexpr std::chrono::days trackingPeriod{7};

//! Whether the messages of a redrive have stayed out of the DLQ, and the evidence for that.
struct Verification
{
    Q_DECLARE_TR_FUNCTIONS(Verification)
public:
    //! From best to worst.
    enum class State : std::uint8_t
    {
        Held,
        Waiting,
        CannotTell,
        FailedAgain,
    };

    //! Why it has not held so far. Of several reasons, the last one in this list is reported.
    enum class Reason : std::uint8_t
    {
        None,
        // State::Waiting
        NotChecked,
        InFlight,
        InRetryQueue,
        Backlog,
        NoConsumer,
        Offline, //!< shown in place of the reasons above, and never stored
        // State::CannotTell
        NotConsumed,
        NoConsumptionCounts,
        DlqNotRead,
        Expired,
        NoCounts,
        NoGroup,
        PossibleErrorQueue,
        Republished,
        NotAttributed,
        DlqHidden,
        ReadFailed,
        OriginalsReturned, //!< deleted originals are in their DLQ again
        UnknownOutcome,
        NoIds,
        Restarted,
        DlqEmptied,
        MayBeLost, //!< the broker may not have filed a failure; without a queue, a doubt that was stored earlier
        NoDlq,
    };

    Reason reason = Reason::NotChecked;
    QString queue = {}; //!< the queue that the reason names
    QString group = {};
    std::optional<qint64> ahead = std::nullopt; //!< messages to consume, up to and including the last copy
    std::optional<EpochMs> until = std::nullopt; //!< when this reason is expected to end
    bool isEstimated = false; //!< the consumers' progress is an estimate
    EpochMs at = 0; //!< of the check; 0: there was none
    qint64 failedAgain = 0;
    //! Of a run: how many of those came from each DLQ and went to each destination. Not stored.
    QMap<std::pair<QString, QString>, qint64> failedByRoute = {};
    std::optional<Error> error = std::nullopt; //!< with Reason::ReadFailed; not stored

    [[nodiscard]] static Verification of(const ConsumerProgress &progress);
    [[nodiscard]] State state() const;
    //! With only the repeat failures of a run that came from \a name or went to it.
    [[nodiscard]] Verification ofQueue(const QString &name) const;
    //! Takes the reason of \a other if it is worse.
    void combine(const Verification &other);

    //! The state with its evidence or reason, in one translated line without a full stop.
    [[nodiscard]] QString text() const;
    [[nodiscard]] QString reasonText() const;
    [[nodiscard]] QString advice() const; //!< translated sentences; may be empty
};

//! As in JSON output and the journal.
[[nodiscard]] QString codeName(Verification::State state);
[[nodiscard]] QString codeName(Verification::Reason reason);
[[nodiscard]] std::optional<Verification::Reason> verificationReason(const QString &name);

} // namespace dlo
