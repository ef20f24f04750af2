// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/window/sharing/filecontroller.h"

#include "session/fileconnection.h"
#include "session/profilestore.h"
#include "triage/workspace/workspace.h"
#include "views/common/dialogparts.h"
#include "views/common/icons.h"
#include "views/common/namedparts.h"
#include "views/common/windowactions.h"
#include "views/common/text/visibletext.h"

#include <QAction>
#include <QFileDialog>
#include <QFileInfo>

using namespace Qt::StringLiterals;

namespace dlo {

FileController::FileController(Workspace &workspace, QWidget *window)
    : QObject(window)
    , m_workspace(workspace)
    , m_window(window)
    , m_action(iconAction("actionOpenFile", lineIcon(u"open"_s), tr("Open incident or e&xport…"),
                          QKeySequence(u"Ctrl+Alt+Shift+O"_s), this))
{
    WindowActions::describe(m_action, tr("Search, group and edit the messages of a file, without a broker"));
    connect(m_action, &QAction::triggered, this, &FileController::choose);
    connect(&workspace, &Workspace::sessionClosing, this, [this](const Session *session) {
        if (!isFileConnection(session->profile()))
            return;
        const auto forget = [this, id = session->profile().id] { std::ignore = m_workspace.profiles().remove(id); };
        QMetaObject::invokeMethod(this, forget, Qt::QueuedConnection);
    });
}

void FileController::choose()
{
    auto *dialog = openFileDialog("openFileDialog", m_window, tr("Open incident or export"), m_folder,
                                  tr("Incidents and messages (*.jsonl *.json *.ndjson);;All files (*)"));
    connect(dialog, &QFileDialog::fileSelected, this, &FileController::open);
    dialog->open();
}

void FileController::open(const QString &path)
{
    const QFileInfo file(path);
    m_folder = file.absolutePath();
    Q_EMIT progressed(tr("Reading %1…").arg(visible(file.fileName())));
    m_reading.start(
        this,
        [absolute = file.absoluteFilePath()](const std::atomic_bool &cancelled) {
            return std::make_optional(FileSummary::read(absolute, cancelled));
        },
        [this](const std::expected<FileSummary, FileFault> &summary) {
            Q_EMIT progressed({});
            if (summary)
                show(*summary);
            else
                Q_EMIT notified(Banner::Kind::Error,
                                {tr("Could not open the file."), visible(summary.error().sentence())});
        });
}

void FileController::show(const FileSummary &summary)
{
    auto broker = std::make_unique<FileBroker>(summary);
    const ConnectionProfile profile = broker->profile();
    if (const auto put = m_workspace.profiles().put(profile); !put) {
        Q_EMIT notified(Banner::Kind::Error, sentences::ofError(put.error()));
        return;
    }
    m_workspace.open(profile.id, std::move(broker));
    Q_EMIT opened(m_workspace.session(profile.id));
    warnOfDamage(summary);
}

void FileController::warnOfDamage(const FileSummary &summary)
{
    QStringList what;
    if (summary.ending.cut)
        what << tr("The file is truncated, so messages may be missing.");
    else if (summary.ending.changed)
        what << tr("The file was modified after it was saved.");
    if (summary.ending.problems > 0)
        what << tr("%Ln line(s) could not be read.", nullptr, int(summary.ending.problems));
    if (!what.isEmpty())
        Q_EMIT notified(
            Banner::Kind::Warning,
            {what.join(u' '), summary.firstProblem ? visible(summary.firstProblem->sentence()) : QString()});
}

} // namespace dlo
