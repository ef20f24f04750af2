// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/overview/causelist.h"

#include "core/displaytime.h"
#include "masking/displaymask.h"
#include "session/decisionstore.h"
#include "views/causes/causetable.h"
#include "views/common/dialogparts.h"
#include "views/common/plainlabel.h"
#include "views/common/pointerhold.h"
#include "watch/overviewsource.h"

#include <QDesktopServices>
#include <QMenu>
#include <QScrollBar>
#include <QVBoxLayout>

using namespace Qt::StringLiterals;

namespace dlo {

CauseList::CauseList(const QString &name, OverviewSource &source, QWidget *parent)
    : QWidget(parent)
    , m_source(source)
    , m_model(new CauseListModel(this))
    , m_table(new CauseTable(*m_model, *m_model, CauseTable::Layout::Overview, this))
    , m_empty(wrappedLabel("causeListEmpty"_L1, this, tr("No dead letters.")))
    , m_hold(new PointerHold(m_table))
    , m_menu(new QMenu(this))
{
    m_table->setObjectName(name);
    setFocusProxy(m_table);
    innerColumn(this, 0)->addWidget(m_table);
    m_empty->setAlignment(Qt::AlignCenter);
    (new QVBoxLayout(m_table->viewport()))->addWidget(m_empty);
    buildMenu();

    connect(m_table, &CauseTable::rowRequested, m_table, &CauseTable::setHighlighted);
    connect(m_table, &CauseTable::rowEntered, this, &CauseList::open);
    connect(m_table, &CauseTable::stepRequested, this, &CauseList::takeStep);
    connect(m_table, &CauseTable::noteRequested, this,
            [this] { request(CauseRequest::Kind::EditNote, m_table->currentIndex().row()); });
    connect(m_table, &CauseTable::ticketRequested, this,
            [this](int row) { QDesktopServices::openUrl(m_model->noteAt(row).ticketUrl().value_or(QUrl())); });
    connect(m_hold, &PointerHold::heldChanged, this, &CauseList::refresh);
    connect(&source, &OverviewSource::changed, this, &CauseList::refresh);
    connect(DisplayTime::notifier(), &DisplayTime::zoneChanged, this, &CauseList::refresh);
    connect(&DisplayMask::instance(), &DisplayMask::changed, this, &CauseList::refresh);
}

void CauseList::buildMenu()
{
    using enum CauseRequest::Kind;
    m_menu->setObjectName(u"causeListMenu"_s);
    const auto add = [this](CauseRequest::Kind kind, QLatin1StringView name, const QString &text) {
        m_actions[kind] = m_menu->addAction(text, this, [this, kind] { request(kind, m_model->rowOf(m_menuRow)); });
        m_actions[kind]->setObjectName(name);
    };
    add(ShowMessages, "causeListShow"_L1, tr("Show &messages"));
    add(Review, "causeListReview"_L1, tr("Re&view decision…"));
    m_menu->addSeparator();
    add(Redrive, "causeListRedrive"_L1, tr("&Redrive…"));
    add(Fix, "causeListFix"_L1, tr("Fi&x and redrive…"));
    add(Delete, "causeListDelete"_L1, tr("&Delete…"));
    add(Wait, "causeListWait"_L1, tr("&Wait…"));
    m_menu->addSeparator();
    add(EditNote, "causeListNote"_L1, tr("Decision and &note…"));
    add(Forget, "causeListForget"_L1, tr("&Forget decision…"));
    connect(m_menu, &QMenu::aboutToShow, this, &CauseList::updateMenu);
    m_table->setContextMenuPolicy(Qt::CustomContextMenu);
    connect(m_table, &QWidget::customContextMenuRequested, this, [this](const QPoint &at) {
        if (const int row = m_table->currentIndex().row();
            row >= 0 && m_model->at(row).kind == CauseListModel::Row::Kind::Cause)
            m_menu->popup(m_table->viewport()->mapToGlobal(at));
    });
}

void CauseList::updateMenu()
{
    using enum CauseRequest::Kind;
    const int row = m_table->currentIndex().row();
    const OverviewCause cause = row < 0 ? OverviewCause() : m_model->at(row).cause;
    const auto decision = cause.parts.empty() ? std::nullopt : cause.parts.front().share.decision;
    m_menuRow = cause.id;
    for (const auto kind : {ShowMessages, Redrive, Fix, Delete, Wait})
        m_actions[kind]->setEnabled(cause.count > 0);
    m_actions[Review]->setVisible(cause.count > 0 && decision && decision->kind != Decision::Kind::Wait);
    m_actions[EditNote]->setEnabled(!cause.parts.empty());
    m_actions[Forget]->setVisible(decision || (cause.knownFix && !cause.knownFix->name.isEmpty()));
    m_actions[Forget]->setText(decision ? tr("&Forget decision…") : tr("&Forget saved fix…"));
}

void CauseList::setConnection(const QString &profileId)
{
    if (std::exchange(m_profileId, profileId) != profileId)
        refresh();
}

void CauseList::setColours(CauseRows::Colours colours)
{
    m_model->setColours(std::move(colours));
}

void CauseList::updateColours()
{
    m_table->viewport()->update();
}

void CauseList::showEvent(QShowEvent *event)
{
    QWidget::showEvent(event);
    m_source.changes().noteStore().sync(); // a command may have decided something
    refresh();
}

void CauseList::refresh()
{
    if (!isVisible() || window()->isMinimized())
        return;
    Overview overview = m_source.overview();
    std::erase_if(overview.rows,
                  [this](const OverviewRow &row) { return !m_profileId.isEmpty() && row.profileId != m_profileId; });
    auto causes = m_source.causes(overview.rows);
    std::erase_if(causes, [this](const OverviewCause &cause) { return !m_profileId.isEmpty() && cause.parts.empty(); });

    const QModelIndex current = m_table->currentIndex();
    const QString id = current.isValid() ? m_model->at(current.row()).id : QString();
    const bool wasHighlighted = m_table->highlighted() >= 0;
    const int scrolled = m_table->verticalScrollBar()->value();
    m_model->setOverview(overview, std::move(causes), m_hold->isHeld());
    const bool isEmpty
        = std::ranges::all_of(overview.rows, [](const OverviewRow &row) { return row.depth == 0 || row.isLiveQueue; });
    m_empty->setVisible(m_model->rowCount() == 0 && isEmpty && overview.checkedConnections > 0);
    if (m_table->currentIndex().isValid())
        return;
    // Until the user moves, Enter and Space act on the most urgent row.
    const int row = wasHighlighted ? m_model->rowOf(id) : -1;
    m_table->selectionModel()->setCurrentIndex(m_model->index(std::max(row, 0), 0), QItemSelectionModel::NoUpdate);
    m_table->setHighlighted(row);
    m_table->doItemsLayout();
    m_table->verticalScrollBar()->setValue(scrolled);
}

void CauseList::open(int row)
{
    if (m_model->at(row).cause.count > 0)
        request(CauseRequest::Kind::ShowMessages, row);
    else if (m_model->at(row).kind == CauseListModel::Row::Kind::Connection
             && m_model->at(row).item.tone == pill::Tone::Warning)
        Q_EMIT queueRequested(QString(m_model->at(row).profileId), {}); // which shows the error
    else
        takeStep(row);
}

void CauseList::takeStep(int row)
{
    using enum CauseListModel::Row::Kind;
    const CauseListModel::Row shown = m_model->at(row);
    switch (shown.kind) {
    case Connection:
        return Q_EMIT connectRequested(shown.profileId);
    case Blockage:
        return Q_EMIT blockingMessageRequested(shown.profileId, shown.blockage.value_or(dlo::Blockage()));
    case Unread:
        return Q_EMIT readRequested(m_profileId);
    case Queue:
        if (!shown.profileId.isEmpty())
            Q_EMIT queueRequested(shown.profileId, shown.queue);
        return;
    case Cause:
        return request(CauseListModel::nextStep(shown.cause), row);
    case DecidedHeading:
        return Q_EMIT requested({CauseRequest::Kind::Review, m_model->decided()});
    case Fold:
        m_model->toggleFold();
        return refresh();
    case WaitingHeading:
        break;
    }
}

void CauseList::request(CauseRequest::Kind kind, int row)
{
    if (row >= 0 && (!m_model->at(row).cause.parts.empty() || kind == CauseRequest::Kind::Forget))
        Q_EMIT requested({kind, {m_model->at(row).cause}});
}

} // namespace dlo
