// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/progress/blockage.h"

#include <QWidget>

class QComboBox;
class QSettings;
class QPushButton;
class QTabWidget;

namespace dlo {

class OverviewCauses;
class DepthPane;
class OverviewModel;
class OverviewSource;
class OverviewTable;
class PlainLabel;
class PointerHold;
class RunMarks;

//! The headline, the period, and the tabs Causes and Queues. It computes nothing while it is hidden.
class OverviewPage final : public QWidget
{
    Q_OBJECT
public:
    OverviewPage(OverviewSource &source, QSettings &settings, QWidget *parent = nullptr);

    [[nodiscard]] OverviewCauses &causes() const { return *m_causes; }
    void addFooter(QWidget *footer);

Q_SIGNALS:
    void queueRequested(const QString &profileId, const QString &queue);
    void connectRequested(const QString &profileId);
    void readRequested(); //!< of the DLQs that have changed
    void blockingMessageRequested(const QString &profileId, const dlo::Blockage &blockage);

protected:
    bool event(QEvent *event) override;

private:
    [[nodiscard]] QWidget *buildCausesTab();
    void refresh();
    void showOverview(bool keepOrder);
    void openRow(int number);
    void followLink(int number, int item);

    OverviewSource &m_source;
    PlainLabel *m_headline;
    PlainLabel *m_details;
    QPushButton *m_read;
    QComboBox *m_period;
    QTabWidget *m_tabs;
    DepthPane *m_chart;
    RunMarks *m_marks;
    OverviewCauses *m_causes;
    OverviewModel *m_model;
    OverviewTable *m_table;
    PointerHold *m_hold;
};

} // namespace dlo
