// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/editor/text/gotobar.h"

#include "base/core/job.h"
#include "payload/document/bytesearch.h"
#include "views/common/plainlabel.h"
#include "views/editor/text/texteditor.h"
#include "views/editor/text/largetextview.h"
#include "views/common/dialogparts.h"

#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLineEdit>
#include <QTextBlock>
#include <QToolButton>
#include <QVBoxLayout>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

GoToBar::GoToBar(QWidget *view, QWidget *parent)
    : QWidget(parent)
    , m_editor(qobject_cast<TextEditor *>(view))
    , m_large(qobject_cast<LargeTextView *>(view))
    , m_where(new QLineEdit(this))
    , m_close(symbolButton("goToClose"_L1, u"✕"_s, tr("Close (Esc)"), this))
    , m_message(wrappedLabel("goToMessage", this))
{
    setObjectName("goToBar"_L1);
    m_where->setObjectName("goToText"_L1);
    m_where->setAccessibleName(m_large ? tr("Go to line or byte") : tr("Go to line or JSON Pointer"));
    m_where->setPlaceholderText(m_large ? tr("Go to: 12 (line) or @4096 (byte)") : tr("Go to: 12, 12:5 or /items/0"));
    auto *row = nestedRow(4);
    row->addWidget(m_where, 1);
    row->addWidget(m_close);
    auto *column = innerColumn(this, 4);
    column->addLayout(row);
    column->addWidget(m_message);
    showLine(m_message, {});
    connect(m_where, &QLineEdit::textEdited, this, [this] {
        ++m_generation;
        showLine(m_message, {});
    });
    connect(m_close, &QToolButton::clicked, this, &GoToBar::closeRequested);
}

void GoToBar::open()
{
    showLine(m_message, {});
    show();
    m_where->setFocus(Qt::ShortcutFocusReason);
    m_where->selectAll();
}

void GoToBar::keyPressEvent(QKeyEvent *event)
{
    const bool enter = event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter;
    if (enter && (event->modifiers() & ~Qt::KeypadModifier) == Qt::NoModifier)
        go();
    else
        QWidget::keyPressEvent(event);
}

void GoToBar::go()
{
    const auto text = m_where->text();
    if (m_large)
        goInLarge();
    else if (text.startsWith(u'/'))
        goToPointer(text);
    else if (goToLine(text.trimmed()))
        Q_EMIT closeRequested();
    else
        showLine(m_message, tr("Enter a line (12), a line and column (12:5) or a JSON Pointer starting with /."));
}

void GoToBar::goInLarge()
{
    auto text = m_where->text().trimmed();
    const bool isByte = text.startsWith(u'@');
    bool ok = false;
    const auto number = qsizetype((isByte ? text.sliced(1) : text).toLongLong(&ok));
    if (!ok || number < (isByte ? 0 : 1))
        return showLine(m_message, tr("Enter a line (12) or a byte offset (@4096)."));
    if (isByte) {
        m_large->goTo(number);
        Q_EMIT closeRequested();
        return;
    }
    showLine(m_message, tr("Searching…"));
    onWorker([bytes = m_large->bytes(), number] {
        return bytesearch::startOfLine(bytes, number);
    }).then(this, [this, generation = ++m_generation](std::optional<qsizetype> start) {
        if (generation != m_generation || !isVisible())
            return;
        if (!start)
            return showLine(m_message, tr("The line number is out of range."));
        m_large->goTo(*start);
        Q_EMIT closeRequested();
    });
}

bool GoToBar::goToLine(const QString &text)
{
    const auto parts = text.split(u':');
    bool isLine = false;
    bool isColumn = true;
    const auto line = parts.first().trimmed().toLongLong(&isLine);
    const auto column = parts.size() > 1 ? parts.at(1).trimmed().toLongLong(&isColumn) : 1;
    if (parts.size() > 2 || !isLine || !isColumn || line < 1 || column < 1)
        return false;
    const auto *document = m_editor->document();
    const auto block = document->findBlockByNumber(int(std::min<qint64>(line, document->blockCount()) - 1));
    m_editor->goTo(block.position() + std::min<qint64>(column, block.length()) - 1);
    return true;
}

void GoToBar::goToPointer(const QString &pointer)
{
    if (!jsonpointer::parse(pointer)) {
        showLine(m_message, tr("Invalid JSON Pointer: ~ must be followed by 0 (for ~) or 1 (for /)."));
        return;
    }
    const auto text = m_editor->snapshot();
    if (!text) {
        showLine(m_message, tr("The text is still loading. Try again in a moment."));
        return;
    }
    if (text->size() <= TextEditor::syncLimit) {
        take(jsonpointer::find(*text, pointer));
        return;
    }
    showLine(m_message, tr("Searching…"));
    const auto generation = ++m_generation;
    onWorker([text = *text, pointer] {
        return jsonpointer::find(text, pointer);
    }).then(this, [this, generation](const std::vector<JsonRange> &places) {
        if (generation == m_generation && isVisible())
            take(places);
    });
}

void GoToBar::take(const std::vector<JsonRange> &places)
{
    if (places.empty()) {
        showLine(m_message, tr("No value at this pointer."));
        return;
    }
    if (places.size() == 1) {
        m_editor->goTo(places.front().from);
        Q_EMIT closeRequested();
        return;
    }
    // A name is given twice: Enter goes from one to the next.
    const auto cursor = qsizetype(m_editor->textCursor().position());
    auto next = std::ranges::upper_bound(places, cursor, {}, &JsonRange::from);
    if (next == places.end())
        next = places.begin();
    m_editor->select(next->from, 0);
    showLine(m_message,
             tr("Value %1 of %2 at this pointer (duplicate key). Press Enter for the next one.")
                 .arg(next - places.begin() + 1)
                 .arg(places.size()));
}

} // namespace dlo
