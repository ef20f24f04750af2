// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/connections/alerts/alertspane.h"

#include "base/core/displaytime.h"
#include "views/common/namedparts.h"
#include "views/connections/alerts/acknowledgedialog.h"
#include "views/connections/alerts/alerttexts.h"
#include "views/common/banner.h"
#include "views/common/plainlabel.h"
#include "triage/watch/alertwatch.h"
#include "views/common/rowtable.h"
#include "views/common/dialogparts.h"

#include <QAction>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QToolButton>
#include <QVBoxLayout>

#include <algorithm>
#include <utility>

using namespace Qt::StringLiterals;

namespace dlo {

AlertsPane::AlertsPane(AlertWatch &watch, QWidget *parent)
    : QWidget(parent)
    , m_watch(watch)
    , m_banner(hiddenBanner("alertsBanner", this))
    , m_elsewhere(
          new PlainLabel(tr("Another window monitors one of these connections. Its new alerts are listed there."),
                         PlainLabel::Fit::Wrap, this))
    , m_table(namedWidget<QTableView>("alertsTable", tr("Alerts"), this))
    , m_empty(wrappedLabel("alertsEmpty", this,
                           tr("No alerts. Rules can alert you to a high DLQ depth, a new failure cause or a "
                              "redriven message that fails again.")))
    , m_acknowledge(
          namedAction("alertsAcknowledge", tr("&Acknowledge…"), tr("Acknowledge with an optional note (Enter)"), this))
    , m_letters(namedAction("alertsLetters", tr("Show messa&ges"), tr("Show this queue's dead letters"), this))
    , m_chart(namedAction("alertsChart", tr("Show in &chart"), tr("Show this queue's DLQ depth over time"), this))
    , m_rules(namedAction("alertsRules", tr("Alert r&ules…"), tr("Configure alert conditions and actions"), this))
{
    setObjectName("alertsPane"_L1);
    buildTable();
    auto *row = nestedRow(style::gap);
    for (auto *action : {m_acknowledge, m_letters, m_chart})
        row->addWidget(textButtonFor(action, this));
    row->addStretch(1);
    row->addWidget(textButtonFor(m_rules, this));
    m_empty->setAlignment(Qt::AlignCenter);
    style::setMuted(m_empty);
    style::setPageBackground(this);
    auto *column = paddedColumn(this, style::paneMargins, style::smallGap);
    column->addLayout(row);
    column->addWidget(m_banner);
    column->addWidget(m_elsewhere);
    column->addWidget(m_table, 1);
    column->addWidget(m_empty, 1);

    connect(m_acknowledge, &QAction::triggered, this, &AlertsPane::askToAcknowledge);
    connect(m_rules, &QAction::triggered, this, &AlertsPane::rulesRequested);
    connect(m_letters, &QAction::triggered, this, [this] {
        if (const auto *alert = current())
            Q_EMIT lettersRequested(alert->connection, alert->queue, alert->group);
    });
    connect(m_chart, &QAction::triggered, this, [this] {
        if (const auto *alert = current())
            Q_EMIT chartRequested(alert->connection, alert->queue, alert->group);
    });
    connect(&watch, &AlertWatch::changed, this, &AlertsPane::refill);
    connect(&watch.rules(), &AlertRuleStore::changed, this, &AlertsPane::refill);
    connect(&watch, &AlertWatch::idChanged, this, [this](qint64 id, qint64 journalId) {
        m_model.changeId(id, journalId);
        std::ranges::replace(m_asked, id, journalId);
    });
    connect(&watch, &AlertWatch::told, this,
            [this](const AlertRecord &alert, const QString &code, const QString &detail) {
                if (!code.isEmpty())
                    m_banner->show(Banner::Kind::Error, alerttexts::failure(alert, code, detail));
            });
    connect(&watch.webhookSecrets(), &WebhookSecrets::problemChanged, this, [this] {
        if (const auto &problem = m_watch.webhookSecrets().problem())
            m_banner->show(Banner::Kind::Warning, alerttexts::ofError(*problem));
        else if (m_banner->kind() == Banner::Kind::Warning)
            m_banner->dismiss();
    });
    connect(&watch, &AlertWatch::notKept, this,
            [this](const Error &error) { m_banner->show(Banner::Kind::Warning, alerttexts::ofError(error)); });
    refill();
}

void AlertsPane::buildTable()
{
    m_table->setModel(&m_model);
    setUpPageTable(m_table);
    m_table->setSelectionMode(QAbstractItemView::ExtendedSelection);
    m_table->setEditTriggers(QAbstractItemView::NoEditTriggers);
    m_table->verticalHeader()->setSectionResizeMode(QHeaderView::Fixed);
    m_table->horizontalHeader()->setStretchLastSection(true);
    m_table->setContextMenuPolicy(Qt::ActionsContextMenu);
    m_table->addActions({m_acknowledge, m_letters, m_chart, m_rules});
    m_table->installEventFilter(this);
    m_table->horizontalHeader()->setSectionResizeMode(QHeaderView::ResizeToContents);
    m_table->horizontalHeader()->setResizeContentsPrecision(50);
    connect(DisplayTime::notifier(), &DisplayTime::zoneChanged, this, [this] {
        refill();
        Q_EMIT m_model.headerDataChanged(Qt::Horizontal, AlertsModel::When, AlertsModel::When);
    });
    connect(m_table->selectionModel(), &QItemSelectionModel::selectionChanged, this, &AlertsPane::reflect);
    connect(m_table->selectionModel(), &QItemSelectionModel::currentChanged, this, &AlertsPane::reflect);
    connect(m_table, &QTableView::doubleClicked, m_letters, &QAction::trigger);
}

void AlertsPane::refill()
{
    m_model.setAlerts(m_watch.alerts());
    const bool isElsewhere = m_watch.isMonitoredElsewhere();
    m_elsewhere->setVisible(isElsewhere);
    m_empty->setVisible(m_model.rowCount() == 0 && !isElsewhere);
    m_table->setVisible(m_empty->isHidden());
    if (!m_table->currentIndex().isValid() && m_model.rowCount() > 0)
        m_table->setCurrentIndex(m_model.index(0, 0));
    reflect();
}

const AlertRecord *AlertsPane::current() const
{
    const auto index = m_table->currentIndex();
    return index.isValid() ? &m_model.at(index.row()) : nullptr;
}

QList<const AlertRecord *> AlertsPane::toAcknowledge() const
{
    QList<const AlertRecord *> found;
    for (const auto &index : m_table->selectionModel()->selectedRows()) {
        if (const auto &alert = m_model.at(index.row()); !alert.acknowledgedAt)
            found.append(&alert);
    }
    return found;
}

void AlertsPane::reflect()
{
    m_acknowledge->setEnabled(!toAcknowledge().isEmpty());
    m_letters->setEnabled(current() != nullptr);
    m_chart->setEnabled(current() != nullptr);
}

void AlertsPane::askToAcknowledge()
{
    const auto alerts = toAcknowledge();
    if (alerts.isEmpty() || m_dialog)
        return;
    m_asked.clear();
    for (const auto *alert : alerts)
        m_asked.append(alert->id);
    m_dialog = new AcknowledgeDialog(*alerts.first(), int(alerts.size()) - 1, this);
    connect(m_dialog, &AcknowledgeDialog::acknowledged, this, [this](const QString &note) {
        for (const auto id : std::exchange(m_asked, {}))
            m_watch.acknowledge(id, note);
    });
    m_dialog->open();
}

bool AlertsPane::eventFilter(QObject *watched, QEvent *event)
{
    if (watched == m_table && event->type() == QEvent::KeyPress) {
        const int key = static_cast<QKeyEvent *>(event)->key();
        if (key == Qt::Key_Return || key == Qt::Key_Enter) {
            m_acknowledge->trigger();
            return true;
        }
    }
    return QWidget::eventFilter(watched, event);
}

} // namespace dlo
