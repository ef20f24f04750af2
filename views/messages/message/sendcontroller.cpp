// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/messages/message/sendcontroller.h"

#include "payload/document/envelope.h"
#include "session/session.h"
#include "views/messages/message/draftcontroller.h"
#include "views/messages/message/edittracker.h"
#include "views/messages/message/letteractions.h"
#include "views/messages/message/letternotice.h"
#include "views/editor/payload/headersview.h"
#include "views/editor/payload/payloadpanel.h"
#include "views/review/redrivecontroller.h"
#include "views/editor/payload/payloadviews.h"

#include <QAction>

#include <algorithm>

namespace dlo {

SendController::SendController(const CurrentLetter &current, PayloadPanel &payload, HeadersView &headers,
                               DraftController &drafts, const EditTracker &edits, const LetterActions &actions,
                               RedriveController &flow, LetterNotice &notice)
    : m_current(current)
    , m_payload(payload)
    , m_views(*payload.views())
    , m_headers(headers)
    , m_drafts(drafts)
    , m_edits(edits)
    , m_actions(actions)
    , m_flow(flow)
    , m_notice(notice)
{
    connect(actions.replay(), &QAction::triggered, this, [this] { replay(false); });
    connect(actions.replayElsewhere(), &QAction::triggered, this, [this] { replay(true); });
    connect(actions.republish(), &QAction::triggered, this, &SendController::republish);
    connect(actions.remove(), &QAction::triggered, this, [this] {
        if (m_current.key())
            m_flow.askToDelete(m_current.whole(), *m_current.listed());
    });
    connect(actions.resolve(), &QAction::triggered, this, [this] {
        const auto *session = m_current.session();
        if (const auto entry
            = session && m_current.key() ? session->policy().unresolved(*m_current.key()) : std::nullopt)
            m_flow.askToResolve(*entry);
    });
    connect(&payload, &PayloadPanel::composedChanged, this, &SendController::revalidatePayload);
    connect(&payload, &PayloadPanel::composedChanged, this, &SendController::prepare);
    connect(&payload, &PayloadPanel::typed, this, &SendController::cancel);
    connect(&headers, &HeadersView::changed, this, &SendController::cancel);
    connect(&flow, &RedriveController::switchRequested, this, [this](RedriveAction other) {
        QAction *action = other == RedriveAction::Replay ? m_actions.replay() : m_actions.republish();
        if (action->isEnabled())
            action->trigger();
        else
            m_notice.post(LetterNotice::Topic::InvalidPayload, Banner::Kind::Error,
                          {tr("Not sent. %1").arg(m_actions.whyDisabled(action)), {}});
    });
    connect(&flow, &RedriveController::begun, this, &SendController::record);
}

void SendController::replay(bool elsewhere)
{
    if (!m_current.key())
        return;
    m_flow.askToSend({.action = RedriveAction::Replay,
                      .choosesDestination = elsewhere,
                      .letter = m_current.whole(),
                      .edited = m_payload.isEdited(),
                      .headers = m_headers.edited()},
                     *m_current.listed());
}

void SendController::republish()
{
    if (!m_current.key() || !m_current.session() || !m_actions.republish()->isEnabled() || m_flow.isAsking())
        return;
    if (!validateHeaders())
        return;
    m_preparing = true;
    m_views.composeSoon(); // a short payload is composed at once
    prepare();
}

bool SendController::validateHeaders()
{
    const bool committed = m_headers.commit();
    const auto why = m_headers.whyNotSendable();
    if (committed && why.isEmpty())
        return true;
    Q_EMIT attentionNeeded(&m_headers);
    if (committed) { // otherwise the view shows the reason itself
        m_notice.post(LetterNotice::Topic::InvalidHeaders, Banner::Kind::Error,
                      {tr("Not sent. %1").arg(why), tr("Correct the headers and try again.")});
        m_headers.goToProblem();
    }
    return false;
}

//! Continues once the editor's content has been composed. A keystroke in the meantime cancels the republish.
void SendController::prepare()
{
    const auto *session = m_current.session();
    if (!m_preparing || !session || !m_current.key())
        return;
    if (!m_views.isComposedCurrent()) {
        Q_EMIT stateChanged();
        return;
    }
    if (const auto why = m_views.whyNotSendable(); !why.isEmpty()) {
        refusePayload(why);
        m_views.goToError();
        return;
    }
    const auto payload = m_views.lastComposed().bytes;
    const auto before = m_views.controller().document().before();
    const auto after = m_views.controller().document().present();
    const auto work = [payload, before, after, ready = m_views.comparison(), check = session->payloadCheck()] {
        return Prepared{.comparison = ready ? *ready : payloadtext::compare(before, after),
                        .refusal = check(payload),
                        .isEnvelope = envelope::looksLikeOne(payload)};
    };
    if (std::max({payload.size(), before.size(), after.size()}) <= PayloadController::syncLimit)
        return confirm(work());
    onWorker(work).then(this, [this, preparation = ++m_preparation](const Prepared &prepared) {
        if (m_preparing && preparation == m_preparation)
            confirm(prepared);
    });
    Q_EMIT stateChanged();
}

void SendController::confirm(const Prepared &prepared)
{
    if (prepared.refusal)
        return refusePayload(sentences::refusal(*prepared.refusal));
    cancel();
    if (!m_current.key() || !m_current.session() || !m_actions.republish()->isEnabled())
        return;
    m_notice.dismiss();
    m_confirming = m_edits.edit();
    m_flow.askToSend({.action = RedriveAction::Republish,
                      .choosesDestination = true,
                      .letter = *m_current.shown(),
                      .payload = m_views.lastComposed().bytes,
                      .base = prepared.comparison.base,
                      .typed = prepared.comparison.after,
                      .edited = m_payload.isEdited(),
                      .headers = m_headers.edited(),
                      .isEnvelope = prepared.isEnvelope && !m_payload.stack().plainText()
                          && !m_current.session()->policy().hasDlqs(),
                      .wrapper = m_current.isUnwrapped() ? m_current.listed()->payload.bytes() : QByteArray()},
                     *m_current.listed());
}

void SendController::cancel()
{
    ++m_preparation;
    if (std::exchange(m_preparing, false))
        Q_EMIT stateChanged();
}

void SendController::refusePayload(const QString &why)
{
    cancel();
    Q_EMIT attentionNeeded(&m_payload);
    m_notice.post(LetterNotice::Topic::InvalidPayload, Banner::Kind::Error,
                  {tr("Not sent. %1").arg(why), tr("Correct the payload and try again.")});
}

//! Withdraws the notice of a refused payload once it has been corrected.
void SendController::revalidatePayload()
{
    constexpr auto topic = LetterNotice::Topic::InvalidPayload;
    m_validation.cancel();
    const auto *session = m_current.session();
    if (!m_notice.isAbout(topic) || !session || !m_views.whyNotSendable().isEmpty())
        return;
    const auto check = session->payloadCheck();
    const auto payload = m_views.lastComposed().bytes;
    if (payload.size() <= PayloadController::syncLimit) {
        if (!check(payload))
            m_notice.withdraw(topic);
        return;
    }
    const auto isRefused = [check, payload] { return check(payload).has_value(); };
    m_validation.start(this, isRefused, [this](bool refused) {
        if (!refused)
            m_notice.withdraw(topic);
    });
}

void SendController::record(const LetterKey &key, const QByteArray &payload,
                            const std::optional<std::vector<Header>> &headers)
{
    m_notice.dismiss();
    if (!payload.isNull()) {
        auto &sent = m_sent[{m_current.connection(), key}];
        if (m_confirming && m_confirming->letter.key() == key && m_confirming->payload.edited == payload)
            sent.edit = std::exchange(m_confirming, std::nullopt);
        else if (sent.payload != payload || sent.headers != headers)
            sent.edit.reset();
        sent.payload = payload;
        sent.headers = headers;
    }
    Q_EMIT stateChanged();
}

void SendController::finish(const Verdict &verdict, const QString &connection)
{
    if (verdict.outcome != Outcome::Done)
        return;
    const LetterId id(connection, verdict.letter);
    if (id == m_current.id())
        m_notice.dismiss(); // the verdict explains why the message is gone
    const bool wasSent = m_sent.contains(id);
    const auto sent = m_sent.take(id);
    const bool republished
        = wasSent && verdict.action == RedriveAction::Republish && connection == m_current.connection();
    // If the journal could not record the republish, the draft is the only trace of it.
    if (republished && verdict.code != VerdictCode::Journal)
        m_drafts.removeIfSent(id, sent.payload, sent.headers);
    m_drafts.capture();
    if (republished && sent.edit)
        Q_EMIT editSent(*sent.edit);
}

} // namespace dlo
