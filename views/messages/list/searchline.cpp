// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/messages/list/searchline.h"

#include "messages/search/lettersearch.h"
#include "messages/search/listparser.h"
#include "messages/search/valuelist.h"
#include "views/common/text/searchsentences.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QInputMethodEvent>
#include <QMenu>
#include <QMimeData>
#include <QRegularExpression>
#include <QTextCharFormat>

#include <algorithm>
#include <ranges>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

constexpr qsizetype maxUnfoldedList = 60; //!< characters

bool isShortList(const ValueSet &values)
{
    return values.text().size() <= maxUnfoldedList || values.count() == values.firstValues().size();
}

//! Completes what was typed around pasted \a values to a term.
QString completedListTerm(const QString &before, const QString &values, const QString &after, const QString &scope)
{
    static const QRegularExpression openList(uR"((?i)(?:\bin|[=:])\s*\([^()]*\z)"_s);
    static const QRegularExpression comparison(uR"((?i)(?:(?:\sin|=)\s*|:)\z)"_s);
    static const QRegularExpression path(uR"((?<!\S)[/$][^\s=<>~]+\s*\z)"_s);
    const QString space = before.isEmpty() || before.back().isSpace() ? QString() : u" "_s;
    if (before.contains(openList)) {
        const bool followsValue = !QStringView(u"(,").contains(before.trimmed().back());
        return (followsValue ? u", "_s : QString()) + values + (after.contains(u')') ? QString() : u")"_s);
    }
    if (before.contains(comparison))
        return u'(' + values + u')';
    const bool hasField = before.contains(path) || before.trimmed().endsWith(u':');
    return space + (hasField ? QString() : scope + u' ') + u"in ("_s + values + u')';
}

} // namespace

SearchLine::SearchLine(QWidget *parent)
    : QLineEdit(parent)
{
    connect(this, &QLineEdit::textChanged, this, [this](const QString &shown) {
        // Input methods and assistive tools insert text without a paste.
        if (shown.contains(u'\n') && shown.size() < maxLength() && !holdsList() && ValueList::isList(shown))
            setFullText(QString(shown));
        else
            Q_EMIT fullTextChanged();
    });
}

QString SearchLine::fullText() const
{
    return unfolded(text());
}

void SearchLine::setFullText(const QString &full)
{
    const QString previous = text();
    m_reading.cancel();
    m_folds.clear();
    if ((full.contains(u'\n') || full.size() > LetterSearch::maxText) && ValueList::isList(full))
        startReading(full, {}, {});
    else
        setText(folded(full));
    if (text() == previous && holdsList())
        Q_EMIT fullTextChanged();
}

bool SearchLine::holdsList() const
{
    return std::ranges::any_of(m_folds, [this](const Fold &fold) { return text().contains(fold.summary); });
}

bool SearchLine::isReadingList() const
{
    return m_reading.isRunning() && text().contains(m_folds.back().summary);
}

std::optional<SearchError> SearchLine::listError() const
{
    const auto refused = std::ranges::find_if(
        m_folds, [this](const Fold &fold) { return fold.error && text().contains(fold.summary); });
    return refused == m_folds.end() ? std::nullopt : refused->error;
}

QString SearchLine::addFold(Fold fold)
{
    const QString summary = fold.summary;
    for (int number = 2; std::ranges::find(m_folds, fold.summary, &Fold::summary) != m_folds.end(); ++number)
        fold.summary = u"[%1] "_s.arg(number) + summary;
    m_folds.push_back(std::move(fold));
    return m_folds.back().summary;
}

QString SearchLine::folded(const QString &full)
{
    if (full.size() <= maxUnfoldedList)
        return full;
    const auto search = LetterSearch::read(full, QDateTime::currentDateTime());
    if (!search && full.size() > LetterSearch::maxText && search.error().code != SearchError::Code::TooLong)
        return addFold({.summary = tr("Pasted list"), .values = full, .error = search.error()});
    const auto lists = listsIn(search ? search->root() : nullptr);
    QString shown = full;
    for (const SearchNode *node : lists | std::views::reverse) {
        const auto [offset, size] = node->valuesSpan;
        if (const ValueSet &values = node->list->values(); !isShortList(values)) {
            shown.replace(offset, size,
                          addFold({.summary = sentences::ofValues(values.firstValues(), values.count()),
                                   .values = full.sliced(offset, size)}));
        }
    }
    return shown;
}

const SearchLine::Fold *SearchLine::foldAt(QStringView rest) const
{
    const auto found
        = std::ranges::find_if(m_folds, [rest](const Fold &fold) { return rest.startsWith(fold.summary); });
    return found == m_folds.end() ? nullptr : &*found;
}

QString SearchLine::unfolded(const QString &shown) const
{
    if (m_folds.empty())
        return shown;
    QString full;
    for (QStringView rest = shown; !rest.isEmpty();) {
        const Fold *fold = foldAt(rest);
        if (fold && !fold->pasted.isEmpty() && shown.trimmed() == fold->summary)
            return fold->pasted;
        full += fold ? QStringView(fold->values) : rest.first(1);
        rest = rest.sliced(fold ? fold->summary.size() : 1);
    }
    return full;
}

bool SearchLine::insertList(const QString &pasted)
{
    static const QRegularExpression expectsText(uR"((?i)(?:error:|cause:=?|~|(?<!\S)')\s*\z)"_s);
    if (isReadOnly() || (pasted.size() <= maxUnfoldedList && !pasted.trimmed().contains(u'\n')))
        return false;
    selectWholeFolds(Qt::Key_Paste);
    const QString before = text().left(hasSelectedText() ? selectionStart() : cursorPosition());
    const QString after = text().mid(hasSelectedText() ? selectionEnd() : cursorPosition());
    const auto isKept = [&](const Fold &fold) { return before.contains(fold.summary) || after.contains(fold.summary); };
    if (m_reading.isRunning() && isKept(m_folds.back()))
        return true; // a repeated key press
    if (before.count(u'"') % 2 != 0 || before.contains(expectsText))
        return false;
    m_reading.cancel();
    std::erase_if(m_folds, std::not_fn(isKept));
    if (ValueList::isList(pasted)) {
        startReading(pasted, before, after);
        return true;
    }
    const QString shown = folded(pasted);
    if (shown == pasted)
        return false;
    setText(before + shown + after);
    setCursorPosition(int(before.size() + shown.size()));
    Q_EMIT fullTextChanged(); // another list may have the same summary
    Q_EMIT listPasted();
    return true;
}

void SearchLine::pasteText(const QString &pasted)
{
    if (isReadOnly() || insertList(pasted))
        return;
    selectWholeFolds(Qt::Key_Paste);
    insert(pasted);
    if (ValueList::isList(pasted))
        Q_EMIT listPasted();
}

void SearchLine::startReading(const QString &pasted, const QString &before, const QString &after)
{
    static const QRegularExpression typedField(uR"((?i)([/$][^\s=!]+)\s*(?:!?=|(?:not )?in)?\s*\(?\s*\z)"_s);
    const QString placeholder = addFold({.summary = tr("Reading the list…"), .values = pasted});
    const auto read = [pasted, field = typedField.match(before).captured(1)] {
        return ValueList::parse(pasted, field).transform([&pasted](const ValueList &list) {
            const auto values = ValueSet::of(list.values);
            return PastedList{
                .fold = {.summary = sentences::ofValues(list.values), .values = values->text(), .pasted = pasted},
                .scope = ListScope::ofHeader(list.header).text(),
                .isShort = isShortList(*values)};
        });
    };
    m_reading.start(this, read,
                    [this, placeholder, pasted](const ReadList &list) { finishReading(placeholder, pasted, list); });
    setText(before + placeholder + after);
    setCursorPosition(int(before.size() + placeholder.size()));
}

void SearchLine::finishReading(const QString &placeholder, const QString &pasted, const ReadList &list)
{
    m_folds.pop_back();
    const qsizetype at = text().indexOf(placeholder);
    if (at < 0)
        return;
    const QString before = text().first(at);
    const QString after = text().sliced(at + placeholder.size());
    const bool wasSelected = selectedText() == text();
    const qsizetype fromEnd = text().size() - cursorPosition();
    QString shown;
    if (!list) {
        shown = addFold({.summary = tr("Pasted list"), .values = pasted, .error = list.error()});
    } else if (!m_listsAsTerms && text().trimmed() == placeholder && list->fold.values.contains(u',')) {
        shown = addFold(list->fold);
    } else {
        shown = completedListTerm(before, list->isShort ? list->fold.values : addFold(list->fold), after, list->scope);
    }
    setText(before + shown + after);
    setCursorPosition(int(text().size() - fromEnd));
    if (wasSelected)
        selectAll();
    if (list)
        Q_EMIT listPasted();
}

//! Prepares an edit with \a key, so that it removes a summary whole or leaves it intact.
void SearchLine::selectWholeFolds(int key)
{
    for (const Fold &fold : m_folds) {
        const int begin = int(text().indexOf(fold.summary));
        const int end = begin + int(fold.summary.size());
        const int from = hasSelectedText() ? selectionStart() : cursorPosition() - (key == Qt::Key_Backspace ? 1 : 0);
        const int to = hasSelectedText() ? selectionEnd() : cursorPosition() + (key == Qt::Key_Delete ? 1 : 0);
        if (begin < 0 || to <= begin || from >= end || fold.summary == fold.values)
            continue;
        if (from == to)
            setCursorPosition(end);
        else
            setSelection(std::min(from, begin), std::max(to, end) - std::min(from, begin));
    }
}

void SearchLine::keyPressEvent(QKeyEvent *event)
{
    if (event->matches(QKeySequence::Paste))
        return pasteText(QGuiApplication::clipboard()->text());
    const bool copies = event->matches(QKeySequence::Copy) || event->matches(QKeySequence::Cut);
    const bool deletes = event->key() == Qt::Key_Backspace || event->key() == Qt::Key_Delete;
    if (copies || deletes || (!event->text().isEmpty() && event->text().front().isPrint()))
        selectWholeFolds(event->key());
    const QString copied = copies && holdsList() ? unfolded(selectedText()) : QString();
    QLineEdit::keyPressEvent(event);
    if (!copied.isEmpty())
        QGuiApplication::clipboard()->setText(copied);
}

void SearchLine::contextMenuEvent(QContextMenuEvent *event)
{
    QMenu *menu = createStandardContextMenu();
    menu->setAttribute(Qt::WA_DeleteOnClose);
    // The slots of QLineEdit are not virtual, so these entries act like their keys.
    for (const auto &[name, key] :
         {std::pair("edit-paste", QKeySequence::Paste), std::pair("edit-copy", QKeySequence::Copy),
          std::pair("edit-cut", QKeySequence::Cut), std::pair("edit-delete", QKeySequence::Delete)}) {
        if (auto *action = menu->findChild<QAction *>(QLatin1StringView(name))) {
            disconnect(action, &QAction::triggered, nullptr, nullptr);
            connect(action, &QAction::triggered, this, [this, keys = QKeySequence(key)[0]] {
                QKeyEvent press(QEvent::KeyPress, keys.key(), keys.keyboardModifiers());
                keyPressEvent(&press);
            });
        }
    }
    menu->popup(event->globalPos());
}

void SearchLine::mouseReleaseEvent(QMouseEvent *event)
{
    const QClipboard *clipboard = QGuiApplication::clipboard();
    if (event->button() != Qt::MiddleButton || !clipboard->supportsSelection()
        || !insertList(clipboard->text(QClipboard::Selection)))
        QLineEdit::mouseReleaseEvent(event);
}

void SearchLine::dropEvent(QDropEvent *event)
{
    if (event->source() == this || !insertList(event->mimeData()->text()))
        return QLineEdit::dropEvent(event);
    event->setDropAction(Qt::CopyAction);
    event->accept();
}

void SearchLine::mark(const SearchError &error)
{
    const QString shown = text();
    // What is missing has no character of its own: the one before it is marked.
    qsizetype remaining = error.size > 0 ? error.offset : error.offset - 1;
    qsizetype from = 0;
    while (remaining > 0 && from < shown.size()) {
        const Fold *fold = foldAt(QStringView(shown).sliced(from));
        remaining -= fold ? fold->values.size() : 1;
        from += fold ? fold->summary.size() : 1;
    }
    underline(from, qMin(qMax<qsizetype>(error.size, 1), shown.size() - from));
    m_marked = true;
}

void SearchLine::unmark()
{
    if (m_marked)
        underline(0, 0);
    m_marked = false;
}

//! A line edit lays out what an input method has not committed yet with formats, and that is the one way to give it
//! any.
void SearchLine::underline(qsizetype from, qsizetype size)
{
    QList<QInputMethodEvent::Attribute> attributes;
    if (size > 0) {
        QTextCharFormat format;
        format.setUnderlineStyle(QTextCharFormat::WaveUnderline);
        format.setUnderlineColor(Qt::red);
        attributes.append({QInputMethodEvent::TextFormat, int(from) - cursorPosition(), int(size), format});
    }
    QInputMethodEvent event(QString(), attributes);
    QCoreApplication::sendEvent(this, &event);
}

} // namespace dlo
