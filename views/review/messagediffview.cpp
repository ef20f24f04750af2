// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/review/messagediffview.h"

#include "base/core/job.h"
#include "redrive/preparedmessage.h"
#include "session/session.h"
#include "views/common/dialogparts.h"
#include "views/editor/payload/diffview.h"
#include "views/editor/payload/payloadtext.h"
#include "views/review/headerchangesview.h"
#include "views/review/send/reviewdialog.h"
#include "views/common/text/sentences.h"

#include <QVBoxLayout>

using namespace Qt::StringLiterals;

namespace dlo {

MessageDiffView::MessageDiffView(SendPlan plan, const std::vector<Header> &sentHeaders, const Session &session,
                                 QSettings *settings, ReviewDialog *dialog)
    : QObject(dialog)
    , m_plan(std::move(plan))
    , m_dialog(dialog)
    , m_question{.action = m_plan.action, .editsPayload = m_plan.edited, .headers = m_plan.headers}
{
    constexpr qsizetype quickToNormalise = qsizetype(64) * 1024; // bytes
    const bool replays = m_plan.action == RedriveAction::Replay;
    const auto normaliser = session.normaliser();
    if (!replays)
        addHeaders(sentHeaders, session.info().capabilities);
    if (!replays && (m_plan.edited || normaliser))
        addDiff(session, settings);
    if (replays || !m_plan.edited)
        dialog->fields().addWidget(m_content = wrappedLabel("sendUnchanged"_L1, dialog, unchangedText(session)));
    if (normaliser && !replays && m_plan.payload.size() <= quickToNormalise) {
        if (const auto stored = normaliser(m_plan.payload))
            m_question.storedOtherwise = stored->bytes != m_plan.payload;
    }
}

void MessageDiffView::addHeaders(const std::vector<Header> &sent, const Capabilities &can)
{
    auto *changes = new HeaderChangesView(m_plan.letter.headers, sent, can.headers, m_dialog);
    // "Unchanged" would be wrong where the push itself changes headers. The effects list those.
    const bool isLeftToEffects
        = can.pushed.of(Trait::Headers).why == FateReason::RedriveHeaders && sent == m_plan.letter.headers;
    m_dialog->fields().addWidget(changes);
    changes->setVisible((!m_plan.letter.headers.empty() || !sent.empty()) && !isLeftToEffects);
}

void MessageDiffView::addDiff(const Session &session, QSettings *settings)
{
    auto *diff = new DiffView(settings, m_dialog);
    diff->setObjectName("sendDiff"_L1);
    diff->setMinimumHeight(110);
    m_dialog->content().addWidget(m_content = diff);
    // An unedited payload is worth a look only if the broker stores something else.
    const auto showDiff = [this, diff] {
        diff->setVisible(m_plan.edited || diff->storesOtherwise());
        if (!diff->isHidden())
            m_dialog->enlarge();
    };
    showDiff();
    if (!m_plan.edited)
        connect(diff, &DiffView::compared, this, showDiff);
    const auto &shown = m_plan.base.shown();
    diff->compare({.before = shown,
                   .after = m_plan.edited ? m_plan.typed : shown,
                   .isJson = m_plan.base.isJson(),
                   .sent = m_plan.payload,
                   .normaliser = session.normaliser(),
                   .broker = sentences::generation(session.info()),
                   .wrapper = m_plan.wrapper});
}

QString MessageDiffView::unchangedText(const Session &session) const
{
    const bool replays = m_plan.action == RedriveAction::Replay;
    const auto size = int(m_plan.payload.size());
    const FateReason why = payloadRuleOf(m_plan.letter, m_plan.action, session.info().capabilities).why;
    QString text;
    if (replays && (m_plan.edited || m_plan.headers))
        text = tr("Replay sends the payload stored on the broker, without your edits. To send them, use “Republish…”.");
    else if (why == FateReason::BrokerReprints || why == FateReason::BrokerReformats)
        text = tr("The payload is not edited, but the broker may have reformatted it.");
    else if (replays)
        text = tr("The payload stored on the broker, unchanged.");
    else if (m_plan.wrapper.isEmpty())
        text = tr("Payload unchanged: sent byte for byte (%Ln byte(s))", nullptr, size);
    else
        text = tr("The original message is unwrapped and sent byte for byte (%1).").arg(sentences::size(size));
    if (replays && !m_plan.choosesDestination && session.can(Ability::ReplayElsewhere))
        text += u'\n' + tr("The message returns to its source. For a different destination, use “Replay to…”.");
    return text;
}

void MessageDiffView::showPrepared(const PreparedMessage &message)
{
    const bool isReset = !message.content.resetInPayload.isEmpty();
    if (isReset && !m_resetDiff) {
        m_resetDiff = new DiffView(nullptr, m_dialog);
        m_resetDiff->setObjectName("sendResetDiff"_L1);
        m_resetDiff->setMinimumHeight(170);
        m_dialog->content().addWidget(m_resetDiff);
        m_dialog->enlarge();
        const QByteArray sent = message.item.payload;
        onWorker([before = message.content.unedited, sent] {
            return payloadtext::compare(before, sent);
        }).then(this, [this, sent](const payloadtext::Comparison &texts) {
            m_resetDiff->compare({.before = texts.base.shown(),
                                  .after = texts.after,
                                  .isJson = texts.base.isJson(),
                                  .sent = sent,
                                  .wrapper = m_plan.wrapper});
        });
    }
    if (m_resetDiff) {
        m_resetDiff->setVisible(isReset);
        m_content->setVisible(!isReset);
    }
}

} // namespace dlo
