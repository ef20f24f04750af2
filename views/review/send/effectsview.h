// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/preflight/preflightreport.h"

#include <QSet>
#include <QWidget>

class QGridLayout;
class QToolButton;

namespace dlo {

//! Moves \a stop, which was created late and would be the last tab stop, in front of \a next.
void insertTabStop(QWidget *stop, QWidget *next);

//! The notes of a preflight. Routine ones, and the checks that were not possible, are folded away. Plain text.
class EffectsView : public QWidget
{
    Q_OBJECT
public:
    explicit EffectsView(QWidget *parent = nullptr);
    //! The findings of \a inCard get no line here.
    void showReport(const PreflightReport &report, const std::vector<Finding> &inCard);
    //! Of all findings, including the folded ones and those in the card.
    [[nodiscard]] QStringList lines() const { return m_lines; }

Q_SIGNALS:
    void unpacedRequested();
    void mappingAccepted(); //!< PreflightReport::proposal

private:
    QWidgetList addLine(const QString &text, bool isWarning);
    QWidgetList addNote(const Finding &note);
    QToolButton *addRemedyButton(const Finding &finding); //!< null if it has none
    void addFold(QLatin1StringView name, const QString &title, const std::vector<Finding> &notes);
    [[nodiscard]] QToolButton *addButton(QLatin1StringView name);

    QWidget *m_rows = nullptr;
    QWidget *m_end; //!< the tab stops of the rows precede it
    QGridLayout *m_grid = nullptr; //!< of m_rows
    QStringList m_lines;
    QSet<QString> m_unfolded; //!< object names
};

} // namespace dlo
