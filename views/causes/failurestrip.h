// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/causes/failurebars.h"

#include <QWidget>

class QSettings;
class QToolButton;

namespace dlo {

class FailureHistogram;
class LetterTableModel;
class PlainLabel;

/*! Failures over time above the table of letters: of those that fit the filter line, whenever they failed. It starts
   collapsed, when nothing is computed; the user's choice is remembered. objectName "failureStrip". */
class FailureStrip final : public QWidget
{
    Q_OBJECT
public:
    explicit FailureStrip(QSettings &settings, QWidget *parent = nullptr);

    void setLetters(LetterTableModel *letters); //!< null: none

Q_SIGNALS:
    //! Only letters that failed in this time are wanted, or all again.
    void rangeChosen(const dlo::FailureBars::Range &range);

protected:
    void showEvent(QShowEvent *event) override;
    void hideEvent(QHideEvent *event) override;

private:
    void fold(bool open);
    void reflectRange();
    void reflectActivity();

    QSettings &m_settings;
    FailureHistogram *m_histogram;
    QToolButton *m_toggle;
    PlainLabel *m_reading;
    FailureBars *m_bars;
    bool m_open = false;
};

} // namespace dlo
