// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/redriveplan.h"

#include <QWidget>

class QCheckBox;
class QSpinBox;

namespace dlo {

//! How fast, in which order, and when to stop: RunOptions as fields. objectName "paceForm".
class PaceForm : public QWidget
{
    Q_OBJECT
public:
    //! \a triesFirst: offers to send a few first and to look whether those die again.
    PaceForm(bool triesFirst, QWidget *parent);

    [[nodiscard]] RunOptions pace() const;
    //! Fills in the fields. What they cannot show exactly stays as it is given until its field is touched.
    void setPace(const RunOptions &pace);

    void setPaced(bool isPaced);
    void setStopText(const QString &text); //!< for a broker without partitions

Q_SIGNALS:
    void changed();
    void effectsChanged();

private:
    [[nodiscard]] RunOptions shown() const;

    RunOptions m_given;
    RunOptions m_asShown; //!< what the fields made of m_given
    QSpinBox *m_atOnce;
    QCheckBox *m_limited;
    QSpinBox *m_perSecond;
    QCheckBox *m_failures;
    QSpinBox *m_share;
    QCheckBox *m_paced;
    QCheckBox *m_retries;
    QSpinBox *m_retryHours;
    QCheckBox *m_order;
    QCheckBox *m_stopPartition;
    QCheckBox *m_first;
    QSpinBox *m_firstLetters;
    QSpinBox *m_firstSeconds;
};

} // namespace dlo
