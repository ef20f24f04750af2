// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QWidget>

class QComboBox;
class QSpinBox;

namespace dlo {

//! A time as a number and its unit. objectNames of its parts: that of the field with "Number" and "Unit".
class DurationField final : public QWidget
{
    Q_OBJECT
public:
    //! \a name is for screen readers.
    DurationField(const QString &objectName, const QString &name, QWidget *parent);
    void setSeconds(qint64 seconds); //!< in the largest unit that has it whole
    [[nodiscard]] qint64 seconds() const;

Q_SIGNALS:
    void changed();

private:
    QSpinBox *m_number;
    QComboBox *m_unit;
};

} // namespace dlo
