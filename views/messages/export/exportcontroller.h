// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <memory>
#include "views/common/sessioncontroller.h"

class QAction;
class QSettings;
class QWidget;

namespace dlo {

class ExportDialog;
class CsvColumns;
class LetterList;
class LettersPane;
struct LettersHead;

//! "Export…": enables the action while there is a letter to export, and opens the dialog over what is shown then.
class ExportController final : public SessionController
{
    Q_OBJECT
public:
    ExportController(QAction *action, QSettings &settings, QWidget *window);

    void setList(LettersPane &pane); //!< nothing is exported without it

    [[nodiscard]] bool isExporting() const;
    [[nodiscard]] int percent() const; //!< of what is being written
    void stop(); //!< leaves no file
    //! Opens the dialog for all letters in the list, whatever is selected; or brings the one that writes to the front.
    void openForAll();
    //! The same for \a letters, which are all dead letters of the listed queue or group, called \a place.
    void openForPlace(const QString &place, const LetterList &letters);
    //! What is written about the list itself, without the time.
    [[nodiscard]] static LettersHead headOf(Session &session);
    //! What a table has besides its own columns, as the pane shows it.
    [[nodiscard]] static std::shared_ptr<const CsvColumns> columnsOf(LettersPane &pane, const Session &session);

Q_SIGNALS:
    void opening(dlo::ExportDialog *dialog); //!< before it is shown
    void ended(bool written); //!< see ExportDialog::ended()

private:
    void updateUi() override;
    void open(const LetterList &selected, const LetterList &all, const QString &place);

    QAction *m_action;
    LettersPane *m_pane = nullptr;
    QSettings &m_settings;
    QWidget *m_window;
    QPointer<ExportDialog> m_dialog;
};

} // namespace dlo
