// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/progress/blockage.h"

#include <QWidget>

class QPushButton;

namespace dlo {

//! Says for how long and where a group is blocked, with a button for the message. objectName "blockedCell".
class BlockedCell final : public QWidget
{
    Q_OBJECT
public:
    explicit BlockedCell(QWidget *parent = nullptr);

    //! \a blockages is not empty. \a text describes the first, which is the longest.
    void setBlockages(const std::vector<Blockage> &blockages, const QString &text, EpochMs now);
    QSize sizeHint() const override;

Q_SIGNALS:
    void messageRequested(const dlo::Blockage &blockage);

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    Blockage m_longest;
    QString m_text;
    QPushButton *m_button;
};

} // namespace dlo
