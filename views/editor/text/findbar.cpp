// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/editor/text/findbar.h"

#include "views/common/colours.h"
#include "views/common/plainlabel.h"
#include "views/editor/text/finder.h"
#include "views/common/dialogparts.h"
#include "views/common/namedparts.h"

#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLineEdit>
#include <QLocale>
#include <QPushButton>
#include <QToolButton>
#include <QVBoxLayout>

using namespace Qt::StringLiterals;

namespace dlo {

FindBar::FindBar(MatchFinder *finder, QWidget *parent)
    : QWidget(parent)
    , m_finder(finder)
    , m_replacer(qobject_cast<Finder *>(finder))
    , m_find(namedWidget<QLineEdit>("findText", tr("Find in text"), this))
    , m_replace(namedWidget<QLineEdit>("replaceText", tr("Replace with"), this))
    , m_case(symbolButton("findCase", u"Aa"_s, tr("Case sensitive"), this))
    , m_word(symbolButton("findWord", u"W"_s, tr("Whole words only"), this))
    , m_expression(symbolButton("findExpression", u".*"_s,
                                tr("Regular expression (use \\1 to \\9 for capture groups in the replacement)"), this))
    , m_count(elidedLabel("findCount", this))
    , m_previous(symbolButton("findPrevious", u"↑"_s, tr("Previous match (Shift+F3)"), this))
    , m_next(symbolButton("findNext", u"↓"_s, tr("Next match (F3)"), this))
    , m_close(symbolButton("findClose", u"✕"_s, tr("Close (Esc)"), this))
    , m_replaceRow(new QWidget(this))
    , m_replaceOne(new QPushButton(tr("Replace"), m_replaceRow))
    , m_replaceAll(new QPushButton(tr("Replace all"), m_replaceRow))
    , m_message(wrappedLabel("findMessage", this))
{
    onEvent(this, QEvent::FontChange,
            [this] { m_count->setFixedWidth(fontMetrics().horizontalAdvance(u"888,888 of 888,888+"_s)); });
    setObjectName("findBar"_L1);
    build();
    connect(m_find, &QLineEdit::textChanged, this, &FindBar::search);
    for (auto *button : {m_case, m_word, m_expression}) {
        button->setCheckable(true);
        connect(button, &QToolButton::toggled, this, &FindBar::search);
    }
    connect(m_previous, &QToolButton::clicked, finder, &MatchFinder::findPrevious);
    connect(m_next, &QToolButton::clicked, finder, &MatchFinder::findNext);
    connect(m_close, &QToolButton::clicked, this, &FindBar::closeRequested);
    connect(m_replaceOne, &QPushButton::clicked, this, [this] { m_replacer->replaceOne(m_replace->text()); });
    connect(m_replaceAll, &QPushButton::clicked, this, [this] { m_replacer->replaceAll(m_replace->text()); });
    connect(finder, &MatchFinder::changed, this, &FindBar::showState);
    if (m_replacer)
        connect(m_replacer, &Finder::replaced, this, &FindBar::showReplaced);
    for (auto *button : {m_word, m_expression})
        button->setVisible(m_replacer);
    showState();
}

void FindBar::build()
{
    m_find->setPlaceholderText(tr("Find"));
    m_find->setClearButtonEnabled(true);
    m_replace->setPlaceholderText(tr("Replace with"));
    m_count->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Preferred);
    m_count->setFixedWidth(fontMetrics().horizontalAdvance(u"888,888 of 888,888+"_s));
    m_replaceOne->setObjectName("replaceOne"_L1);
    m_replaceAll->setObjectName("replaceAll"_L1);

    auto *findRow = nestedRow(4);
    findRow->addWidget(m_find, 1);
    for (auto *button : {m_case, m_word, m_expression})
        findRow->addWidget(button);
    findRow->addWidget(m_count);
    for (auto *button : {m_previous, m_next, m_close})
        findRow->addWidget(button);
    auto *replaceRow = innerRow(m_replaceRow, 4);
    replaceRow->addWidget(m_replace, 1);
    replaceRow->addWidget(m_replaceOne);
    replaceRow->addWidget(m_replaceAll);
    auto *column = innerColumn(this, 4);
    column->addLayout(findRow);
    column->addWidget(m_replaceRow);
    column->addWidget(m_message);
    setTabOrder(m_find, m_replace);
    setTabOrder(m_replace, m_replaceOne);
    setTabOrder(m_replaceOne, m_replaceAll);
    setTabOrder(m_replaceAll, m_case);
}

void FindBar::open(const QString &text, bool replacing)
{
    m_finder->begin();
    m_replaceRow->setVisible(replacing || (isVisible() && m_replaceRow->isVisible()));
    if (!text.isEmpty() && text != m_find->text()) {
        m_find->setText(text); // searches
    } else {
        search();
    }
    show();
    auto *field = replacing && !m_find->text().isEmpty() && m_find->hasFocus() ? m_replace : m_find;
    field->setFocus(Qt::ShortcutFocusReason);
    field->selectAll();
}

void FindBar::setReadOnly(bool readOnly)
{
    m_readOnly = readOnly;
    updateReplace();
}

void FindBar::search()
{
    m_replacedText.clear();
    m_finder->setQuery({.text = m_find->text(),
                        .isExpression = m_expression->isChecked(),
                        .matchCase = m_case->isChecked(),
                        .wholeWord = m_word->isChecked()});
}

QString FindBar::trouble() const
{
    const auto &found = m_finder->found();
    if (found.error)
        return tr("Invalid regular expression at position %1: %2.")
            .arg(found.error->offset + 1)
            .arg(found.error->reason);
    switch (found.stop) {
    case textsearch::Stop::TooMany:
        return tr("Too many matches to count.");
    case textsearch::Stop::TooSlow:
        return tr("Search stopped: the expression takes too long. There may be more matches.");
    case textsearch::Stop::AtTheEnd:
    case textsearch::Stop::Cancelled:
        break;
    }
    return m_finder->hasWrapped() ? tr("Search wrapped around.") : m_replacedText;
}

void FindBar::showState()
{
    const auto &found = m_finder->found();
    const QLocale locale;
    const auto total = locale.toString(qlonglong(found.matches.size()))
        + (found.stop == textsearch::Stop::AtTheEnd ? QString() : u"+"_s);
    QString count;
    if (m_finder->query().text.isEmpty() || found.error)
        count.clear();
    else if (m_finder->isSearching())
        count = tr("Searching…");
    else if (found.matches.empty())
        count = tr("No matches");
    else if (const auto current = m_finder->current(); current > 0)
        count = tr("%1 of %2", "number of the match, and how many there are").arg(locale.toString(current), total);
    else
        count = tr("%1 found", "a number of matches").arg(total);
    m_count->setText(count);
    showLine(m_message, trouble());
    const bool any = m_finder->isSearching() || !found.matches.empty();
    m_previous->setEnabled(any);
    m_next->setEnabled(any);
    updateReplace();
}

void FindBar::updateReplace()
{
    const bool can = !m_readOnly && !m_finder->found().matches.empty();
    const auto why = m_readOnly ? tr("The text is read-only") : QString();
    for (auto *button : {m_replaceOne, m_replaceAll}) {
        button->setEnabled(can);
        button->setToolTip(why);
    }
    m_replace->setEnabled(!m_readOnly);
}

void FindBar::showReplaced(qsizetype matches, textsearch::Stop stop)
{
    if (stop == textsearch::Stop::AtTheEnd)
        m_replacedText = tr("%Ln match(es) replaced.", nullptr, int(matches));
    else if (stop == textsearch::Stop::TooMany)
        m_replacedText = tr("Nothing replaced: too many matches for one operation.");
    else
        m_replacedText = tr("Nothing replaced: the expression takes too long.");
    showState();
}

void FindBar::keyPressEvent(QKeyEvent *event)
{
    const bool enter = event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter;
    const auto modifiers = event->modifiers() & ~Qt::KeypadModifier;
    if (enter && modifiers == Qt::NoModifier && m_find->hasFocus())
        m_finder->findNext();
    else if (enter && modifiers == Qt::ShiftModifier && m_find->hasFocus())
        m_finder->findPrevious();
    else if (enter && modifiers == Qt::NoModifier && m_replace->hasFocus())
        m_replacer->replaceOne(m_replace->text());
    else
        QWidget::keyPressEvent(event);
}

} // namespace dlo
