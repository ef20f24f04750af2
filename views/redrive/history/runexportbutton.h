// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "triage/history/runresults.h"

#include <QPushButton>

namespace dlo {

/*! Saves the results of a run as CSV, without masked or decrypted values. While it writes, it shows the progress and
    cancels. objectName "runExport". */
class RunExportButton final : public QPushButton
{
    Q_OBJECT
public:
    RunExportButton(std::function<RunResults()> results, QWidget *parent);

    QCoro::Task<> save(QString path);

Q_SIGNALS:
    void finished(const QString &sentence, bool isSaved);

private:
    void askForFile();

    std::function<RunResults()> m_results;
    bool m_isWriting = false;
    bool m_isCancelled = false;
};

} // namespace dlo
