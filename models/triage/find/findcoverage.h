// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/readreport.h"

#include <QObject>
#include <QStringList>

#include <vector>

namespace dlo {

//! Something that a search has left out, wholly or in part.
struct FindGap
{
    Q_GADGET

public:
    //! The enumerators give the printed codes, so they must not be renamed.
    enum class Reason : std::uint8_t
    {
        CountsAsDelivery,
        Audited,
        NotConnected,
        NeedsSignIn,
        Denied,
        Failed,
        Cancelled,
        ReadRisk, //!< reading could lose or move messages
        PossibleDlq, //!< it holds messages, and may be a live queue
        Unseen,
        Unreadable,
        Undecodable,
        TooManyMatches,
        HistoryFailed,
        HistoryLocked, //!< TrashKept::Locked
        // These do not make a search incomplete: every healthy system has them at times.
        RetryQueue,
        QueuesNotListed, //!< only the DLQs that the user has entered are known
        // These make it incomplete if something was not found. They last, so they must not spoil every search.
        BulkActions, //!< purges and server-side redrives, which record no messages
        HistoryWithoutPayloads,
    };
    Q_ENUM(Reason)

    Reason reason = Reason::Failed;
    QString connection = {}; //!< profile ID; empty for the history
    QString connectionName = {};
    QString queue = {}; //!< empty: the whole connection
    qint64 messages = 0; //!< 0: all, or unknown
    std::optional<Error> error = std::nullopt;
    UnseenReason unseenReason = UnseenReason::Hidden;
    bool mayHideMissing = false; //!< it may hold what the search has not found

    [[nodiscard]] bool isNote() const { return reason >= Reason::RetryQueue && !mayHideMissing; }
    [[nodiscard]] bool needsConfirmation() const { return reason <= Reason::Audited; }
    //! The connection is locked, so it may not renew messages near their delivery limit.
    [[nodiscard]] bool needsRenewal() const { return error && error->code == renewalNotAllowed; }
    [[nodiscard]] bool canRetry() const;
};

//! How far a search has come, and what it has left out. A value; any thread.
struct FindCoverage
{
    //! A read that has renewed, dropped or failed to release messages.
    struct SideEffect
    {
        QString connectionName = {};
        QString queue = {};
        ReadReport report = {};
    };

    qsizetype dlqs = 0; //!< known so far
    qsizetype searchedDlqs = 0; //!< read to their end
    qint64 messages = 0;
    bool isHistorySearched = false;
    qint64 colleagueActions = 0; //!< HistoryCoverage::ofColleagues
    bool isRunning = true;
    QStringList busyConnections = {}; //!< names of those that are connecting or being read
    std::vector<FindGap> gaps = {}; //!< ordered by reason
    std::vector<SideEffect> sideEffects = {};

    [[nodiscard]] bool isComplete() const;
    [[nodiscard]] bool needsConfirmation() const; //!< see MessageFinder::confirmReads()
    [[nodiscard]] bool canRetry() const; //!< see MessageFinder::retry()
    [[nodiscard]] QStringList connectionsWith(FindGap::Reason reason) const; //!< profile IDs
};

//! As in JSON output.
[[nodiscard]] QString codeName(FindGap::Reason reason);
[[nodiscard]] FindGap::Reason gapReasonOf(const Error &error);

} // namespace dlo
