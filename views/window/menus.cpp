// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/window/menus.h"

#include "views/find/findactions.h"
#include "views/fixes/fixactions.h"
#include "views/letter/letteractions.h"
#include "views/window/editcommands.h"
#include "views/common/windowactions.h"

#include <QCoreApplication>
#include <QHash>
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
    QAction *results = sub(
        Menus::tr("S&earch results"), u"menuResults"_s,
        {{parts.find.showResults, parts.find.open},
         {parts.find.searchMore, parts.find.retry, parts.find.allowRenewal, parts.find.connectMore, parts.find.details},
         {parts.find.cancel, parts.find.close}});
    QAction *edit = sub(Menus::tr("&Edit"), u"menuEdit"_s,
                        {parts.edit.historyActions(),
                         parts.edit.selectionActions(),
                         {actions.findLetters, actions.findQueue, results},
                         {actions.preferences}});
    QObject::connect(edit->menu(), &QMenu::aboutToShow, &parts.edit, &EditCommands::update);
    QAction *connection = sub(Menus::tr("Connec&tion"), u"menuConnection"_s,
                              {{actions.connectNow, actions.disconnectNow, actions.lock},
                               {actions.editConnection, actions.removeConnection},
                               {actions.addQueue, actions.removeQueue}});
    QAction *copy = sub(Menus::tr("&Copy"), u"menuCopy"_s,
                        {{letter.copyPayload(), letter.copyCurl(), letter.copyAddress()},
                         {actions.copyLink, actions.copyCauseLink, actions.copyForTicket},
                         {actions.copyAsLetters, actions.copyAsTable}});
    QAction *method = sub(Menus::tr("&Redrive by"), u"menuMethod"_s,
                          {{letter.replay(), letter.replayElsewhere(), letter.republish(), actions.moveAll}});
    QAction *fix = sub(Menus::tr("&Fix"), u"menuFix"_s,
                       {{parts.fixes.review, parts.fixes.applyHere, parts.fixes.choose, parts.fixes.lookUp,
                         actions.applyEditedExport, parts.fixes.dismiss, letter.healthyFile()}});
    QAction *history
        = sub(Menus::tr("&History"), u"menuHistory"_s,
              {{actions.listRuns, letter.unfinished(), actions.trash}, {actions.showProgress, letter.resolve()}});
    QAction *queue
        = sub(Menus::tr("&Queue"), u"menuQueue"_s,
              {{actions.redrivePolicy, actions.markQueue, actions.unmarkQueue, actions.retryTime}, {actions.purge}});
    window.menuBar()->addActions({
        sub(Menus::tr("&File"), u"menuFile"_s,
            {{actions.newConnection, connection, actions.decryptionKeys},
             {parts.openFile, actions.openPlan, actions.importLetters},
             {actions.practice},
             {actions.quit}}),
        edit,
        sub(Menus::tr("&Message"), u"menuLetter"_s,
            {{actions.refresh, actions.autoRefresh, actions.readRange},
             {letter.edit(), letter.revert(), actions.drafts},
             {copy, actions.saveIncident, actions.exportLetters,
              sub(Menus::tr("&Masking"), u"menuMasking"_s, {parts.masking})}}),
        sub(Menus::tr("&Redrive"), u"menuRedrive"_s,
            {{letter.redrive(), method, letter.remove(), actions.reopen}, {fix}, {history, queue}, {actions.unlock}}),
        sub(Menus::tr("&View"), u"menuView"_s,
            {{sub(Menus::tr("&Go to"), u"menuGoTo"_s, {parts.goTo, {actions.startPage}}),
              sub(Menus::tr("&Panes"), u"menuPanes"_s, {parts.panes, {actions.resetLayout}}),
              sub(Menus::tr("&Zoom"), u"menuZoom"_s, {{actions.zoomIn, actions.zoomOut, actions.zoomReset}})},
             {actions.overview},
             {actions.alertRules, actions.alertForQueue}}),
        sub(Menus::tr("&Help"), u"menuHelp"_s, {{actions.manual, actions.commandPalette}, {actions.about}}),
    });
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
