// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/messages/list/filtermenu.h"

#include "views/common/dialogparts.h"
#include "views/common/text/visibletext.h"
#include "views/messages/list/filternamedialog.h"
#include "views/common/icons.h"

#include <QMenu>
#include <QMessageBox>
#include <QPushButton>

namespace dlo {

using namespace Qt::StringLiterals;

FilterMenu::FilterMenu(SearchMemory &memory, QWidget *parent)
    : QToolButton(parent)
    , m_memory(memory)
    , m_menu(new QMenu(this))
{
    setObjectName(u"filterMenu"_s);
    setIcon(lineIcon(u"history"_s));
    setAutoRaise(true);
    setFocusPolicy(Qt::StrongFocus);
    setPopupMode(QToolButton::InstantPopup);
    setMenu(m_menu);
    setToolTip(tr("Saved and recent filters (Alt+Down in the filter field)"));
    setAccessibleName(tr("Saved and recent filters"));
    m_menu->setObjectName(u"filterMenuEntries"_s);
    connect(m_menu, &QMenu::aboutToShow, this, &FilterMenu::fill);
}

void FilterMenu::setLine(const QString &line, bool readable)
{
    m_line = line;
    m_readable = readable;
}

QMenu *FilterMenu::addInner(const QString &title, const QString &name)
{
    QMenu *inner = m_menu->addMenu(title);
    inner->setObjectName(name);
    return inner;
}

void FilterMenu::fill()
{
    m_menu->clear();
    qDeleteAll(m_menu->findChildren<QMenu *>()); // none of them is open when this one is about to be
    addNamed();
    addChanges();
    m_menu->addSeparator();
    addHistory();
}

void FilterMenu::addNamed()
{
    if (m_memory.named().empty()) {
        m_menu->addAction(tr("No saved filters"))->setEnabled(false);
        return;
    }
    for (const auto &[name, line] : m_memory.named())
        m_menu->addAction(actionText(name), this, [this, wanted = line] { Q_EMIT chosen(wanted); });
    m_menu->addSeparator();
}

void FilterMenu::addChanges()
{
    const bool fits = m_line.size() <= SearchMemory::maxSavedLine;
    QAction *save = m_menu->addAction(
        fits ? tr("&Save filter…") : tr("Too long to save (limit: %L1 characters)").arg(SearchMemory::maxSavedLine));
    save->setObjectName(u"filterSave"_s);
    save->setEnabled(fits && m_readable && !m_line.trimmed().isEmpty());
    connect(save, &QAction::triggered, this, &FilterMenu::askToSave);
    if (m_memory.named().empty())
        return;
    QMenu *rename = addInner(tr("Re&name"), u"filterRename"_s);
    QMenu *remove = addInner(tr("&Remove"), u"filterDelete"_s);
    for (const auto &[name, line] : m_memory.named()) {
        rename->addAction(actionText(name), this, [this, which = name] { askToRename(which); });
        remove->addAction(actionText(name), this, [this, which = name] { askToRemove(which); });
    }
}

void FilterMenu::addHistory()
{
    QMenu *history = addInner(tr("Recent &filters"), u"filterHistory"_s);
    history->setEnabled(!m_memory.lines().isEmpty());
    for (const QString &line : m_memory.lines())
        history->addAction(actionText(line), this, [this, line] { Q_EMIT chosen(line); });
    QAction *forget = m_menu->addAction(tr("&Clear history"), &m_memory, &SearchMemory::forget);
    forget->setObjectName(u"filterForget"_s);
    forget->setEnabled(!m_memory.lines().isEmpty());
}

void FilterMenu::askToSave()
{
    auto *dialog = new FilterNameDialog(m_memory, {}, window());
    connect(dialog, &FilterNameDialog::named, this,
            [this, line = m_line.trimmed()](const QString &name) { m_memory.save(name, line); });
    dialog->open();
}

void FilterMenu::askToRename(const QString &name)
{
    auto *dialog = new FilterNameDialog(m_memory, name, window());
    connect(dialog, &FilterNameDialog::named, this,
            [this, name](const QString &other) { m_memory.rename(name, other); });
    dialog->open();
}

void FilterMenu::askToRemove(const QString &name)
{
    auto *box = questionBox("filterDeleteQuestion", QMessageBox::Question, tr("Remove filter"),
                            tr("Remove the saved filter “%1”?").arg(visible(name)), window());
    const QPushButton *remove = box->addButton(tr("&Remove"), QMessageBox::DestructiveRole);
    connect(remove, &QPushButton::clicked, this, [this, name] { m_memory.remove(name); });
    box->open();
}

} // namespace dlo
