// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/messages/message/fixapplier.h"

#include "redrive/plan/messagechange.h"
#include "redrive/republishrules.h"
#include "session/session.h"
#include "views/messages/message/draftcontroller.h"
#include "views/messages/message/letternotice.h"
#include "views/editor/payload/headersview.h"
#include "views/editor/payload/payloadpanel.h"
#include "views/editor/payload/payloadviews.h"
#include "views/common/text/changesentences.h"

#include <algorithm>

namespace dlo {

namespace {

//! In the first view in which typing could have made exactly this edit, so that Undo takes it back.
Draft draftAsTyped(const PayloadDocument &document)
{
    const QByteArray &before = document.before();
    const QByteArray &after = document.present();
    Draft draft{.document = document};
    auto text = payloadtext::asJson(before, after);
    if (!text.typed) {
        text = payloadtext::asText(before, after, TextCharset::Utf8);
        draft.view = text.typed ? PayloadView::Text : PayloadView::Json;
    }
    if (text.typed && std::max(before.size(), after.size()) <= PayloadViews::maxLineInEditor) {
        const QString &shown = text.base.shown();
        draft.cursor = std::ranges::mismatch(shown, std::as_const(*text.typed)).in1 - shown.begin();
        draft.text = {.base = text.base, .typed = *text.typed};
    }
    return draft;
}

//! With the decoders that \a fix goes through.
std::expected<Draft, Refusal> draftWithFix(const Change &fix, const DeadLetter &letter, const RepublishRules &rules)
{
    const QByteArray payload = letter.payload.bytes();
    const auto changed = applyChange(fix, letter, rules);
    if (!changed)
        return std::unexpected(changed.error());
    if (changed->unchanged && changed->headers)
        return Draft{.document = PayloadDocument(payload), .headers = changed->headers};
    const SchemaContext schemas = rules.changeContextOf(letter);
    const auto before = fix.decoded(payload, changed->decoders, schemas);
    const auto after = fix.decoded(changed->bytes, changed->decoders, schemas);
    if (!before || !after)
        return std::unexpected(before ? after.error() : before.error());
    PayloadDocument document(payload);
    for (const DecoderStack *stack : {&before->outer(), &before->inner()}) {
        for (const auto &layer : stack->layers()) {
            if (!document.push(layer.id, layer.options))
                return std::unexpected(Refusal{.code = Refusal::Code::NotDecodable});
        }
    }
    document.setPresent(after->text());
    Draft draft = draftAsTyped(document);
    draft.headers = changed->headers;
    return draft;
}

} // namespace

FixApplier::FixApplier(const CurrentLetter &current, const PayloadPanel &payload, const HeadersView &headers,
                       DraftController &drafts, LetterNotice &notice)
    : m_current(current)
    , m_payload(payload)
    , m_headers(headers)
    , m_drafts(drafts)
    , m_notice(notice)
{ }

bool FixApplier::canApply() const
{
    return m_current.session() && m_current.shown() && m_payload.hasPayload() && !m_payload.isEdited()
        && !m_headers.isEdited() && !m_drafts.isLoading();
}

bool FixApplier::isApplied() const
{
    if (m_letter != m_current.key() || m_headers.edited() != m_resultHeaders)
        return false;
    if (!m_payload.isEdited())
        return m_resultHeaders && m_result.isNull();
    return m_payload.views()->isComposedCurrent() && m_payload.views()->controller().document().present() == m_result;
}

void FixApplier::apply(const Change &fix)
{
    if (!canApply())
        return;
    m_job.start(
        this,
        [fix, letter = *m_current.shown(), rules = RepublishRules::of(m_current.session()->client())](
            const std::atomic_bool &) { return std::optional(draftWithFix(fix, letter, rules)); },
        [this, generation = m_current.generation()](const std::expected<Draft, Refusal> &draft) {
            if (generation != m_current.generation() || !canApply())
                return;
            if (!draft)
                return m_notice.post(LetterNotice::Topic::Other, Banner::Kind::Error,
                                     {tr("Could not apply the fix."), changesentences::ofRefusal(draft.error())});
            if (draft->document.payload() != m_current.shown()->payload.view())
                return;
            m_letter = m_current.key();
            m_result = draft->editsPayload() ? draft->document.present() : QByteArray();
            m_resultHeaders = draft->headers;
            m_drafts.edit(*draft);
            Q_EMIT applied();
        });
}

} // namespace dlo
