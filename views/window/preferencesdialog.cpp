// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/window/preferencesdialog.h"

#include "views/common/banner.h"
#include "views/common/dialogparts.h"
#include "views/common/namedparts.h"
#include "views/common/text/visibletext.h"
#include "views/redrive/history/retentionform.h"
#include "base/platform/autostart.h"
#include "base/platform/desktop.h"

#include <QComboBox>
#include <QDialogButtonBox>
#include <QFormLayout>
#include <QPushButton>
#include <QSpinBox>
#include <QCheckBox>

using namespace Qt::StringLiterals;

namespace dlo {

PreferencesDialog::PreferencesDialog(Preferences &preferences, TrashKeeper &trash, platform::Autostart autostart,
                                     QWidget *parent)
    : QDialog(parent)
    , m_preferences(preferences)
    , m_autostart(std::move(autostart))
    , m_themeBefore(preferences.theme())
    , m_zoneBefore(preferences.timeZone())
    , m_form(new QFormLayout)
    , m_banner(hiddenBanner("preferencesBanner"_L1, this))
    , m_cache(namedWidget<QSpinBox>("preferencesCache", this))
    , m_retention(new RetentionForm(trash, this))
    , m_atLogin(checkBox("preferencesAtLogin"_L1, tr("Start in the system tray at log&in"), this))
{
    setUpDialog(this, "preferencesDialog", tr("Preferences"));
    auto *buttons = dialogButtons(this, QDialogButtonBox::NoButton, &PreferencesDialog::accept);
    buttons->addButton(tr("&Save"), QDialogButtonBox::AcceptRole)->setObjectName(u"preferencesSave"_s);
    buttons->addButton(tr("Cancel"), QDialogButtonBox::RejectRole);
    auto *column = new QVBoxLayout(this);
    column->addWidget(m_banner);
    column->addLayout(m_form);
    column->addStretch(1);
    column->addWidget(buttons);
    addAppearance();
    addStorage();
    addAutostart();
    const int width = std::max(sizeHint().width(), 38 * fontMetrics().height());
    resize(width, column->totalHeightForWidth(width));
}

QComboBox *PreferencesDialog::addChoice(const char *name, const QString &label, const QStringList &choices, int current)
{
    auto *box = namedWidget<QComboBox>(name, this);
    box->addItems(choices);
    box->setCurrentIndex(current);
    m_form->addRow(label, box);
    return box;
}

void PreferencesDialog::addNote(const QString &text)
{
    auto *note = new PlainLabel(text, PlainLabel::Fit::Wrap, this);
    note->setFocusPolicy(Qt::NoFocus);
    note->setMinimumWidth(28 * fontMetrics().height()); // or the form reserves the height of a narrow paragraph
    m_form->addRow(QString(), note);
}

// The choices are in the order of their enumerators.
void PreferencesDialog::addAppearance()
{
    QComboBox *themes
        = addChoice("preferencesTheme", tr("&Theme:"), {tr("System"), tr("Light"), tr("Dark")}, int(m_themeBefore));
    connect(themes, &QComboBox::currentIndexChanged, this,
            [this](int index) { m_preferences.setTheme(theme::Choice(index)); });
    m_language = addChoice("preferencesLanguage", tr("&Language:"), {tr("System"), u"English"_s, u"Deutsch"_s},
                           int(m_preferences.language()));
    addNote(tr("A new language takes effect after a restart."));
    QComboBox *zones = addChoice("preferencesZone", tr("Time &zone:"), {tr("Local time"), u"UTC"_s}, int(m_zoneBefore));
    connect(zones, &QComboBox::currentIndexChanged, this,
            [this](int index) { m_preferences.setTimeZone(DisplayTime::Zone(index)); });
    setTabOrder({themes, m_language, zones, m_cache});
    themes->setFocus();
}

void PreferencesDialog::addStorage()
{
    m_cache->setRange(Preferences::minCacheMiB, Preferences::maxCacheMiB);
    m_cache->setSingleStep(256);
    m_cache->setSuffix(u" MiB"_s);
    m_cache->setValue(m_preferences.cacheMiB());
    m_form->addRow(tr("&Payload cache:"), m_cache);
    addNote(
        tr("Per connection, from the next refresh. Further payloads go to a temporary file, except decrypted ones."));
    m_form->addRow(tr("Trash retention:"), m_retention);
}

void PreferencesDialog::addAutostart()
{
    m_atLogin->setChecked(m_autostart.isOn());
    m_atLogin->setEnabled(m_autostart.canSwitchOn() || m_autostart.isOn());
    m_atLogin->setToolTip(tr("Monitor the connections named in rules without opening a window"));
    m_form->addRow(tr("Autostart:"), m_atLogin);
    if (!m_autostart.canSwitchOn())
        addNote(tr("Not available for this build. Install a package to use autostart."));
}

bool PreferencesDialog::saveAutostart()
{
    if (m_atLogin->isChecked() == m_autostart.isOn())
        return true;
    const auto done
        = m_atLogin->isChecked() ? m_autostart.switchOn(platform::windowProgram()) : m_autostart.switchOff();
    if (!done)
        m_banner->show(Banner::Kind::Error,
                       {tr("Could not change the autostart setting: %1").arg(visible(done.error())),
                        tr("Check the permissions of %1.").arg(visible(m_autostart.path()))});
    return done.has_value();
}

void PreferencesDialog::accept()
{
    if (!saveAutostart()) // first, because only this can fail
        return;
    m_preferences.setLanguage(Preferences::Language(m_language->currentIndex()));
    if (m_cache->value() != m_preferences.cacheMiB())
        m_preferences.setCacheMiB(m_cache->value());
    m_retention->apply();
    QDialog::accept();
}

void PreferencesDialog::reject()
{
    if (m_preferences.theme() != m_themeBefore)
        m_preferences.setTheme(m_themeBefore);
    if (m_preferences.timeZone() != m_zoneBefore)
        m_preferences.setTimeZone(m_zoneBefore);
    QDialog::reject();
}

} // namespace dlo
