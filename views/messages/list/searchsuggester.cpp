// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/messages/list/searchsuggester.h"

#include "payload/masking/displaymask.h"
#include "views/common/namedparts.h"
#include "views/common/visibledelegate.h"

#include <QAccessible>
#include <QFuture>
#include <QKeyEvent>
#include <QLineEdit>
#include <QListView>
#include <QStringListModel>
#include <QVBoxLayout>

#include <algorithm>
#include <utility>

namespace dlo {

namespace {

using namespace Qt::StringLiterals;

constexpr int mostRows = 10; //!< shown at a time
constexpr int narrowest = 220;

//! Other when letters came or went.
quint64 markOf(const LetterTableModel *letters)
{
    if (!letters || letters->total() == 0)
        return 0;
    return qHashMulti(1, letters->total(), letters->store().serials().back());
}

} // namespace

SearchSuggester::SearchSuggester(QLineEdit *line)
    : QFrame(line)
    , m_line(line)
    , m_list(namedWidget<QListView>("searchSuggestionList", tr("Filter suggestions"), this))
    , m_shown(new QStringListModel(this))
{
    setObjectName(u"searchSuggestions"_s);
    build();
    hide();
    line->installEventFilter(this);
    connect(&DisplayMask::instance(), &DisplayMask::changed, this, [this] { setLetters(m_letters); });
    connect(line, &QLineEdit::textEdited, this, [this] { suggest(false); });
    connect(line, &QLineEdit::textChanged, this, [this] {
        if (!m_line->hasFocus())
            hide();
    });
    connect(line, &QLineEdit::cursorPositionChanged, this, [this] {
        if (isVisible() && !m_accepting)
            suggest(m_asked);
    });
    connect(m_list, &QListView::clicked, this, [this](const QModelIndex &index) {
        choose(index.row());
        accept();
    });
}

void SearchSuggester::build()
{
    setFrameShape(QFrame::StyledPanel);
    setAutoFillBackground(true);
    setFocusPolicy(Qt::NoFocus);
    m_list->setFocusPolicy(Qt::NoFocus);
    m_list->setFrameShape(QFrame::NoFrame);
    m_list->setModel(m_shown);
    m_list->setItemDelegate(new VisibleDelegate(m_list));
    m_list->setEditTriggers(QAbstractItemView::NoEditTriggers);
    m_list->setUniformItemSizes(true);
    m_list->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_list->setTextElideMode(Qt::ElideMiddle);
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(1, 1, 1, 1);
    column->addWidget(m_list);
}

void SearchSuggester::setLetters(LetterTableModel *letters)
{
    hide();
    m_letters = letters;
    m_vocabulary = {};
    m_learned = 0;
    m_learning.cancel();
}

void SearchSuggester::suggest(bool asked)
{
    learn();
    m_waiting = m_learning.isRunning();
    m_asked = asked;
    const auto context = SearchContext::at(m_line->text(), m_line->cursorPosition());
    m_offered = SearchSuggestion::of(context, m_vocabulary, QDate::currentDate(), asked);
    if (m_offered.empty() || !m_line->hasFocus())
        return hide();
    QStringList texts;
    for (const SearchSuggestion &suggestion : m_offered)
        texts.append(suggestion.text);
    if (m_shown->stringList() != texts)
        m_shown->setStringList(texts);
    m_list->setCurrentIndex({});
    place();
    show();
    raise();
}

//! What occurs in the letters, unless that is known or being found out.
void SearchSuggester::learn()
{
    const quint64 mark = markOf(m_letters);
    if (!m_letters || m_learning.isRunning() || mark == m_learned)
        return;
    const auto read = [sample = SearchVocabulary::sample(m_letters->store()), masks = DisplayMask::active(),
                       decoder = m_letters->decoder()] { return SearchVocabulary::of(sample, masks, decoder); };
    m_learning.start(this, read, [this, mark](const SearchVocabulary &vocabulary) {
        m_learned = mark;
        m_vocabulary = vocabulary;
        if (m_waiting && m_line && m_line->hasFocus() && chosen() < 0)
            suggest(m_asked);
    });
}

//! Below the line, on top of what else is in the window; above it where there is no room.
void SearchSuggester::place()
{
    QWidget *const top = m_line->window();
    if (parentWidget() != top)
        setParent(top);
    const int rows = std::min(mostRows, m_shown->rowCount());
    const int height = rows * m_list->sizeHintForRow(0) + 2 * frameWidth() + 4;
    const QPoint below = m_line->mapTo(top, QPoint(0, m_line->height()));
    const bool fits = below.y() + height <= top->height();
    const int width = std::max(narrowest, m_line->width());
    const int left = std::clamp(below.x(), 0, std::max(0, top->width() - width));
    setGeometry(left, fits ? below.y() : below.y() - m_line->height() - height, width, height);
}

int SearchSuggester::chosen() const
{
    return isVisible() && m_list->currentIndex().isValid() ? m_list->currentIndex().row() : -1;
}

void SearchSuggester::choose(int row)
{
    if (row < 0)
        return m_list->setCurrentIndex({});
    m_list->setCurrentIndex(m_shown->index(std::min(row, m_shown->rowCount() - 1)));
    announce();
}

//! The focus stays in the line, so a screen reader has to be told.
void SearchSuggester::announce()
{
    QAccessibleAnnouncementEvent event(m_line, m_list->currentIndex().data().toString());
    QAccessible::updateAccessibility(&event);
}

void SearchSuggester::accept()
{
    const int row = chosen();
    if (row < 0)
        return;
    const SearchSuggestion suggestion = m_offered[size_t(row)];
    m_accepting = true;
    m_line->setSelection(int(suggestion.from), int(suggestion.size));
    m_line->insert(suggestion.text); // as if typed: it can be undone
    m_accepting = false;
    hide();
    if (suggestion.text.endsWith(u':'))
        suggest(false);
}

bool SearchSuggester::key(int key, Qt::KeyboardModifiers modifiers)
{
    const auto plain = modifiers & ~Qt::KeypadModifier;
    if (key == Qt::Key_Space && plain == Qt::ControlModifier) {
        suggest(true);
        return true;
    }
    if (plain != Qt::NoModifier)
        return false;
    const bool isEnd = key == Qt::Key_Return || key == Qt::Key_Enter || key == Qt::Key_Tab || key == Qt::Key_Escape;
    m_waiting = m_waiting && !isEnd;
    if (!isVisible() && key == Qt::Key_Down)
        suggest(true);
    if (!isVisible())
        return false;
    switch (key) {
    case Qt::Key_Down:
        choose(chosen() + 1);
        return true;
    case Qt::Key_Up:
        choose(chosen() - 1);
        return true;
    case Qt::Key_PageDown:
        choose(chosen() + mostRows);
        return true;
    case Qt::Key_PageUp:
        choose(std::max(0, chosen() - mostRows));
        return true;
    case Qt::Key_Escape:
        hide();
        return true;
    case Qt::Key_Return:
    case Qt::Key_Enter:
    case Qt::Key_Tab:
        if (chosen() < 0) {
            hide();
            return false;
        }
        accept();
        return true;
    default:
        return false;
    }
}

bool SearchSuggester::eventFilter(QObject *watched, QEvent *event)
{
    if (watched != m_line)
        return QFrame::eventFilter(watched, event);
    switch (event->type()) {
    case QEvent::ShortcutOverride:
        if (isVisible() && static_cast<QKeyEvent *>(event)->key() == Qt::Key_Escape) {
            event->accept(); // it comes again as a key, and no shortcut gets it
            return true;
        }
        break;
    case QEvent::KeyPress: {
        const auto *press = static_cast<QKeyEvent *>(event);
        return key(press->key(), press->modifiers());
    }
    case QEvent::FocusOut:
        m_waiting = false;
        hide();
        break;
    case QEvent::Hide:
    case QEvent::Move:
    case QEvent::Resize:
        hide();
        break;
    default:
        break;
    }
    return QFrame::eventFilter(watched, event);
}

} // namespace dlo
