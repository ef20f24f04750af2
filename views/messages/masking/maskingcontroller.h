// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QObject>

class QAction;
class QSettings;
class QToolButton;

namespace dlo {

class LetterPane;
class Workspace;

//! Keeps DisplayMask in step with the stored rules and the current connection, and owns the actions that change it.
class MaskingController final : public QObject
{
    Q_OBJECT
public:
    MaskingController(Workspace &workspace, QSettings &settings, QWidget *window);

    void setLetterPane(const LetterPane &letter) { m_letter = &letter; } //!< its message is the sample for the rules

    [[nodiscard]] QAction *rulesAction() const { return m_rules; }
    [[nodiscard]] QAction *revealAction() const { return m_reveal; }
    //! For the connection band: says whether data is masked or revealed, and toggles that. Shows and hides itself.
    [[nodiscard]] QToolButton *indicator() const { return m_indicator; }

private:
    void followConnection();
    void updateActions();
    void editRules();

    Workspace &m_workspace;
    QSettings &m_settings;
    const LetterPane *m_letter = nullptr;
    QWidget *m_window;
    QAction *m_rules;
    QAction *m_reveal;
    QToolButton *m_indicator;
};

} // namespace dlo
