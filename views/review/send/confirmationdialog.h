// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QDialog>
#include <QDialogButtonBox>

#include <functional>

class QPushButton;

namespace dlo {

class ReadingTime;

/*! A dialog before something that cannot be taken back. The default button is Cancel; Enter in a field goes on to the
   next one instead of closing the dialog; a held Enter does nothing at all. Ctrl+Enter, the button's mnemonic, Space or
   a fresh Enter on the button confirm, once: from then on the button is dead. None of them does before there was time
   to see the dialog (ReadingTime). Deletes itself when closed. */
class ConfirmationDialog : public QDialog
{
    Q_OBJECT
public:
    explicit ConfirmationDialog(QWidget *parent);

    [[nodiscard]] ReadingTime *readingTime() const { return m_readingTime; }
    //! \a check is called when the user confirms. If it returns false, the dialog stays open and nothing is confirmed.
    void setFinalCheck(std::function<bool()> check) { m_finalCheck = std::move(check); }
    //! Makes the dialog a page of \a parent, whose dialog then has the buttons and keys that confirm and cancel.
    void embedIn(QWidget *parent);

Q_SIGNALS:
    void confirmed(); //!< once
    void exportRequested(); //!< of the messages, instead of confirming

protected:
    //! To be called once by the constructor of each subclass.
    //! A row of \a confirm and Cancel, named \a name + "Confirm" and "Cancel".
    [[nodiscard]] QDialogButtonBox *buttonRow(const QString &name, QPushButton *confirm, bool focusesCancel = false);
    //! Closes the dialog and emits exportRequested().
    void leaveForExport();
    void keyPressEvent(QKeyEvent *event) override;

private:
    void confirmOnce();
    void confirmByKey();

    QPushButton *m_confirm = nullptr;
    ReadingTime *m_readingTime = nullptr;
    std::function<bool()> m_finalCheck;
    bool m_done = false;
};

} // namespace dlo
