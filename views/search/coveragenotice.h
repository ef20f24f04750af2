// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QWidget>

class QTextEdit;
class QPushButton;

namespace dlo {

class PlainLabel;
struct FindActions;
struct FindCoverage;

/*! Says what a search has covered and what it has not, and offers to search the rest. It is always shown, so that the
    results do not move when a gap appears. objectName "findNotice". */
class CoverageNotice final : public QWidget
{
    Q_OBJECT
public:
    CoverageNotice(const FindActions &actions, QWidget *parent);

    //! Call it after the actions are updated. Notes are shown only if something \a isMissing from the results.
    void setCoverage(const FindCoverage &coverage, bool isMissing);
    void setHeightHeld(bool held);

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    QWidget *m_summary;
    PlainLabel *m_text;
    PlainLabel *m_note;
    QList<QPushButton *> m_buttons;
    QTextEdit *m_details;
};

} // namespace dlo
