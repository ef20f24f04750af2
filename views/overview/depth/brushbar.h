// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QFrame>

namespace dlo {

class PlainLabel;

//! What can be done with the stretch of time that is selected in the depth chart.
class BrushBar final : public QFrame
{
    Q_OBJECT
public:
    explicit BrushBar(QWidget *parent = nullptr);

    void setRange(const QString &range); //!< in words

Q_SIGNALS:
    void zoomRequested();
    void lettersRequested();
    void dismissed();

private:
    PlainLabel *m_range;
};

} // namespace dlo
