// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/job.h"
#include "triage/sharing/filebroker.h"
#include "views/common/banner.h"

#include <QObject>

class QAction;

namespace dlo {

class Workspace;

//! Opens incident files and exports as temporary connections, and forgets those when they are closed.
class FileController final : public QObject
{
    Q_OBJECT
public:
    FileController(Workspace &workspace, QWidget *window);

    [[nodiscard]] QAction *action() const { return m_action; }
    void open(const QString &path);

Q_SIGNALS:
    void progressed(const QString &sentence); //!< empty once the file has been read
    void opened(dlo::Session *session);
    void notified(dlo::Banner::Kind kind, const dlo::sentences::Message &message);

private:
    void choose();
    void show(const FileSummary &summary);
    void warnOfDamage(const FileSummary &summary);

    Workspace &m_workspace;
    QWidget *m_window;
    QAction *m_action;
    QString m_folder;
    LatestJob<std::expected<FileSummary, FileFault>> m_reading;
};

} // namespace dlo
