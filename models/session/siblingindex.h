// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "session/queuecensus.h"

#include <QDeadlineTimer>

namespace dlo {

class Session;

/*! Finds the siblings of a dead letter: those of the same message in other consumer groups. Uses the shown list, and a
    census of the queues that the list does not cover. Session::dataChanged() reports every change. GUI thread. */
class SiblingIndex final : public QObject
{
public:
    //! A change of depth causes a new census of a queue at most this often.
    static constexpr std::chrono::seconds censusPace{30};

    explicit SiblingIndex(Session &session);

    [[nodiscard]] QSet<LetterKey> of(const LetterKey &letter) const; //!< as far as is known
    [[nodiscard]] QStringList groups(const LetterKey &letter) const; //!< theirs, sorted
    //! True when of() is complete: the list has all groups of the queue and was read to its end, or a census still fits
    //! the queue's depth.
    [[nodiscard]] bool areKnown(const DeadLetter &letter) const { return areKnownIn(letter.address.queue); }
    [[nodiscard]] bool listCovers(const QString &queue) const; //!< the shown list is of all its groups
    //! Only where it tells something that the list and the depths do not.
    void wantCensus(const QString &queue);
    [[nodiscard]] QueueCensus &census() { return m_census; }

private:
    struct Recount
    {
        qint64 depth = -1; //!< that caused it
        QDeadlineTimer restUntil{0};
    };
    [[nodiscard]] bool areKnownIn(const QString &queue) const;
    void onSampled();

    Session &m_session;
    QueueCensus m_census;
    QHash<QString, Recount> m_recounts; //!< the last one of each queue
    bool m_wereKnown = false; //!< in the listed queue
};

} // namespace dlo
