// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/progress/blockage.h"

#include <QWidget>

class QComboBox;
class QPushButton;

namespace dlo {

class OverviewModel;
class OverviewSource;
class OverviewTable;
class PlainLabel;
class PointerHold;

//! The headline, the period and the table. It computes nothing while it is hidden.
class OverviewPage final : public QWidget
{
    Q_OBJECT
public:
    explicit OverviewPage(OverviewSource &source, QWidget *parent = nullptr);

Q_SIGNALS:
    void queueRequested(const QString &profileId, const QString &queue);
    void connectRequested(const QString &profileId);
    void readRequested(); //!< of the DLQs that have changed
    void blockingMessageRequested(const QString &profileId, const dlo::Blockage &blockage);

protected:
    bool event(QEvent *event) override;

private:
    void refresh();
    void showOverview(bool keepOrder);
    void openRow(int number);
    void followLink(int number, int item);

    OverviewSource &m_source;
    PlainLabel *m_headline;
    PlainLabel *m_details;
    QPushButton *m_read;
    QComboBox *m_period;
    OverviewModel *m_model;
    OverviewTable *m_table;
    PointerHold *m_hold;
};

} // namespace dlo
