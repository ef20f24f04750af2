// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QAction>
#include <QObject>

namespace dlo {

/*! What the window itself can do, as actions with text, icon, keys, tooltip and status tip. Who carries them out
   connects to them. What can be done with a letter is LetterActions. */
class WindowActions final : public QObject
{
    Q_OBJECT
public:
    explicit WindowActions(QObject *parent = nullptr);

    QAction *newConnection;
    QAction *editConnection;
    QAction *removeConnection;
    QAction *connectNow;
    QAction *disconnectNow;
    QAction *decryptionKeys;
    QAction *team;
    QAction *drafts;
    QAction *copyAsLetters;
    QAction *copyAsTable;
    QAction *copyLink;
    QAction *copyCauseLink;
    QAction *copyForTicket;
    QAction *saveIncident;
    QAction *readRange;
    QAction *exportLetters;
    QAction *preferences;
    QAction *practice;
    QAction *startPage;
    QAction *quit;
    QAction *refresh;
    QAction *autoRefresh;
    QAction *showProgress;
    QAction *history;
    QAction *trash;
    QAction *reopen;
    QAction *purge;
    QAction *moveAll;
    QAction *queueSettings;
    QAction *addQueue;
    QAction *removeQueue;
    QAction *openPlan;
    QAction *importLetters;
    QAction *applyEditedExport;
    QAction *findLetters;
    QAction *findQueue;
    QAction *unlock;
    QAction *lock;
    QAction *alertRules;
    QAction *alertForQueue;
    QAction *overview;
    QAction *zoomIn;
    QAction *zoomOut;
    QAction *zoomReset;
    QAction *resetLayout;
    QAction *manual;
    QAction *commandPalette;
    QAction *about;

    //! Enables \a action when there is no \a reason against it, and says it in the tooltip otherwise. Our own words
    //! only.
    static void permit(QAction *action, const QString &reason);
    //! What the tooltip of a disabled \a action gives as the reason.
    [[nodiscard]] static QString whyDisabled(const QAction &action);
    //! \a tip as tooltip (with the keys) and status tip, for an action made elsewhere.
    static void describe(QAction *action, const QString &tip);

private:
    QAction *add(const char *name, const char *icon, const QString &text, const QKeySequence &keys, const QString &tip);
};

} // namespace dlo
