// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/connections/alerts/alertsmodel.h"

#include <QPointer>
#include <QWidget>

class QAction;
class QTableView;

namespace dlo {

class AcknowledgeDialog;
class AlertWatch;
class Banner;
class PlainLabel;

/*! The alerts, newest first: what they are about, whether they last, who has acknowledged them; and the ways on, to the
   letters and to the chart. Enter acknowledges. Decides nothing. objectName "alertsPane". */
class AlertsPane final : public QWidget
{
    Q_OBJECT
public:
    explicit AlertsPane(AlertWatch &watch, QWidget *parent = nullptr);

Q_SIGNALS:
    void lettersRequested(const QString &connection, const QString &queue, const QString &group);
    void chartRequested(const QString &connection, const QString &queue, const QString &group);
    void rulesRequested();

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void buildTable();
    void refill();
    void reflect();
    void askToAcknowledge();
    [[nodiscard]] const AlertRecord *current() const;
    [[nodiscard]] QList<const AlertRecord *> toAcknowledge() const; //!< of those that are selected

    AlertWatch &m_watch;
    AlertsModel m_model;
    Banner *m_banner;
    PlainLabel *m_elsewhere;
    QTableView *m_table;
    PlainLabel *m_empty;
    QAction *m_acknowledge;
    QAction *m_letters;
    QAction *m_chart;
    QAction *m_rules;
    QPointer<AcknowledgeDialog> m_dialog;
    QList<qint64> m_asked; //!< ids that are to be acknowledged when the dialog says so
};

} // namespace dlo
