// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/editor/payload/faultmarker.h"

#include "views/editor/payload/payloadcontroller.h"
#include "views/editor/payload/payloadeditor.h"

#include <QScrollBar>

namespace dlo {

FaultMarker::FaultMarker(PayloadEditor &editor, const PayloadController &payload)
    : m_editor(editor)
    , m_payload(payload)
{
    connect(&editor, &PayloadEditor::loaded, this, [this] { m_hasScrolled = false; });
    connect(&editor, &PayloadEditor::composedChanged, this, &FaultMarker::locate);
    connect(&payload, &PayloadController::suggestionsChanged, this, &FaultMarker::locate);
}

void FaultMarker::setPlaces(const FaultPlaces &places)
{
    m_places = places;
    locate();
}

void FaultMarker::locate()
{
    m_job.cancel();
    // After an edit in another view, the editor may no longer have the original text to compare with.
    const PayloadDocument &document = m_payload.document();
    if (m_places.isEmpty() || (document.isEdited() && m_editor.base().original() != document.before()))
        return m_editor.problems()->setFaults({});
    m_job.start(
        this,
        [places = m_payload.suggestions().chain.empty() ? m_places : m_places.valuesOnly(), text = m_editor.lastTyped(),
         original = m_editor.base().shown()] { return places.in(text, original); },
        [this](const std::vector<TextProblem> &problems) { mark(problems); });
}

void FaultMarker::mark(const std::vector<TextProblem> &problems)
{
    if (m_editor.isLoading() || !m_editor.isComposedCurrent())
        return; // composedChanged() follows
    m_editor.problems()->setFaults(problems);
    if (problems.empty() || std::exchange(m_hasScrolled, true))
        return;
    const bool isUntouched = !m_editor.isEdited() && m_editor.textCursor().selectionEnd() == 0
        && m_editor.verticalScrollBar()->value() == 0;
    if (!isUntouched)
        return;
    m_editor.select(problems.front().from, 0);
    if (m_editor.verticalScrollBar()->value() > 0)
        m_editor.centerCursor();
}

} // namespace dlo
