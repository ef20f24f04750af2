// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QStatusBar>

namespace dlo {

class PlainLabel;

/*! The window's last line: widgets at the start, one at the end, and status messages between them. A message covers
    no widget and takes at most a third of the line from the last. objectName of the message: "statusMessage". */
class StatusLine final : public QStatusBar
{
    Q_OBJECT
public:
    explicit StatusLine(QWidget *parent);

    void addLeading(QWidget *widget, int stretch); //!< after those added earlier
    void setTrailing(QWidget *widget); //!< stretches

private:
    PlainLabel *m_message;
    int m_leadingCount = 0;
};

} // namespace dlo
