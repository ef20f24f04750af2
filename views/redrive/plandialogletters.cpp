// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

// PlanDialog: which letters, which of them are refused, and to which the change applies.

#include "views/redrive/plandialog.h"

#include "redrive/plantotals.h"
#include "session/session.h"
#include "views/common/plainlabel.h"
#include "views/common/sentences.h"
#include "views/redrive/changeform.h"
#include "views/redrive/changesentences.h"
#include "views/redrive/plantexts.h"
#include "views/redrive/runtexts.h"
#include "views/redrive/samplesview.h"
#include "views/redrive/sentbeforeform.h"
#include "views/redrive/lookthrough.h"
#include "views/redrive/paceform.h"
#include "redrive/fidelity.h"
#include "brokers/queueroles.h"

#include <QCheckBox>
#include <QDeadlineTimer>
#include <QLineEdit>

namespace dlo {

struct PlanDialog::Looked
{
    PlanTotals totals;
    FrozenLetters first = {}; //!< empty: no two are of one message
    std::vector<DeadLetter> unlike = {};
    bool needOrder = false;
};

void PlanDialog::describe()
{
    m_summary->setText(runtexts::title(m_action, std::ssize(m_all)));
    const auto look = [can = m_session->info().capabilities](const FrozenLetters &letters) {
        Looked looked{.totals = totalsOf(letters),
                      .unlike = unlikeInFidelity(letters, can.headers),
                      .needOrder = needOrder(can, letters)};
        if (looked.totals.ofSameMessage > 0)
            looked.first = onePerMessage(letters);
        return looked;
    };
    lookThrough(m_all, look, this, [this](const Looked &looked) { showTotals(looked); });
}

void PlanDialog::showTotals(const Looked &looked)
{
    if (looked.needOrder && !m_isFromFile) {
        auto pace = m_pace->pace();
        pace.keepOrder = true;
        pace.stopPartition = true;
        m_pace->setPace(pace);
    }
    if (!m_isFromFile)
        m_payloadBytes = looked.totals.bytes;
    m_unlike = looked.unlike;
    m_isDescribed = true;
    const bool hasSources = m_session && m_session->info().capabilities.deadLetterQueues;
    m_summary->setText(
        plantexts::summary(looked.totals) + u'\n'
        + (hasSources ? plantexts::sources(looked.totals, m_action) : plantexts::partitions(looked.totals)));
    m_sameMessage = looked.totals.ofSameMessage;
    m_first = looked.first;
    showSameMessage();
    if (hasSources && looked.totals.sources.isEmpty() && m_action == RedriveAction::Republish && !m_isFromFile) {
        if (looked.totals.queues.size() == 1)
            m_queue->setText(soleSourceOf(m_session->queues(), *looked.totals.queues.keyBegin()));
        m_elsewhere->setChecked(true);
    }
    showEffects();
    update();
    if (m_isSeen)
        grow();
}

//! Where each letter makes a copy, those of one message make several: the choice is offered.
void PlanDialog::showSameMessage()
{
    const bool copies = m_session && !m_first.empty()
        && copiesEachLetter(m_action, m_remove->isChecked(), m_session->info().capabilities);
    m_same->setText(copies ? plantexts::sameMessage(m_sameMessage) : QString());
    m_same->setVisible(copies);
    m_onlyFirst->setVisible(copies);
    chooseLetters();
}

void PlanDialog::chooseLetters()
{
    const bool onlyFirst = m_onlyFirst->isVisibleTo(this) && m_onlyFirst->isChecked();
    const auto &letters = onlyFirst ? m_first : m_all;
    if (m_letters.size() == letters.size())
        return;
    m_letters = letters;
    m_samples->setLetters(m_letters);
    lookForSentBefore();
    lookForRefusals();
    tryChange();
}

//! Of what sends nothing it does not matter.
void PlanDialog::lookForSentBefore()
{
    if (m_session && m_action != RedriveAction::Remove)
        m_sentBefore->setLetters(m_session->broker(), m_letters);
}

//! Whatever is done to its payload.
Reason PlanDialog::forbids(const DeadLetter &letter) const
{
    if (!m_session)
        return Reason::NotProbed;
    const auto reason = m_session->may(m_action, &letter).reason;
    const bool removes = m_action == RedriveAction::Republish && m_remove->isChecked();
    return removes && reason == Reason::None ? m_session->may(RedriveAction::Remove, &letter).reason : reason;
}

//! What is known beforehand to be refused, with the reasons.
void PlanDialog::lookForRefusals()
{
    countRefusals(++m_counting, 0, {});
}

//! A slice in each turn of the event loop: the session, which is asked, lives on this thread.
void PlanDialog::countRefusals(quint64 counting, size_t from, QMap<QString, qsizetype> counts)
{
    if (counting != m_counting)
        return;
    const QDeadlineTimer slice(std::chrono::milliseconds(4), Qt::PreciseTimer);
    size_t to = from;
    for (; to < m_letters.size() && (m_letters.size() <= fewLetters || !slice.hasExpired()); ++to) {
        const DeadLetter letter = m_letters[to];
        const auto reason = forbids(letter);
        if (reason != Reason::None)
            ++counts[sentences::whyNot(reason)];
        else if (pushes() && !letter.payload.isPresent() && !m_whole) // otherwise it is in the file
            ++counts[runtexts::reason({.code = RedrivePlan::ownPayload(letter).error()})];
    }
    if (to < m_letters.size())
        return QTimer::singleShot(0, this, [this, counting, to, counts] { countRefusals(counting, to, counts); });
    m_isCounted = true;
    m_forbidden = std::move(counts);
    m_samples->recheck();
    showRefusals();
}

//! To which payloads the change applies, and what it makes of the examples.
void PlanDialog::tryChange()
{
    m_tryLater.stop();
    m_trial->drop();
    m_untouched.clear();
    const auto made = m_form->change();
    m_changeError = made ? QString() : changesentences::ofError(made.error());
    m_change = made ? std::optional(*made) : std::nullopt;
    m_trying = made && !m_form->isNone();
    m_samples->setChange(m_trying ? m_change : std::nullopt);
    showEffects();
    showRefusals();
    if (m_trying)
        m_trial->run(m_letters, *made);
}

void PlanDialog::noteRefusals(const ChangeTrial::Refusals &refusals)
{
    m_trying = false;
    for (const auto &[code, count] : refusals.asKeyValueRange())
        m_untouched.insert(changesentences::ofRefusal(code), count);
    showRefusals();
}

void PlanDialog::showRefusals()
{
    m_refusals->setText(plantexts::refusals(m_forbidden, m_untouched));
    m_refusals->setVisible(!m_refusals->fullText().isEmpty());
    update();
}

} // namespace dlo
