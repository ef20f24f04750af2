// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

// PlanDialog: which letters, which of them are refused, and to which the change applies.

#include "views/redrive/plandialog.h"

#include "redrive/plantotals.h"
#include "session/session.h"
#include "views/common/plainlabel.h"
#include "views/common/sentences.h"
#include "views/redrive/changeform.h"
#include "views/common/changesentences.h"
#include "views/redrive/plantexts.h"
#include "views/redrive/runtexts.h"
#include "views/redrive/samplesview.h"
#include "views/redrive/sentbeforeform.h"
#include "views/redrive/lookthrough.h"
#include "views/redrive/paceform.h"
#include "redrive/fidelity.h"
#include "brokers/queueroles.h"
#include "views/common/preflightsentences.h"
#include "views/send/preflightpanel.h"

#include <QCheckBox>
#include <QDeadlineTimer>
#include <QLineEdit>

namespace dlo {

struct PlanDialog::Looked
{
    PlanTotals totals;
    FrozenLetters first = {}; //!< empty: no two are of one message
    std::vector<DeadLetter> unlike = {};
    RedrivePace pace = {};
};

void PlanDialog::describe()
{
    m_summary->setText(runtexts::title(m_action, std::ssize(m_all)));
    const auto look = [can = m_session->info().capabilities, action = m_action](const FrozenLetters &letters) {
        Looked looked{.totals = totalsOf(letters),
                      .unlike = unlikeInFidelity(letters, can.headers),
                      .pace = defaultPace(action, can, letters)};
        if (looked.totals.ofSameMessage > 0)
            looked.first = onePerMessage(letters);
        return looked;
    };
    lookThrough(m_all, look, this, [this](const Looked &looked) { showTotals(looked); });
}

void PlanDialog::showTotals(const Looked &looked)
{
    if (!m_isFromFile) {
        auto pace = m_pace->pace();
        pace.keepOrder = looked.pace.keepOrder;
        pace.stopPartition = looked.pace.stopPartition;
        pace.atOnce = std::min(pace.atOnce, looked.pace.atOnce);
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
    recheck();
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
    m_preflight->forgetReadings();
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
    auto reason = m_session->may(m_action, &letter).reason;
    if (reason == Reason::NotDecryptable)
        reason = Reason::None; // the preflight tries
    const bool removes = m_action == RedriveAction::Republish && m_remove->isChecked();
    return removes && reason == Reason::None ? m_session->may(RedriveAction::Remove, &letter).reason : reason;
}

void PlanDialog::tryChange()
{
    m_tryLater.stop();
    const auto made = m_form->change();
    m_changeError = made ? QString() : changesentences::ofError(made.error());
    m_change = made ? std::optional(*made) : std::nullopt;
    m_trying = false;
    m_samples->setChange(made && !m_form->isNone() ? m_change : std::nullopt);
    recheck();
}

void PlanDialog::showReport()
{
    if (const PreflightReport *report = m_preflight->report()) {
        QMap<QString, qsizetype> reasons;
        for (const auto &[refusal, count] : report->refusals.asKeyValueRange())
            reasons[sentences::ofRefusal(refusal, *report)] += count;
        m_refusals->setText(plantexts::refusals(reasons));
        m_destinations->setText(sentences::destinations(*report));
        for (auto *label : {m_refusals, m_destinations})
            label->setVisible(!label->fullText().isEmpty());
        m_samples->setRecovered(m_preflight->recovered());
        QMetaObject::invokeMethod(this, &PlanDialog::grow, Qt::QueuedConnection);
    }
    update();
}

} // namespace dlo
