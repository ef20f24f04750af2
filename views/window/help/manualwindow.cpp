// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/window/help/manualwindow.h"

#include "base/core/job.h"
#include "views/common/banner.h"
#include "views/common/colours.h"
#include "views/common/dialogparts.h"
#include "views/common/namedparts.h"

#include <QAbstractTextDocumentLayout>
#include <QAction>
#include <QEvent>
#include <QLineEdit>
#include <QListWidget>
#include <QScreen>
#include <QScrollBar>
#include <QShortcut>
#include <QSplitter>
#include <QTextBrowser>
#include <QToolButton>
#include <QVBoxLayout>

using namespace Qt::StringLiterals;

namespace dlo {

ManualWindow::ManualWindow(QWidget *parent)
    : QWidget(parent, Qt::Window)
    , m_search(namedWidget<QLineEdit>("manualSearch", tr("Search the manual"), this))
    , m_list(namedWidget<QListWidget>("manualPages", tr("Pages and search results"), this))
    , m_text(namedWidget<QTextBrowser>("manualText", tr("Manual page"), this))
    , m_notice(hiddenBanner("manualNotice", this))
    , m_back(namedAction("manualBack", tr("&Back"), this))
{
    onEvent(this, QEvent::PaletteChange, [this] {
        if (!page().isEmpty()) // link colours are part of the document
            load({m_shown.location, m_text->verticalScrollBar()->value()});
    });
    setObjectName(u"manualWindow"_s);
    setWindowTitle(tr("Manual – Dead Letter Office"));
    setAttribute(Qt::WA_WindowPropagation); // the main window's text size
    m_search->setPlaceholderText(tr("Search the manual"));
    m_search->setClearButtonEnabled(true);
    m_list->setWordWrap(true);
    m_list->setSpacing(2);
    m_list->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_text->setOpenLinks(false);
    m_notice->dismiss();
    m_back->setShortcut(QKeySequence::Back);
    m_back->setEnabled(false);
    addAction(m_back);
    buildLayout();

    connect(m_search, &QLineEdit::textChanged, this, &ManualWindow::search);
    connect(m_search, &QLineEdit::returnPressed, this, [this] {
        m_list->setCurrentRow(0);
        m_list->setFocus();
    });
    connect(m_list, &QListWidget::currentRowChanged, this, [this](int row) {
        if (row >= 0 && row < m_entries.size()) // not "No matches."
            goTo(m_entries.at(row).location);
    });
    connect(m_text, &QTextBrowser::anchorClicked, this, &ManualWindow::followLink);
    connect(m_back, &QAction::triggered, this, &ManualWindow::goBack);
    new QShortcut(QKeySequence::Find, this, m_search, [this] {
        m_search->setFocus();
        m_search->selectAll();
    });
    for (const auto key : {QKeySequence::Cancel, QKeySequence::Close})
        new QShortcut(key, this, this, &QWidget::close);
    search();
    load({{manual::pages().first(), {}}});
}

ManualWindow::~ManualWindow()
{
    delete m_text; // before the document that it shows
}

ManualWindow *ManualWindow::open(QWidget *owner)
{
    auto *window = owner->findChild<ManualWindow *>(Qt::FindDirectChildrenOnly);
    if (!window)
        window = new ManualWindow(owner);
    window->setWindowState(window->windowState() & ~Qt::WindowMinimized);
    window->show();
    raiseWindow(window);
    window->m_search->setFocus();
    return window;
}

void ManualWindow::buildLayout()
{
    auto *back = new QToolButton(this);
    back->setDefaultAction(m_back);
    auto *side = new QWidget(this);
    auto *top = new QHBoxLayout;
    top->addWidget(back);
    top->addWidget(m_search, 1);
    auto *left = innerColumn(side);
    left->addLayout(top);
    left->addWidget(m_list, 1);
    auto *reading = new QWidget(this);
    auto *right = innerColumn(reading);
    right->addWidget(m_text, 1);
    right->addWidget(m_notice);
    auto *splitter = new QSplitter(this);
    splitter->setChildrenCollapsible(false);
    splitter->addWidget(side);
    splitter->addWidget(reading);
    splitter->setStretchFactor(1, 1);
    splitter->setSizes({260, 760});
    (new QVBoxLayout(this))->addWidget(splitter);
    resize(QSize(1040, 720).boundedTo(screen()->availableSize() * 0.9));
}

void ManualWindow::search()
{
    const QString query = m_search->text();
    onWorker(manual::search, query).then(this, [this, query](const QList<manual::Entry> &entries) {
        if (query == m_search->text())
            showEntries(entries);
    });
}

void ManualWindow::showEntries(const QList<manual::Entry> &entries)
{
    const QSignalBlocker blocker(m_list);
    m_entries = entries;
    m_list->clear();
    for (const manual::Entry &entry : entries)
        m_list->addItem(entry.title);
    if (entries.isEmpty())
        (new QListWidgetItem(tr("No matches."), m_list))->setFlags(Qt::NoItemFlags);
    markCurrentPage();
    highlightWords();
}

void ManualWindow::markCurrentPage()
{
    const QSignalBlocker blocker(m_list);
    const bool searching = !m_search->text().trimmed().isEmpty();
    const manual::Location wanted = searching ? m_shown.location : manual::Location{page(), {}};
    const auto found = std::ranges::find(m_entries, wanted, &manual::Entry::location);
    m_list->setCurrentRow(found == m_entries.end() ? -1 : int(found - m_entries.begin()));
}

void ManualWindow::followLink(const QUrl &url)
{
    const manual::Link link = manual::resolve(page(), url.toString());
    switch (link.kind) {
    case manual::Link::Kind::Page:
        goTo(link.location);
        break;
    case manual::Link::Kind::SourceFile:
        m_notice->show(Banner::Kind::Info,
                       {tr("This file is in the source code, not in the manual:"), link.location.page});
        break;
    case manual::Link::Kind::External:
        m_notice->show(Banner::Kind::Info,
                       {tr("To read this page, copy its address into your browser:"), link.location.page});
        break;
    }
}

void ManualWindow::goTo(const manual::Location &location)
{
    if (!page().isEmpty())
        m_history.append({m_shown.location, m_text->verticalScrollBar()->value()});
    load({location});
}

void ManualWindow::goBack()
{
    if (!m_history.isEmpty())
        load(m_history.takeLast());
}

void ManualWindow::load(const Visit &visit)
{
    m_back->setEnabled(!m_history.isEmpty());
    m_notice->dismiss();
    const auto render = [page = visit.location.page, rule = colours::box(palette()), gui = thread()] {
        // The last owner may be the worker, if the window has gone.
        std::shared_ptr<QTextDocument> document(manual::render(page, rule).release(),
                                                [](QTextDocument *done) { done->deleteLater(); });
        document->moveToThread(gui);
        return document;
    };
    onWorker(render).then(this, [this, visit, number = ++m_loads](std::shared_ptr<QTextDocument> document) {
        if (number == m_loads)
            display(std::move(document), visit);
    });
}

void ManualWindow::display(std::shared_ptr<QTextDocument> document, const Visit &visit)
{
    m_text->setExtraSelections({});
    document->setDefaultFont(m_text->font());
    m_text->setDocument(document.get());
    m_document = std::move(document);
    m_shown = visit;
    // Completes the layout, and with it the range of the scroll bar.
    m_document->documentLayout()->frameBoundingRect(m_document->rootFrame());
    if (visit.scroll || visit.location.anchor.isEmpty())
        m_text->verticalScrollBar()->setValue(visit.scroll.value_or(0));
    else
        m_text->scrollToAnchor(visit.location.anchor);
    markCurrentPage();
    highlightWords();
}

void ManualWindow::highlightWords()
{
    const colours::Pair colour = colours::state(colours::State::Warning, palette());
    QTextCharFormat format;
    format.setBackground(colour.background);
    format.setForeground(colour.text);
    QList<QTextEdit::ExtraSelection> marks;
    for (const QString &word : m_search->text().simplified().split(u' ', Qt::SkipEmptyParts)) {
        if (word.size() < 3) // would mark half the page
            continue;
        for (QTextCursor at = m_text->document()->find(word); !at.isNull(); at = m_text->document()->find(word, at))
            marks.append({at, format});
    }
    m_text->setExtraSelections(marks);
}

} // namespace dlo
