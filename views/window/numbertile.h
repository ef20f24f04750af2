// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QWidget>

namespace dlo {

class PlainLabel;

//! A caption, one large number and a line of detail on a card. The number's label has the objectName \c name.
class NumberTile final : public QWidget
{
    Q_OBJECT
public:
    NumberTile(QLatin1StringView name, const QString &caption, QWidget *parent);

    void setNumber(const QString &number, const QString &detail);
    void setUnknown(const QString &reason);

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    PlainLabel *m_number;
    PlainLabel *m_detail;
};

} // namespace dlo
