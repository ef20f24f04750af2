// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "content/messagedecoder.h"
#include "core/result.h"
#include "redrive/redriveplan.h"

#include <QCoroTask>
#include <QPushButton>

namespace dlo {

//! What became of one message of a run, in words.
struct RunResultRow
{
    DeadLetter letter = {};
    QString outcome = {};
    QString details = {};
};

//! The results of a run, to be read a page at a time.
struct RunResults
{
    static constexpr qsizetype pageSize = 64;
    using Page = Result<std::vector<RunResultRow>>;

    qint64 run = 0;
    qsizetype count = 0;
    std::function<QCoro::Task<Page>(qsizetype first)> page = {};
    QString connection = {}; //!< profile ID, for the masking rules
    MessageDecoder decoder = {};
    RedrivePlan::LetterFor whole = {};
};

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
    QCoro::Task<Result<void>> write(RunResults results, QString path);

    std::function<RunResults()> m_results;
    bool m_isWriting = false;
    bool m_isCancelled = false;
};

} // namespace dlo
