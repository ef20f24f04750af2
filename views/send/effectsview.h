// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/preflight/preflightreport.h"

#include <QWidget>

class QGridLayout;

namespace dlo {

//! What else an action touches, one line each, what may do harm first and marked, the routine ones folded. Plain text.
class EffectsView : public QWidget
{
    Q_OBJECT
public:
    explicit EffectsView(QWidget *parent = nullptr);
    void showReport(const PreflightReport &report);
    //! Including the folded ones.
    [[nodiscard]] QStringList lines() const { return m_lines; }

private:
    QGridLayout *m_grid;
    QWidget *m_rows = nullptr;
    QStringList m_lines;
    bool m_isUnfolded = false;
};

} // namespace dlo
