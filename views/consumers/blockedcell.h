// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/progress/blockage.h"

#include <QWidget>

class QPushButton;

namespace dlo {

//! The State cell of a blocked group: for how long and where, and a button. objectName "blockedCell".
class BlockedCell final : public QWidget
{
    Q_OBJECT
public:
    explicit BlockedCell(QWidget *parent = nullptr);

    void setBlockages(const std::vector<Blockage> &blockages, EpochMs now); //!< of one group; not empty, longest first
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
