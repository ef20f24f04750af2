// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "session/savedfixes.h"

#include <QPointer>
#include <QWidget>

#include <optional>

class QCheckBox;
class QLineEdit;
class QPushButton;

namespace dlo {

class PlainLabel;

/*! The fields that save the fix under review by name. Object names: fixSave,
   fixName, fixDecrypted, fixReplace, fixSaveConfirm, fixSaveStatus. */
class SaveFixForm final : public QWidget
{
    Q_OBJECT
public:
    //! \a fix gives the queue and the failure cause to save it for, and its name if it has one.
    SaveFixForm(SavedFix fix, SavedFixes &store, QWidget *parent);

    //! The fix as it is now. Nothing: it is being typed, or invalid.
    void setChange(const std::optional<Change> &change);
    //! Opens the fields. The caller puts it into a layout.
    [[nodiscard]] QPushButton *button() const { return m_offerSave; }

private:
    void buildSaveFields();
    void updateButtons();
    QCoro::Task<void> save();
    void say(const QString &status);

    SavedFix m_fix;
    QPointer<SavedFixes> m_store;
    bool m_isValid = false;
    bool m_isSaving = false;
    QPushButton *m_offerSave;
    QWidget *m_fields;
    QLineEdit *m_name;
    QCheckBox *m_decrypted;
    QCheckBox *m_replace;
    QPushButton *m_save;
    PlainLabel *m_status;
};

} // namespace dlo
