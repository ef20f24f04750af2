// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QToolButton>

namespace dlo {

//! A condition, which a click removes. Its text is plain, and elided where there is no room.
class FilterChip : public QToolButton
{
    Q_OBJECT
public:
    explicit FilterChip(QWidget *parent = nullptr); //!< hidden

    void setCondition(const QString &text);

    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    QString m_condition;
};

} // namespace dlo
