// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/job.h"
#include "messages/exchange/letterexport.h"
#include "views/common/sessioncontroller.h"

class QAction;

namespace dlo {

class LettersPane;

/*! "Copy as letters" and "Copy as table": puts what is selected, or all that is shown when nothing is, on the
   clipboard. Written on a worker; what is too much for a clipboard is refused. */
class LetterCopy final : public SessionController
{
    Q_OBJECT
public:
    static constexpr qsizetype most = qsizetype(32) * 1024 * 1024; //!< bytes

    LetterCopy(QAction *asLetters, QAction *asTable, LettersPane &pane, QObject *parent);

Q_SIGNALS:
    void told(const QString &sentence); //!< what became of it; plain text

private:
    void sessionChanged() override;
    void updateUi() override;
    void copy(ExportFormat format);
    void finish(const CopyOutcome &copy);

    QAction *m_asLetters;
    QAction *m_asTable;
    LettersPane &m_pane;
    LatestJob<CopyOutcome> m_copying;
};

} // namespace dlo
