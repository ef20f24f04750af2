// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/window/menus.h"

#include "views/search/findactions.h"
#include "views/redrive/fixes/fixactions.h"
#include "views/messages/message/letteractions.h"
#include "views/window/editcommands.h"
#include "views/common/windowactions.h"

#include <QCoreApplication>
#include <QMainWindow>
#include <QMenu>
#include <QMenuBar>

namespace dlo {

namespace {

using namespace Qt::StringLiterals;

// Where translators find the texts of this file.
struct Menus
{
    Q_DECLARE_TR_FUNCTIONS(dlo::Menus)
};

//! \a groups are divided by separators.
QMenu *makeMenu(QMainWindow &window, const QString &title, const QString &name, const QList<QList<QAction *>> &groups)
{
    auto *menu = new QMenu(title, window.menuBar());
    menu->setObjectName(name);
    menu->setToolTipsVisible(true); // a disabled action says in its tooltip why
    for (const QList<QAction *> &group : groups) {
        if (!menu->isEmpty())
            menu->addSeparator();
        menu->addActions(group);
    }
    return menu;
}

} // namespace

void buildMenus(QMainWindow &window, const WindowActions &actions, const LetterActions &letter, const MenuParts &parts)
{
    using Groups = QList<QList<QAction *>>;
    const auto sub = [&window](const QString &title, const QString &name, const Groups &groups) {
        return makeMenu(window, title, name, groups)->menuAction();
    };
    QAction *edit = sub(
        Menus::tr("&Edit"), u"menuEdit"_s,
        {parts.edit.historyActions(), parts.edit.selectionActions(), {actions.findLetters}, {actions.preferences}});
    QObject::connect(edit->menu(), &QMenu::aboutToShow, &parts.edit, &EditCommands::update);
    QAction *connection = sub(Menus::tr("Connec&tion"), u"menuConnection"_s,
                              {{actions.connectNow, actions.disconnectNow, actions.lock},
                               {actions.editConnection, actions.removeConnection}});
    QAction *copy = sub(Menus::tr("&Copy"), u"menuCopy"_s,
                        {{letter.copyPayload(), letter.copyCurl(), letter.copyAddress()},
                         {actions.copyLink, actions.copyCauseLink, actions.copyForTicket},
                         {actions.copyAsLetters, actions.copyAsTable}});
    QAction *method = sub(Menus::tr("&Redrive by"), u"menuMethod"_s,
                          {{letter.replay(), letter.replayElsewhere(), letter.republish(), actions.moveAll}});
    QAction *fix = sub(Menus::tr("&Fix"), u"menuFix"_s,
                       {{parts.fixes.review, parts.fixes.lookUp, actions.applyEditedExport, letter.healthyFile()}});
    window.menuBar()->addActions({
        sub(Menus::tr("&File"), u"menuFile"_s,
            {{actions.newConnection, connection, actions.decryptionKeys, actions.team},
             {parts.openFile, actions.openPlan, actions.importLetters},
             {actions.practice},
             {actions.quit}}),
        edit,
        sub(Menus::tr("&Message"), u"menuLetter"_s,
            {{actions.refresh, actions.autoRefresh, actions.readRange},
             {letter.revert(), actions.drafts},
             {copy, actions.saveIncident, actions.exportLetters,
              sub(Menus::tr("&Masking"), u"menuMasking"_s, {parts.masking})}}),
        sub(Menus::tr("&Redrive"), u"menuRedrive"_s,
            {{letter.redrive(), method, letter.remove(), actions.reopen},
             {fix},
             {actions.history},
             {actions.queueSettings, actions.purge},
             {actions.unlock}}),
        sub(Menus::tr("&View"), u"menuView"_s,
            {parts.docks + QList{actions.resetLayout},
             {actions.zoomIn, actions.zoomOut, actions.zoomReset},
             {actions.alertRules}}),
        sub(Menus::tr("&Help"), u"menuHelp"_s, {{actions.manual, actions.commandPalette}, {actions.about}}),
    });
    // These menus are never shown. They keep the shortcuts active, and name their commands in the palette.
    const FindActions &find = parts.find;
    window.addActions({
        sub(Menus::tr("Go to"), u"menuGoTo"_s,
            {parts.goTo, {actions.findQueue, letter.edit(), actions.startPage, actions.overview}}),
        sub(Menus::tr("History"), u"menuHistory"_s,
            {{actions.showProgress, letter.unfinished(), letter.resolve(), actions.trash}}),
        sub(Menus::tr("Show or hide"), u"menuPanes"_s, {parts.panes}),
        sub(Menus::tr("Search results"), u"menuResults"_s,
            {{find.showResults, find.open, find.searchMore, find.retry, find.allowRenewal, find.connectMore,
              find.details, find.cancel, find.close}}),
        sub(Menus::tr("Suggested fix"), u"menuFixCard"_s,
            {{parts.fixes.applyHere, parts.fixes.choose, parts.fixes.dismiss}}),
        sub(Menus::tr("Sidebar"), u"menuSidebar"_s, {{actions.addQueue, actions.removeQueue, actions.alertForQueue}}),
    });
}

int countCommands(const QWidget &menu)
{
    int count = 0;
    for (const QAction *action : menu.actions()) {
        if (!action->isSeparator())
            count += action->menu() ? countCommands(*action->menu()) : 1;
    }
    return count;
}

void replaceMenuEntry(QMainWindow &window, QAction *entry, QAction *replacement)
{
    for (QObject *holder : entry->associatedObjects()) {
        if (auto *menu = qobject_cast<QMenu *>(holder); menu && menu->parent() == window.menuBar()) {
            replacement->setText(entry->text());
            replacement->setShortcuts(entry->shortcuts());
            menu->insertAction(entry, replacement);
            menu->removeAction(entry);
        }
    }
}

} // namespace dlo
