// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/messages/list/filterbar.h"

#include "messages/groups/searchline.h"
#include "messages/search/searchmemory.h"
#include "messages/search/searchphrase.h"
#include "messages/search/valuelist.h"
#include "views/common/dialogparts.h"
#include "views/common/fieldlimit.h"
#include "views/common/namedparts.h"
#include "views/common/style.h"
#include "views/messages/list/failedchip.h"
#include "views/messages/list/filterlistrow.h"
#include "views/messages/list/filtermenu.h"
#include "views/messages/list/searchhint.h"
#include "views/messages/list/searchline.h"
#include "views/messages/list/searchsuggester.h"

#include <QDateTime>
#include <QHBoxLayout>
#include <QShortcut>
#include <QVBoxLayout>

namespace dlo {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

FilterBar::FilterBar(QSettings &settings, QWidget *parent)
    : QWidget(parent)
    , m_failed(new FailedChip(this))
    , m_line(namedWidget<SearchLine>("letterFilter", tr("Message filter"), this))
    , m_memory(new SearchMemory(settings, this))
    , m_menu(new FilterMenu(*m_memory, this))
    , m_suggester(new SearchSuggester(m_line))
    , m_hint(new SearchHint(this))
    , m_listRow(new FilterListRow(this))
{
    setObjectName(u"filterBar"_s);
    setUpDelay(m_delay, 120ms, this, &FilterBar::apply);
    setUpDelay(m_problemDelay, 800ms, this, &FilterBar::showProblem);
    setUpDelay(m_useDelay, 2s, this, &FilterBar::use);
    buildLine();
    build();
    connect(m_line, &SearchLine::fullTextChanged, this, [this] {
        m_useDelay.stop();
        m_delay.start();
        m_isTyped = true;
        m_hint->disableOffers();
    });
    connect(m_menu, &FilterMenu::chosen, this, &FilterBar::setLine);
    connect(m_hint, &SearchHint::chosen, this, &FilterBar::correctLine);
    connect(m_line, &QLineEdit::returnPressed, this, &FilterBar::enter);
    connect(m_failed, &QToolButton::clicked, this, &FilterBar::left);
    connectLists();
}

void FilterBar::connectLists()
{
    m_line->setListsAsTerms(true);
    connect(m_line, &SearchLine::listPasted, this, [this] {
        apply();
        m_listRow->startProposing();
    });
    connect(m_listRow, &FilterListRow::lineChanged, this, [this](const QString &from, const QString &to) {
        if (from != m_line->fullText())
            return;
        m_line->setFullText(to);
        apply();
    });
    connect(m_listRow, &FilterListRow::searchEverywhereRequested, this, &FilterBar::searchEverywhereRequested);
}

bool FilterBar::hasUnreadList() const
{
    return m_line->isReadingList() || m_line->listError();
}

void FilterBar::buildLine()
{
    m_line->setPlaceholderText(tr("Filter"));
    m_line->setToolTip(
        tr("Filter messages (Ctrl+F or /). Plain text matches errors, IDs, names, headers and payloads.\nqueue:  "
           "group:  "
           "partition:  error:  header:  payload:  id:  trace:  size:>1MB  retries:>=3  failed:today  failed:2h  "
           "expires:24h\n/customer/id = 17  $.items[*].sku = \"A\"  ~\"regular expression\"  and  or  not  ( )")
        + u'\n' + tr("queue:a,b matches either; -queue:a excludes. Put pasted text in quotes, or press Shift+Enter."));
    m_line->setClearButtonEnabled(true);
    fieldlimit::guard(m_line);
    auto *escape = new QShortcut(Qt::Key_Escape, m_line, this, [this] {
        replaceText({});
        Q_EMIT left();
    });
    escape->setContext(Qt::WidgetShortcut);
    auto *menu = new QShortcut(Qt::ALT | Qt::Key_Down, m_line, m_menu, &QToolButton::showMenu);
    menu->setContext(Qt::WidgetShortcut);
    auto *phrase = new QShortcut(m_line);
    phrase->setKeys({Qt::SHIFT | Qt::Key_Return, Qt::SHIFT | Qt::Key_Enter});
    phrase->setContext(Qt::WidgetShortcut);
    connect(phrase, &QShortcut::activated, this, &FilterBar::searchAsPhrase);
}

void FilterBar::prepend(QWidget *widget, int stretch)
{
    auto *row = static_cast<QHBoxLayout *>(layout()->itemAt(0)->layout());
    QWidget *next = row->itemAt(0)->widget();
    row->insertWidget(0, widget, stretch);
    const QList<QWidget *> controls = widget->focusPolicy() == Qt::NoFocus
        ? widget->findChildren<QWidget *>(Qt::FindDirectChildrenOnly)
        : QList{widget};
    for (QWidget *control : controls) {
        // setTabOrder() can only move a widget behind another, so the two change places afterwards.
        setTabOrder(next, control);
        setTabOrder(control, next);
    }
}

void FilterBar::build()
{
    auto *row = new QHBoxLayout;
    row->setContentsMargins(0, style::gap, 0, style::gap);
    row->setSpacing(style::smallGap);
    row->addWidget(m_failed);
    row->addWidget(m_line, 3);
    row->addWidget(m_menu);
    auto *column = innerColumn(this, 0);
    column->addLayout(row);
    column->addWidget(m_hint);
    column->addWidget(m_listRow);
}

void FilterBar::setLetters(LetterTableModel *letters)
{
    m_letters = letters;
    const QSignalBlocker quiet(m_line);
    m_line->setFullText(letters ? letters->filter() : QString());
    m_hidden = {};
    m_isTyped = false;
    m_line->setEnabled(letters);
    m_menu->setEnabled(letters);
    m_suggester->setLetters(letters);
    m_listRow->setLetters(letters);
    m_useDelay.stop();
    reflect();
    m_failed->setLetters(letters);
}

void FilterBar::focusLine()
{
    m_line->setFocus(Qt::ShortcutFocusReason);
    m_line->selectAll();
}

void FilterBar::setFailedBetween(const LetterTableModel::FailedBetween &range)
{
    m_failed->setRange(range);
}

bool FilterBar::isTooLong() const
{
    return fieldlimit::exceeds(m_line);
}

void FilterBar::enter()
{
    apply();
    if (m_line->listError() || (m_letters && m_letters->filterError())) {
        showProblem();
    } else {
        if (ValueList::isList(m_line->text()))
            m_listRow->startProposing();
        use();
        Q_EMIT left();
    }
}

void FilterBar::searchAsPhrase()
{
    if (const auto phrase = isTooLong() ? std::nullopt : phraseSearch(m_line->fullText(), PhraseOffer::Always))
        correctLine(*phrase);
}

//! Into the history: it was read and stays, or the person went on with Enter.
void FilterBar::use()
{
    m_useDelay.stop();
    // The history is on disk, and the line may quote a decrypted payload.
    if (m_letters && !m_letters->filterError() && m_letters->filter() == text() && !m_letters->decoder().hasDecrypted())
        m_memory->use(text());
}

void FilterBar::setLine(const QString &line)
{
    replaceText(line);
    correctLine(m_line->fullText());
}

void FilterBar::correctLine(const QString &line)
{
    m_line->setFullText(line);
    apply();
    use();
    m_line->setFocus(Qt::PopupFocusReason);
}

void FilterBar::setText(const QString &line)
{
    replaceText(line);
    m_line->setCursorPosition(0);
    apply();
}

void FilterBar::replaceText(const QString &line)
{
    const HiddenTerm former = m_hidden;
    m_hidden = {};
    m_line->setFullText(line);
    m_isTyped = false;
    m_delay.start();
    hideTerm(former.clause);
}

QString FilterBar::text() const
{
    if (hasUnreadList())
        return m_letters ? m_letters->filter() : QString();
    QString line = m_line->fullText();
    if (m_hidden.clause.isEmpty())
        return line;
    if (line == m_hidden.rest)
        return m_hidden.whole;
    // A line that cannot be read goes to the list alone, so that the error points at the right place.
    const bool isReadable = LetterSearch::read(line, QDateTime::currentDateTime()).has_value();
    return isReadable ? searchline::narrowed(line, {}, m_hidden.clause) : line;
}

void FilterBar::hideTerm(const QString &clause)
{
    if (clause == m_hidden.clause)
        return;
    const QString whole = text();
    const bool wasTyped = m_isTyped;
    const auto rest = wasTyped ? std::nullopt : searchline::without(whole, clause);
    if (!rest && m_hidden.clause.isEmpty())
        return;
    m_hidden = rest ? HiddenTerm{.clause = clause, .whole = whole, .rest = *rest} : HiddenTerm();
    m_line->setFullText(rest.value_or(whole));
    m_isTyped = wasTyped;
}

void FilterBar::apply()
{
    m_delay.stop();
    if (m_line->listError())
        showProblem();
    if (!isTooLong() && !hasUnreadList()) {
        if (const QString whole = text(); m_letters && m_letters->filter() != whole)
            m_letters->setFilter(whole);
        reflect();
        m_useDelay.start();
    }
    Q_EMIT applied();
}

void FilterBar::reflect()
{
    m_menu->setLine(text(), m_letters && !m_letters->filterError());
    if (m_letters && m_letters->filterError())
        return m_problemDelay.start();
    m_problemDelay.stop();
    m_line->unmark();
    const QString line = hasUnreadList() ? QString() : m_line->fullText();
    m_hint->showReading(line);
    m_listRow->setLine(line);
}

void FilterBar::showProblem()
{
    m_problemDelay.stop();
    if (const auto refusal = m_line->listError())
        return m_hint->showProblem({}, *refusal);
    const auto error = m_letters ? m_letters->filterError() : std::nullopt;
    if (!error || m_letters->filter() != m_line->fullText())
        return;
    m_line->mark(*error);
    m_hint->showProblem(m_line->fullText(), *error);
}

} // namespace dlo
