// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/window/memoryflow.h"

#include "letters/letterloader.h"
#include "session/profilestore.h"
#include "session/workspace.h"

#include <QAction>
#include <QInputDialog>
#include <QSettings>

#include <algorithm>

namespace dlo {

namespace {

using namespace Qt::StringLiterals;

constexpr auto memoryKey = "letters/memoryMiB"_L1;
constexpr int least = 64;
constexpr int mostMemory = 1024 * 1024;
constexpr qint64 mebibyte = qint64(1024) * 1024;

} // namespace

MemoryFlow::MemoryFlow(QAction *action, Workspace &workspace, QSettings &settings, QWidget *window)
    : QObject(window)
    , m_workspace(workspace)
    , m_settings(settings)
    , m_window(window)
{
    connect(action, &QAction::triggered, this, &MemoryFlow::ask);
    connect(&workspace, &Workspace::sessionOpened, this, &MemoryFlow::give);
    use();
}

int MemoryFlow::mebibytes() const
{
    const int usual = int(LetterLoader::usualMemoryLimit / mebibyte);
    return std::clamp(m_settings.value(memoryKey, usual).toInt(), least, mostMemory);
}

void MemoryFlow::give(Session *session) const
{
    session->loader().setMemoryLimit(mebibytes() * mebibyte);
}

void MemoryFlow::use()
{
    for (const ConnectionProfile &profile : m_workspace.profiles().profiles()) {
        if (Session *open = m_workspace.session(profile.id))
            give(open);
    }
}

void MemoryFlow::ask()
{
    if (m_window->findChild<QInputDialog *>(u"memoryDialog"_s))
        return;
    auto *dialog = new QInputDialog(m_window);
    dialog->setObjectName(u"memoryDialog"_s);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setWindowTitle(tr("Memory for letters"));
    dialog->setLabelText(
        tr("Payloads of one connection's list are kept in memory up to so many MiB. What comes beyond that goes into a "
           "temporary file that has no name and vanishes with the program.\nPayloads that came decrypted are never "
           "written to a disk: they stay in memory.\nThe new limit counts when a list is read the next time."));
    dialog->setInputMode(QInputDialog::IntInput);
    dialog->setIntRange(least, mostMemory);
    dialog->setIntStep(256);
    dialog->setIntValue(mebibytes());
    dialog->setOkButtonText(tr("Keep this limit"));
    connect(dialog, &QInputDialog::intValueSelected, this, [this](int value) {
        m_settings.setValue(memoryKey, value);
        use();
    });
    dialog->open();
}

} // namespace dlo
