// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/messages/message/viewmemory.h"

#include "base/core/job.h"
#include "views/editor/payload/payloadpanel.h"

namespace dlo {

ViewMemory::ViewMemory(const CurrentLetter &current, PayloadPanel &payload)
    : m_current(current)
    , m_payload(payload)
{
    connect(&payload, &PayloadPanel::typed, this, [this] { ++m_edits; });
}

void ViewMemory::save()
{
    constexpr qsizetype maxEntries = 1000;
    const auto id = m_current.id();
    if (!id || m_restoring == m_current.generation() || m_payload.isLoading())
        return;
    m_entries.remove(*id);
    if (m_entries.size() >= maxEntries)
        m_entries.clear();
    if (const auto look = m_payload.views()->look())
        m_entries.insert(*id, {.look = *look, .protection = m_payload.protection()});
}

bool ViewMemory::restore()
{
    const auto &letter = *m_current.shown();
    const auto found = m_entries.constFind(*m_current.id());
    if (found == m_entries.cend() || found->protection != letter.protection || !letter.payload.isPresent())
        return false;
    m_restoring = m_current.generation();
    const auto apply = [this, entry = *found, generation = m_current.generation(),
                        edits = m_edits](const std::expected<PayloadDocument, DecodeProblem> &document) {
        if (generation != m_current.generation())
            return;
        m_restoring.reset();
        const auto &shown = *m_current.shown();
        if (!document || edits != m_edits || m_payload.isEdited() || shown.protection != entry.protection)
            return;
        m_payload.showDraft({.document = *document,
                             .protection = entry.protection,
                             .keyName = shown.keyName,
                             .view = entry.look.view,
                             .charset = entry.look.charset},
                            shown.protectionAssumed);
    };
    onWorker([layers = found->look.layers, payload = letter.payload] {
        return PayloadDocument::of({.payload = payload.bytes(), .layers = layers});
    }).then(this, apply);
    return true;
}

} // namespace dlo
