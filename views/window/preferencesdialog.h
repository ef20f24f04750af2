// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/window/preferences.h"
#include "base/platform/autostart.h"

#include <QDialog>

class QCheckBox;
class QComboBox;
class QFormLayout;
class QSpinBox;

namespace dlo {

class Banner;
class RetentionForm;
class TrashKeeper;

/*! Theme and time zone change as they are chosen, and change back on Cancel; everything else is stored on Save. Deletes
    itself. objectName "preferencesDialog". */
class PreferencesDialog final : public QDialog
{
    Q_OBJECT
public:
    PreferencesDialog(Preferences &preferences, TrashKeeper &trash, platform::Autostart autostart, QWidget *parent);

    void accept() override;
    void reject() override;

private:
    QComboBox *addChoice(const char *name, const QString &label, const QStringList &choices, int current);
    void addNote(const QString &text);
    void addAppearance();
    void addStorage();
    void addAutostart();
    [[nodiscard]] bool saveAutostart();

    Preferences &m_preferences;
    platform::Autostart m_autostart;
    theme::Choice m_themeBefore;
    DisplayTime::Zone m_zoneBefore;
    QFormLayout *m_form;
    Banner *m_banner;
    QComboBox *m_language = nullptr;
    QSpinBox *m_cache;
    RetentionForm *m_retention;
    QCheckBox *m_atLogin;
};

} // namespace dlo
