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
    dialog->setWindowTitle(tr("Payload cache size"));
    dialog->setLabelText(tr("Payloads beyond this limit go to an unnamed temporary file that is deleted on "
                            "exit.\nDecrypted payloads stay in memory and are never written to disk.\nThe new limit "
                            "applies the next time a list is loaded.\n\nMemory limit per connection (MiB):"));
    dialog->setInputMode(QInputDialog::IntInput);
    dialog->setIntRange(least, mostMemory);
    dialog->setIntStep(256);
    dialog->setIntValue(mebibytes());
    dialog->setOkButtonText(tr("Save"));
    connect(dialog, &QInputDialog::intValueSelected, this, [this](int value) {
        m_settings.setValue(memoryKey, value);
        use();
    });
    dialog->open();
}

} // namespace dlo
