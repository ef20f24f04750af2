// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "session/listupdater.h"

#include "redrive/preconditions.h"
#include "session/session.h"

#include <QDateTime>

#include <algorithm>
#include <utility>

namespace dlo {

ListUpdater::ListUpdater(Session &session)
    : m_session(session)
{
    m_recount.setSingleShot(true);
    connect(&m_recount, &QTimer::timeout, &session.catalogue(), &QueueCatalogue::refreshChanged);
    connect(&session.loader(), &LetterLoader::changed, this, &ListUpdater::onList);
    connect(&session.depth(), &DepthSampler::sampled, this, &ListUpdater::lookForNews);
    connect(&session.siblings().census(), &QueueCensus::counted, this, &ListUpdater::lookForNews);
    connect(&session.moves(), &MoveWatch::ended, this, [this](const MoveTask &task) {
        m_session.counts().invalidate(task.queue);
        m_session.depth().sampleNow();
        if (m_session.siblings().listCovers(task.queue))
            m_session.loader().refreshAfterAction();
    });
}

void ListUpdater::onList()
{
    const LetterLoader &loader = m_session.loader();
    const LetterQuery &query = loader.query();
    if (loader.state() == LetterLoader::State::Loading && query != m_listed) {
        m_listed = query;
        m_session.siblings().census().forget();
        m_leastSurplus.reset();
        setNewLetters(0);
    }
    if (loader.state() != LetterLoader::State::Complete)
        return;
    m_newsAfter = m_session.depth().asked();
    setNewLetters(0);
    if (query.queue && query.group)
        m_session.siblings().wantCensus(*query.queue);
    if (m_session.counts().counted().count(m_session.letters().store(), query))
        Q_EMIT m_session.dataChanged();
}

void ListUpdater::apply(const Verdict &verdict)
{
    m_session.counts().noteAction(verdict);
    if (verdict.letterGone && listsHandled())
        m_session.loader().refreshAfterAction(); // the row stays, with the mark as the broker has it
    else if (verdict.letterGone)
        takeOut(verdict);
    if (verdict.outcome != Outcome::Refused && verdict.outcome != Outcome::Failed) {
        noteWrite();
        m_recount.start(200);
        m_session.siblings().wantCensus(verdict.letter.queue);
        m_session.siblings().wantCensus(verdict.to.queue);
    }
    if (verdict.action == RedriveAction::Purge)
        m_session.loader().refreshAfterAction(); // what went, and what came meanwhile, only the list tells
}

//! Takes out what an action removed: those of other groups first, so that the one that is next in the list stays.
void ListUpdater::takeOut(const Verdict &verdict)
{
    const QSet<LetterKey> others = m_session.siblings().of(verdict.letter);
    const bool othersWent = verdict.removed && verdict.takesOthers && verdict.rowsRemoved.value_or(2) > 1;
    QSet<LetterKey> gone = othersWent ? others : QSet<LetterKey>();
    m_session.letters().removeLetters({gone.cbegin(), gone.cend()});
    m_session.letters().removeLetter(verdict.letter);
    gone.insert(verdict.letter);
    for (const LetterKey &key : std::as_const(gone))
        uncount(key);
    // Whether others went with it is in the list, or has to be read.
    const bool listTells = m_session.siblings().listCovers(verdict.letter.queue)
        && m_session.loader().state() == LetterLoader::State::Complete;
    const bool mayTakeOthers = verdict.takesOthers
        || preconditions::reach(m_session.info().capabilities, verdict.action, true) != RemovalReach::RowOnly;
    if (!others.isEmpty() || (mayTakeOthers && (!listTells || !verdict.otherGroups.isEmpty())))
        m_session.loader().refreshAfterAction();
}

void ListUpdater::removeSoon(const std::vector<LetterKey> &letters)
{
    m_hasActed = m_hasActed || !letters.empty();
    for (const LetterKey &letter : letters)
        uncount(letter);
    if (!listsHandled()) // otherwise the refresh after the run changes their state
        m_session.letters().removeLettersSoon(letters);
}

bool ListUpdater::listsHandled() const
{
    return m_session.loader().query().range.states != StateFilter::Open;
}

void ListUpdater::noteReopened()
{
    if (const auto &queue = m_session.loader().query().queue)
        m_session.counts().invalidate(*queue);
    noteWrite();
    m_session.refreshAfterRun();
    m_session.depth().sampleNow();
}

void ListUpdater::uncount(const LetterKey &letter)
{
    m_session.counts().counted().remove(letter);
    m_session.siblings().census().remove(letter);
}

bool ListUpdater::predatesAction() const
{
    return m_session.loader().followsAction() || m_session.loader().startedAt() < m_writtenAt;
}

void ListUpdater::noteWrite()
{
    m_writtenAt = QDateTime::currentMSecsSinceEpoch();
    m_hasActed = true;
    m_newsAfter = m_session.depth().asked();
    setNewLetters(0);
}

//! What a depth counts and no list shows is there all the time, and no news.
void ListUpdater::lookForNews()
{
    const DepthSampler &sampler = m_session.depth();
    if (m_session.loader().state() != LetterLoader::State::Complete || sampler.error()
        || sampler.asked() <= m_newsAfter)
        return;
    if (const auto depth = m_session.counts().ofList()) {
        const qint64 surplus = std::max<qint64>(0, *depth - m_session.letters().total());
        // An estimate may be too low, and the difference would later pass for new letters.
        if (!m_leastSurplus || !m_session.counts().isListEstimated())
            m_leastSurplus = std::min(m_leastSurplus.value_or(surplus), surplus);
        const bool saysEmpty = m_session.letters().total() == 0 && m_session.loader().tellsAll();
        setNewLetters(m_hasActed ? std::max<qint64>(0, surplus - *m_leastSurplus) : saysEmpty ? surplus : 0);
    }
}

void ListUpdater::setNewLetters(qint64 count)
{
    if (std::exchange(m_newLetters, count) != count)
        Q_EMIT m_session.dataChanged();
}

} // namespace dlo
