// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/messages/message/draftrecords.h"

namespace dlo::draftrecords {

DraftRecord recordOf(const Draft &draft, const QString &connection, const LetterKey &letter)
{
    DraftRecord record{.connection = connection,
                       .letter = letter,
                       .savedAt = draft.at,
                       .document = draft.document.parts(),
                       .view = quint8(draft.view),
                       .charset = draft.charset,
                       .headers = draft.headers,
                       .cursor = draft.cursor};
    if (draft.text) {
        const auto &base = draft.text->base;
        record.text = {.isJson = base.isJson(), .typed = draft.text->typed};
        if (base.original() != draft.document.before())
            record.text->base = base.original();
    }
    return record;
}

std::expected<Draft, DecodeProblem> draftOf(const DraftRecord &record)
{
    auto document = PayloadDocument::of(record.document);
    if (!document)
        return std::unexpected(std::move(document.error()));
    if (record.bytes)
        document->setPresent(*record.bytes);
    const auto before = document->before();
    Draft draft{.document = *std::move(document),
                .view = record.view <= quint8(PayloadView::Fields) ? PayloadView(record.view) : PayloadView::Text,
                .charset = record.charset,
                .headers = record.headers,
                .cursor = record.cursor,
                .at = record.savedAt};
    if (record.text) {
        const auto base = record.text->base.value_or(before);
        draft.text = {.base = record.text->isJson ? EditableText(base) : EditableText::asPlainText(base),
                      .typed = record.text->typed};
    }
    return draft;
}

} // namespace dlo::draftrecords
