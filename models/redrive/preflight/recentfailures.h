// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"

#include <QDateTime>
#include <QHash>

#include <chrono>

namespace dlo {

class EntryList;
class LetterEntry;

/*! The failure causes that are still occurring: those with a dead letter from the last ten minutes, as in Queen's
    console. A cause is a queue and an errorSignature(). A value; only add() of one letter is cheap enough for the GUI
    thread. */
class RecentFailures
{
public:
    static constexpr std::chrono::milliseconds window = std::chrono::minutes(10);

    void add(const DeadLetter &letter);
    void add(const EntryList &letters);
    void add(const RecentFailures &other); //!< to which only single letters were added

    //! Of any cause. Empty: none is recent.
    [[nodiscard]] std::optional<EpochMs> latest() const { return m_latest; }
    //! Of the cause of \a letter. Call it after the last add().
    [[nodiscard]] std::optional<EpochMs> latestLike(const DeadLetter &letter);
    [[nodiscard]] std::optional<EpochMs> latestLike(const LetterEntry &entry);

private:
    using Cause = std::pair<QString, QString>; //!< the queue, and an error or its signature

    [[nodiscard]] bool isRecent(std::optional<EpochMs> at) const;
    [[nodiscard]] std::optional<EpochMs> latestOf(const Cause &cause);
    void record(const Cause &error, EpochMs at);

    EpochMs m_now = QDateTime::currentMSecsSinceEpoch();
    std::optional<EpochMs> m_latest;
    QHash<Cause, EpochMs> m_byError;
    QHash<Cause, EpochMs> m_bySignature;
    QHash<QString, QString> m_signatures; //!< a cache
};

} // namespace dlo
