// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/preflight/preflightreport.h"

#include <QWidget>

class QGridLayout;
class QToolButton;

namespace dlo {

//! The findings of a preflight: the warnings with their remedies, and the notes folded away. Plain text.
class EffectsView : public QWidget
{
    Q_OBJECT
public:
    explicit EffectsView(QWidget *parent = nullptr);
    void showReport(const PreflightReport &report);
    //! Gives a button to each warning that leaving out some messages avoids.
    void offerSkipping() { m_offersSkipping = true; }
    //! Including the folded ones.
    [[nodiscard]] QStringList lines() const { return m_lines; }

Q_SIGNALS:
    void skipRequested(const QSet<quint32> &rows);
    void unpacedRequested();
    void mappingAccepted(); //!< PreflightReport::proposal

private:
    void addLine(QGridLayout *grid, const QString &text, bool isWarning, bool hasButton, QToolButton *fold);
    void offerRemedy(QGridLayout *grid, const Finding &finding, QToolButton *fold);
    [[nodiscard]] QToolButton *addButton(QLatin1StringView name);

    QGridLayout *m_grid;
    QWidget *m_rows = nullptr;
    QStringList m_lines;
    Findings m_findings;
    bool m_isUnfolded = false;
    bool m_offersSkipping = false;
};

} // namespace dlo
