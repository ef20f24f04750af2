// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/editor/payload/highlightedtext.h"

#include "views/editor/payload/jsonhighlighter.h"
#include "views/editor/payload/payloadeditor.h"
#include "views/editor/payload/payloadtext.h"

#include <QEvent>

namespace dlo {

HighlightedText::HighlightedText(QWidget *parent)
    : QPlainTextEdit(parent)
{
    setReadOnly(true);
}

HighlightedText::~HighlightedText() = default;

void HighlightedText::showText(const QString &text)
{
    if (toPlainText() == text)
        return;
    m_highlighter.reset(); // it may have queued blocks of the old text
    setPlainText(text);
    if ((!text.startsWith(u'{') && !text.startsWith(u'['))
        || payloadtext::longestLine(QStringView(text)) > PayloadEditor::maxHighlightedLine)
        return;
    m_highlighter = std::make_unique<JsonHighlighter>();
    m_highlighter->setPalette(palette());
    m_highlighter->colourAsJson();
    m_highlighter->setDocument(document());
}

void HighlightedText::changeEvent(QEvent *event)
{
    QPlainTextEdit::changeEvent(event);
    if (m_highlighter && event->type() == QEvent::PaletteChange)
        m_highlighter->setPalette(palette());
}

} // namespace dlo
