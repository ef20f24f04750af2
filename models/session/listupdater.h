// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "journal/verdict.h"

#include <QTimer>

namespace dlo {

class Session;

/*! Applies the results of actions to the shown list and its counts, and notices letters that arrive afterwards.
    GUI thread. */
class ListUpdater final : public QObject
{
    Q_OBJECT
public:
    explicit ListUpdater(Session &session);

    //! Dead letters that arrived since the list was read, going by its depth. 0 until something was sent or deleted in
    //! this session.
    [[nodiscard]] qint64 newLetters() const { return m_newLetters; }
    //! No read since the last action has given consumers time to fail what was sent.
    [[nodiscard]] bool predatesAction() const;

    void apply(const Verdict &verdict); //!< of a single action
    void removeSoon(const std::vector<LetterKey> &letters); //!< that a run has removed
    void noteReopened(); //!< reads the list and the counts again
    void noteWrite(); //!< depths sampled so far no longer fit the list

Q_SIGNALS:
    void changed(); //!< newLetters()

private:
    void onList();
    void updateCachedList();
    [[nodiscard]] bool listsHandled() const;
    void takeOut(const Verdict &verdict);

    void lookForNews();
    void setNewLetters(qint64 count);

    Session &m_session;
    LetterQuery m_listed; //!< of the list to which the following belong
    std::optional<qint64> m_leastSurplus; //!< the least that a depth was above the list
    qint64 m_newLetters = 0;
    quint64 m_answeredPoll = 0; //!< DepthSampler::asked() of the latest sample
    quint64 m_newsAfter = 0; //!< readings of depths that were begun before the list last changed tell nothing of it
    EpochMs m_writtenAt = 0;
    bool m_hasActed = false;
    QTimer m_recount; //!< several actions in a row are followed by one reading of the counts
};

} // namespace dlo
