// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/overview/overviewpage.h"

#include "base/core/displaytime.h"
#include "payload/masking/displaymask.h"
#include "views/common/dialogparts.h"
#include "views/common/namedparts.h"
#include "views/common/pointerhold.h"
#include "views/common/style.h"
#include "views/overview/overviewtable.h"
#include "triage/watch/overviewsource.h"
#include "views/overview/overviewcauses.h"
#include "views/overview/depth/depthpane.h"
#include "views/overview/depth/runmarks.h"
#include "triage/workspace/workspace.h"
#include "session/fileconnection.h"

#include <QComboBox>
#include <QEvent>
#include <QGridLayout>
#include <QPushButton>
#include <QTabBar>
#include <QTabWidget>

using namespace Qt::StringLiterals;

namespace dlo {

OverviewPage::OverviewPage(OverviewSource &source, QSettings &settings, QWidget *parent)
    : QWidget(parent)
    , m_source(source)
    , m_headline(elidedLabel("overviewHeadline"_L1, this))
    , m_details(elidedLabel("overviewDetails"_L1, this))
    , m_read(plainButton("overviewRead", {}, this))
    , m_period(namedWidget<QComboBox>("overviewPeriod", tr("Period"), this))
    , m_tabs(namedWidget<QTabWidget>("overviewTabs", this))
    , m_chart(new DepthPane(source.changes().workspace().depths(), settings, this))
    , m_marks(new RunMarks(source.changes().workspace().journal(), *m_chart, m_chart))
    , m_causes(new OverviewCauses(u"overviewCauses"_s, source, this))
    , m_model(new OverviewModel(this))
    , m_table(new OverviewTable(*m_model, source, this))
    , m_hold(new PointerHold(m_table))
{
    setObjectName(u"overviewPage"_s);
    setAccessibleName(tr("Overview"));
    setFocusProxy(m_causes);
    style::setPageBackground(this);
    style::setFont(m_headline, style::Text::PageTitle);
    style::setMuted(m_details);
    m_read->setToolTip(tr("Find the causes in the DLQs where reading counts as a delivery"));
    m_read->hide();
    m_period->setSizeAdjustPolicy(QComboBox::AdjustToContents);
    // In the order of ChangeTracker::Period.
    m_period->addItems({tr("Since I last looked"), tr("Last hour"), tr("Last 24 hours"), tr("Last 7 days")});

    m_tabs->setDocumentMode(true);
    m_tabs->tabBar()->setAccessibleName(tr("Views of the overview"));
    m_tabs->addTab(buildCausesTab(), tr("Causes"));
    m_tabs->addTab(m_table, tr("Queues"));

    auto *layout = new QGridLayout(this);
    layout->setContentsMargins(style::pageMargins);
    layout->setVerticalSpacing(0);
    layout->setColumnStretch(0, 1);
    layout->addWidget(m_headline, 0, 0);
    layout->addWidget(m_read, 0, 1);
    layout->addWidget(m_period, 0, 2);
    layout->addWidget(m_details, 1, 0, 1, 3);
    layout->setRowMinimumHeight(2, style::smallGap);
    layout->addWidget(m_tabs, 3, 0, 1, 3);

    connect(m_period, &QComboBox::currentIndexChanged, this,
            [this](int index) { m_source.changes().setPeriod(ChangeTracker::Period(index)); });
    connect(m_tabs, &QTabWidget::currentChanged, this, [this] {
        setFocusProxy(m_tabs->currentWidget() == m_table ? static_cast<QWidget *>(m_table) : m_causes);
        showOverview(false);
    });
    connect(m_read, &QPushButton::clicked, this, &OverviewPage::readRequested);
    connect(m_table, &OverviewTable::rowOpened, this, &OverviewPage::openRow);
    connect(m_table, &OverviewTable::linkActivated, this, &OverviewPage::followLink);
    connect(m_hold, &PointerHold::heldChanged, this, &OverviewPage::refresh);
    connect(&source, &OverviewSource::changed, this, &OverviewPage::refresh);
    connect(DisplayTime::notifier(), &DisplayTime::zoneChanged, this, &OverviewPage::refresh);
    connect(&DisplayMask::instance(), &DisplayMask::changed, this, &OverviewPage::refresh);
}

QWidget *OverviewPage::buildCausesTab()
{
    m_chart->setObjectName(u"overviewChart"_s);
    m_chart->setSessions({});
    m_chart->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    m_chart->setMinimumHeight(m_chart->minimumSizeHint().height());
    m_causes->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    m_chart->setChangeTracker(m_source.changes());
    m_chart->link(*m_causes);
    auto *tab = new QWidget(this);
    QVBoxLayout *column = innerColumn(tab, style::smallGap);
    column->addSpacing(style::smallGap);
    column->addWidget(m_chart, 2); // up to its maximum height
    column->addWidget(m_causes, 1);
    return tab;
}

void OverviewPage::addFooter(QWidget *footer)
{
    qobject_cast<QGridLayout *>(layout())->addWidget(footer, 4, 0, 1, 3);
}

bool OverviewPage::event(QEvent *event)
{
    if (event->type() == QEvent::Show || (event->type() == QEvent::FontChange && isVisible()))
        showOverview(false);
    if (event->type() == QEvent::Resize || event->type() == QEvent::FontChange) {
        constexpr int lowestPlot = 140;
        m_chart->setMaximumHeight(std::max(m_chart->heightForPlot(lowestPlot), height() / 3));
    }
    if (event->type() == QEvent::Show && !event->spontaneous())
        m_table->scrollToTop();
    return QWidget::event(event);
}

void OverviewPage::refresh()
{
    if (isVisible() && !window()->isMinimized())
        showOverview(m_hold->isHeld());
}

void OverviewPage::showOverview(bool keepOrder)
{
    Overview overview = m_source.overview();
    const bool showsQueues = m_tabs->currentWidget() == m_table;
    const auto causes = showsQueues ? std::vector<OverviewCause>() : m_source.causes(overview.rows);
    m_headline->setText(showsQueues ? overviewtexts::headline(overview)
                                    : overviewtexts::causesHeadline(overview, causes));
    m_details->setText(showsQueues ? overviewtexts::details(overview) : overviewtexts::causesDetails(overview, causes));
    m_read->setText(tr("Read %Ln changed DLQ(s)", nullptr, overview.changedQueues));
    m_read->setVisible(showsQueues && overview.changedQueues > 0);
    m_period->setCurrentIndex(int(m_source.changes().period()));
    if (!showsQueues) {
        QList<Session *> sessions;
        for (Session *session : m_source.changes().workspace().sessions()) {
            if (session->isReady() && !isFileConnection(session->profile())
                && !std::ranges::contains(sessions, session->broker(), &Session::broker))
                sessions += session;
        }
        m_marks->setSessions(sessions);
        return m_chart->setSessions(sessions);
    }
    if (!m_model->setOverview(std::move(overview), keepOrder))
        m_table->fitToContents();
    // Until the user selects a row, Enter opens the most urgent one.
    if (QItemSelectionModel *selection = m_table->selectionModel(); !selection->hasSelection()) {
        m_table->setAutoScroll(false);
        selection->setCurrentIndex(m_model->index(0, 0), QItemSelectionModel::NoUpdate);
        m_table->setAutoScroll(true);
    }
}

void OverviewPage::openRow(int number)
{
    const OverviewRow row = m_model->at(number);
    if (m_model->isFold(number)) {
        m_model->toggleEmptyQueues();
        showOverview(false);
    } else if (row.state == OverviewRow::State::Closed) {
        Q_EMIT connectRequested(row.profileId);
    } else {
        Q_EMIT queueRequested(row.profileId, row.queue);
    }
}

void OverviewPage::followLink(int number, int item)
{
    const OverviewRow row = m_model->at(number);
    if (row.queue.isEmpty())
        Q_EMIT connectRequested(row.profileId);
    else
        Q_EMIT blockingMessageRequested(row.profileId, row.blockages[size_t(item)]);
}

} // namespace dlo
