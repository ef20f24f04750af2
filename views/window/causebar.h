// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QAbstractButton>

namespace dlo {

//! A failure cause with its count and a bar for its share, as a button. Enter presses it too.
class CauseBar final : public QAbstractButton
{
    Q_OBJECT
public:
    explicit CauseBar(QWidget *parent);

    //! \a cause is plain text, and \a share is between 0 and 1.
    void setCause(const QString &cause, qint64 count, double share);

    QSize sizeHint() const override;

protected:
    void paintEvent(QPaintEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;

private:
    QString m_cause;
    QString m_count;
    double m_share = 0;
};

} // namespace dlo
