// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/job.h"
#include "views/editor/text/texteditor.h"

namespace dlo {

/*! Calls done(work(text)) with the text of \a editor. For a long text, \a work runs on a worker, and its result is
    dropped if the user has typed or moved the cursor meanwhile. */
template <typename Work, typename Done>
void workOnText(TextEditor &editor, Work work, const Done &done)
{
    if (editor.isShort())
        return done(work(editor.typedText()));
    const auto state = [&editor] {
        const QTextCursor cursor = editor.textCursor();
        return std::tuple(cursor.anchor(), cursor.position(), editor.document()->characterCount());
    };
    onWorker(std::move(work), editor.typedText()).then(&editor, [state, before = state(), done](const auto &result) {
        if (state() == before)
            done(result);
    });
}

} // namespace dlo
