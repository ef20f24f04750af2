// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/window/tray/closeguard.h"

#include "triage/workspace/workspace.h"
#include "views/common/dialogparts.h"
#include "views/messages/message/letterpane.h"
#include "views/connections/busyquestion.h"
#include "views/messages/message/draftcontroller.h"
#include "views/window/tray/closingcontroller.h"

#include <QMainWindow>
#include <QMessageBox>
#include <QPushButton>
#include <QStatusBar>

#include <utility>

using namespace Qt::StringLiterals;

namespace dlo {

CloseGuard::CloseGuard(Workspace &workspace, ClosingController &runs, QMainWindow *window)
    : QObject(window)
    , m_workspace(workspace)
    , m_runs(runs)
    , m_window(window)
{
    connect(&runs, &ClosingController::stopping, this, [window](bool underWay) {
        window->statusBar()->showMessage(underWay ? tr("The window closes once the actions in flight finish.")
                                                  : QString());
    });
}

bool CloseGuard::allowsClosing()
{
    if (m_letter)
        m_letter->draftController().flush(); // written while the program ends
    if (m_runs.holdsBack())
        return false;
    const bool busy = m_workspace.isBusy() && !std::exchange(m_mayCutShort, false);
    if (std::exchange(m_mayClose, false) || (!busy && losses().isEmpty()))
        return true;
    if (busy)
        askWhileBusy();
    else
        askAboutEdits();
    return false;
}

void CloseGuard::askWhileBusy()
{
    if (m_busyQuestion && !m_busyQuestion->isWaiting())
        return m_busyQuestion->raise();
    delete m_busyQuestion;
    m_busyQuestion = new BusyQuestion(m_workspace, {}, m_window, losses());
    connect(m_busyQuestion, &BusyQuestion::waiting, this,
            [this] { m_window->statusBar()->showMessage(tr("The window closes once the current action succeeds.")); });
    connect(m_busyQuestion, &QObject::destroyed, m_window->statusBar(), &QStatusBar::clearMessage);
    connect(m_busyQuestion, &BusyQuestion::closeNow, this, [this](bool anyway) {
        m_mayCutShort = anyway;
        m_mayClose = anyway; // the question has named what was typed, too; while one waits more may be typed
        m_window->close();
    });
}

QStringList CloseGuard::losses() const
{
    QStringList sentences;
    if (m_letter && m_letter->draftController().hasUnsavedEdits())
        sentences << tr("A payload has unsent edits. They are lost if you close the window.");
    if (m_hasUnsavedIncident())
        sentences << tr("An opened file has new notes or fixes. They are lost unless you save an incident file.");
    return sentences;
}

void CloseGuard::askAboutEdits()
{
    if (m_question)
        return raiseWindow(m_question);
    auto *box = questionBox("closeQuestion", QMessageBox::Warning, tr("Close the window?"), tr("Close the window?"),
                            m_window);
    box->setInformativeText(losses().join(u'\n'));
    QPushButton *close = addAnswer(box, "closeAnyway", tr("C&lose anyway"));
    connect(close, &QPushButton::clicked, this, [this] {
        m_mayClose = true;
        // After the question itself has closed.
        QMetaObject::invokeMethod(m_window, &QWidget::close, Qt::QueuedConnection);
    });
    m_question = box;
    box->open();
}

} // namespace dlo
