// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/window/queuepage.h"

#include "views/common/dialogparts.h"
#include "views/common/namedparts.h"
#include "views/window/panesizes.h"

#include <QBoxLayout>
#include <QSplitter>
#include <QTabBar>
#include <QTabWidget>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

enum QueueTab
{
    SummaryTab,
    MessagesTab,
    ConsumerGroupsTab
};

//! Takes the height of \a other, even while that is hidden.
class HeightStrut final : public QSpacerItem
{
public:
    explicit HeightStrut(const QWidget &other)
        : QSpacerItem(0, 0, QSizePolicy::Fixed, QSizePolicy::Minimum)
        , m_other(other)
    { }

    [[nodiscard]] QSize sizeHint() const override { return {0, m_other.sizeHint().height()}; }
    [[nodiscard]] QSize minimumSize() const override { return sizeHint(); }

private:
    const QWidget &m_other;
};

} // namespace

QueuePage::QueuePage(const Parts &parts, PaneSizes &sizes, QWidget *parent)
    : QWidget(parent)
    , m_parts(parts)
    , m_sizes(sizes)
    , m_columns(namedWidget<QSplitter>("messageSplitter", this))
    , m_column(new QVBoxLayout(new QWidget(m_columns)))
    , m_tabs(namedWidget<QTabWidget>("centreTabs", this))
    , m_summaryRows(new QSplitter(Qt::Vertical, this))
    , m_tools(new QWidget(this))
{
    setObjectName(u"queuePage"_s);
    m_column->addLayout(buildHeading());
    m_tabs->setDocumentMode(true);
    m_tabs->tabBar()->setAccessibleName(tr("Views of the queue"));
    m_tabs->addTab(buildSummary(), tr("Summary"));
    m_tabs->addTab(parts.list, tr("Messages"));
    parts.consumerGroups->setParent(nullptr); // so that it follows the tab bar in the tab order
    m_tabs->addTab(parts.consumerGroups, tr("Consumer groups"));
    m_column->setContentsMargins(style::pageMargins);
    m_column->setSpacing(style::smallGap);
    m_column->addWidget(m_tabs, 1);

    m_columns->setChildrenCollapsible(false);
    m_columns->addWidget(parts.message);
    innerColumn(this, 0)->addWidget(m_columns);

    connect(m_columns, &QSplitter::splitterMoved, this,
            [this] { m_sizes.messageShare = double(m_parts.message->width()) / width(); });
    connect(m_summaryRows, &QSplitter::splitterMoved, this,
            [this] { m_sizes.chartShare = double(m_parts.chart->height()) / height(); });
    connect(m_tabs, &QTabWidget::currentChanged, this, &QueuePage::arrange);
    connect(m_tabs, &QTabWidget::currentChanged, this, &QueuePage::tabChanged);
    arrange();
}

QWidget *QueuePage::buildSummary()
{
    m_summaryRows->setObjectName(u"summarySplitter"_s);
    m_summaryRows->setChildrenCollapsible(false);
    m_summaryRows->addWidget(m_parts.chart);
    m_summaryRows->addWidget(m_parts.causes);
    m_summaryRows->setStretchFactor(1, 1); // A line that appears below the causes must not move them.
    // Opening this tab must not shrink the docks below it.
    m_summaryRows->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Ignored);
    auto *summary = namedWidget<QWidget>("summaryPage", this);
    QVBoxLayout *column = innerColumn(summary, style::smallGap);
    column->addSpacing(style::gap);
    column->addWidget(m_summaryRows, 1);
    column->addWidget(m_parts.summaryFooter);
    return summary;
}

QBoxLayout *QueuePage::buildHeading()
{
    innerColumn(m_tools, 0)->addWidget(m_parts.chartTools);
    auto *row = new QHBoxLayout;
    row->addWidget(m_parts.heading, 1);
    row->addWidget(m_tools);
    row->addItem(new HeightStrut(*m_tools));
    return row;
}

QWidget *QueuePage::content(Pane pane) const
{
    switch (pane) {
    case Pane::Depth:
        return m_parts.chart;
    case Pane::Causes:
        return m_parts.causes;
    case Pane::Messages:
        return m_parts.list;
    case Pane::Message:
        return m_parts.message;
    case Pane::ConsumerGroups:
        return m_parts.consumerGroups;
    default:
        return nullptr;
    }
}

void QueuePage::showTabOf(Pane pane)
{
    if (pane == Pane::Messages || pane == Pane::Message)
        m_tabs->setCurrentIndex(MessagesTab);
    else if (pane == Pane::ConsumerGroups && m_tabs->isTabVisible(ConsumerGroupsTab))
        m_tabs->setCurrentIndex(ConsumerGroupsTab);
    else
        m_tabs->setCurrentIndex(SummaryTab);
}

void QueuePage::setHasConsumerGroups(bool has)
{
    if (!has && m_tabs->currentIndex() == ConsumerGroupsTab)
        m_tabs->setCurrentIndex(SummaryTab);
    if (has != m_tabs->isTabVisible(ConsumerGroupsTab))
        m_tabs->setTabVisible(ConsumerGroupsTab, has);
}

void QueuePage::arrange()
{
    // The wide tabs must not claim their minimum width beside the message pane.
    const int current = m_tabs->currentIndex();
    for (int tab = 0; tab < m_tabs->count(); ++tab) {
        const auto policy = tab == current ? QSizePolicy::Preferred : QSizePolicy::Ignored;
        m_tabs->widget(tab)->setSizePolicy(policy, policy);
    }
    const bool hasMessage = current == MessagesTab && m_sizes.isMessageOpen;
    if (!hasMessage)
        m_parts.message->hide();
    m_tools->setVisible(current == SummaryTab);
    m_tabs->updateGeometry();
    m_column->activate();
    m_parts.message->setVisible(hasMessage);

    const int message = qRound(width() * m_sizes.messageShare);
    m_columns->setSizes({width() - m_columns->handleWidth() - message, message});
    m_summaryRows->setSizes({qRound(height() * m_sizes.chartShare), 1});
}

void QueuePage::resizeEvent(QResizeEvent *event)
{
    QWidget::resizeEvent(event);
    arrange();
}

} // namespace dlo
