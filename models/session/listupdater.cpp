// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "session/listupdater.h"

#include "monitoring/dlq/dlqindex.h"
#include "redrive/preconditions.h"
#include "session/lostrecordwatch.h"
#include "session/session.h"
#include "session/colleaguewatch.h"

#include <QDateTime>

#include <algorithm>
#include <utility>

namespace dlo {

ListUpdater::ListUpdater(Session &session)
    : m_session(session)
{
    new LostRecordWatch(session, this);
    new ColleagueWatch(session, this);
    m_recount.setSingleShot(true);
    connect(&m_recount, &QTimer::timeout, &session.catalogue(), &QueueCatalogue::refreshChanged);
    connect(&session.loader(), &LetterLoader::changed, this, &ListUpdater::onList);
    connect(&session.depth(), &DepthSampler::sampled, this, [this] {
        m_answeredPoll = m_session.depth().asked();
        lookForNews();
    });
    connect(&session.index(), &DlqIndex::changed, this, &ListUpdater::lookForNews);
    connect(&session.moves(), &MoveWatch::ended, this, [this](const MoveTask &task) {
        m_session.loader().cache().remove(task.queue);
        m_session.counts().invalidate(task.queue);
        m_session.depth().sampleNow();
        if (m_session.loader().covers(task.queue))
            m_session.loader().refreshAfterAction();
    });
}

void ListUpdater::onList()
{
    const LetterLoader &loader = m_session.loader();
    const LetterQuery &query = loader.query();
    if (loader.state() == LetterLoader::State::Loading && query != m_listed) {
        m_listed = query;
        m_leastSurplus.reset();
        setNewLetters(0);
    }
    if (loader.state() != LetterLoader::State::Complete)
        return;
    m_newsAfter = m_session.depth().asked();
    setNewLetters(0);
    if (loader.isCached())
        QMetaObject::invokeMethod(this, &ListUpdater::updateCachedList, Qt::QueuedConnection);
}

//! Where reading has side effects, that is left to the user.
void ListUpdater::updateCachedList()
{
    LetterLoader &loader = m_session.loader();
    if (!loader.isCached() || loader.state() != LetterLoader::State::Complete || !m_session.canReadFreely())
        return;
    const auto depth = m_session.counts().ofList();
    const qint64 listed = m_session.letters().total() + loader.unreadable();
    const auto history = m_session.index().history(
        {loader.query().queue.value_or(QString()), loader.query().group.value_or(QString())});
    const qint64 arrived = history ? history->arrivedAfter(loader.startedAt()) : 0;
    if (depth == listed && arrived == 0)
        return;
    if (depth == listed + arrived && m_session.info().capabilities.newestFirst)
        QCoro::connect(loader.catchUp(arrived), this, [] { });
    else
        loader.refresh();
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
    }
    if (verdict.action == RedriveAction::Purge)
        m_session.loader().refreshAfterAction(); // what went, and what came meanwhile, only the list tells
}

//! Takes out what an action removed: those of other groups first, so that the one that is next in the list stays.
void ListUpdater::takeOut(const Verdict &verdict)
{
    const bool hasOthers = !m_session.index().siblings(verdict.letter, std::nullopt).groups.isEmpty();
    std::vector<LetterKey> gone;
    if (verdict.removed && verdict.takesOthers && verdict.rowsRemoved.value_or(2) > 1)
        std::ranges::transform(m_session.letters().store().siblings(verdict.letter), std::back_inserter(gone),
                               &LetterEntry::key);
    m_session.letters().removeLetters({gone.cbegin(), gone.cend()});
    m_session.letters().removeLetters({verdict.letter});

    // Whether others went with it is in the list, or has to be read.
    const bool listTells = m_session.loader().hasAllOf(verdict.letter.queue);
    const bool mayTakeOthers = verdict.takesOthers
        || preconditions::reach(m_session.info().capabilities, verdict.action, true) != RemovalReach::RowOnly;
    if (hasOthers || (mayTakeOthers && (!listTells || !verdict.otherGroups.isEmpty())))
        m_session.loader().refreshAfterAction();
}

void ListUpdater::removeSoon(const std::vector<LetterKey> &letters)
{
    m_hasActed = m_hasActed || !letters.empty();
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
    m_session.loader().cache().clear();
    m_session.refreshAfterRun();
    m_session.depth().sampleNow();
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
    if (m_session.loader().state() != LetterLoader::State::Complete || sampler.error() || m_answeredPoll <= m_newsAfter)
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
        Q_EMIT changed();
}

} // namespace dlo
