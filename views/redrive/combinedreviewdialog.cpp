// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/redrive/combinedreviewdialog.h"

#include "views/common/dialogparts.h"
#include "views/common/namedparts.h"
#include "views/common/pill.h"
#include "views/common/style.h"
#include "views/common/theme.h"
#include "views/redrive/connectionreviewdelegate.h"
#include "views/review/planreview.h"
#include "views/review/send/causenotesview.h"
#include "views/review/send/reviewdialog.h"
#include "views/review/send/unlockdialog.h"
#include "views/common/text/plantexts.h"
#include "views/common/text/sentences.h"
#include "views/common/text/visibletext.h"
#include "views/review/rememberform.h"
#include "views/review/send/preflightpanel.h"

#include <QListView>
#include <QPushButton>
#include <QScopedValueRollback>
#include <QScreen>
#include <QStackedWidget>
#include <QStandardItemModel>
#include <QVBoxLayout>
#include <QCheckBox>
#include <QLineEdit>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

ConnectionReview::Status CombinedReviewDialog::Row::currentStatus() const
{
    if (item->checkState() != Qt::Checked)
        return {ConnectionReview::State::LeftOut, CombinedReviewDialog::tr("Not selected.")};
    return connection->status();
}

CombinedReviewDialog::CombinedReviewDialog(const std::vector<ConnectionReview *> &reviews, const QString &title,
                                           QWidget *parent)
    : ConfirmationDialog(parent)
    , m_model(new QStandardItemModel(this))
    , m_list(namedWidget<QListView>("combinedConnections"_L1, tr("Parts of the review"), this))
    , m_pages(new QStackedWidget(this))
    , m_reason(wrappedLabel("combinedReason"_L1, m_pages))
    , m_counts(elidedLabel("combinedCounts"_L1, this))
    , m_whyNot(elidedLabel("combinedWhyNot"_L1, this))
    , m_unlock(plainButton("combinedUnlock"_L1, {}, this))
    , m_confirm(new QPushButton(this))
{
    setObjectName("combinedDialog"_L1);
    setWindowTitle(title);
    for (ConnectionReview *review : reviews)
        addRow(review);
    buildLayout();
    select(m_rows.front());
    connect(m_list->selectionModel(), &QItemSelectionModel::currentChanged, this, [this](const QModelIndex &index) {
        m_selected = size_t(std::max(0, index.row()));
        refresh();
    });
    connect(m_model, &QStandardItemModel::itemChanged, this, &CombinedReviewDialog::refresh);
    connect(m_unlock, &QPushButton::clicked, this, [this] {
        m_list->setFocus(); // the button may disappear, and its focus must not pass to the confirming one
        if (const Row *row = findRow(&Row::isLocked); row && row->connection->session()) {
            select(*row);
            (new UnlockDialog(row->connection->session(), this))->open();
        }
    });
    setFinalCheck([this] { return isUpToDate(); });
    refresh();
}

void CombinedReviewDialog::buildLayout()
{
    constexpr QSize preferredSize(1260, 660);
    constexpr QSize windowFrame(0, 48);
    m_list->setModel(m_model);
    m_list->setItemDelegate(new ConnectionReviewDelegate(m_list));
    m_list->setEditTriggers(QAbstractItemView::NoEditTriggers);
    m_list->setFrameShape(QFrame::NoFrame);
    m_list->setFixedWidth((m_rows.front().connection->found().title.isEmpty() ? 11 : 14) * style::rowHeight(font()));
    m_reason->setAlignment(Qt::AlignCenter);
    m_pages->addWidget(m_reason);
    style::setFont(m_counts, style::Text::PaneTitle);
    m_confirm->setProperty(theme::primary, true);

    auto *body = new QHBoxLayout;
    auto *side = new QWidget(this);
    style::setPageBackground(side);
    innerColumn(side, 0)->setContentsMargins(style::paneMargins);
    side->layout()->addWidget(m_list);
    body->addWidget(side);
    body->addWidget(m_pages, 1);
    auto *divider = new QFrame(this);
    divider->setFrameStyle(int(QFrame::HLine) | int(QFrame::Sunken));
    auto *footer = new QHBoxLayout;
    footer->setContentsMargins(style::largeGap, style::gap, style::largeGap, style::gap);
    footer->setSpacing(style::gap);
    m_whyNot->setAlignment(Qt::AlignTrailing | Qt::AlignVCenter);
    footer->addWidget(m_counts, 3);
    footer->addWidget(m_whyNot, 4);
    footer->addWidget(m_unlock);
    footer->addWidget(buttonRow(u"combined"_s, m_confirm, true));
    QVBoxLayout *column = innerColumn(this, 0);
    column->addLayout(body, 1);
    column->addWidget(divider);
    column->addLayout(footer);
    resize(preferredSize.boundedTo(
        screen()->availableSize().expandedTo(parentWidget() ? parentWidget()->size() : QSize()) - windowFrame));
}

void CombinedReviewDialog::addRow(ConnectionReview *connection)
{
    connection->setParent(this);
    auto *item = new QStandardItem(connection->found().title.isEmpty() ? visible(connection->name())
                                                                       : connection->found().title);
    item->setCheckable(true);
    item->setCheckState(Qt::Checked);
    // The text of a cause needs the room.
    if (const auto environment = connection->environment();
        environment && (connection->found().title.isEmpty() || environment == Environment::Production))
        item->setData(int(*environment), ConnectionReviewDelegate::EnvironmentRole);
    item->setData(plantexts::number(std::ssize(connection->letters())), ConnectionReviewDelegate::CountRole);
    m_model->appendRow(item);
    m_rows.push_back({connection, item});
    connect(connection, &ConnectionReview::reviewCreated, this, [this, connection] { addPage(*connection); });
    connect(connection, &ConnectionReview::changed, this, &CombinedReviewDialog::refresh);
}

void CombinedReviewDialog::addPage(const ConnectionReview &connection)
{
    ReviewDialog *page = connection.review()->dialog();
    // The review's tab order is a ring that begins with its footer.
    QWidgetList stops;
    QWidget *first = &page->causes();
    for (QWidget *each = first->nextInFocusChain(); each != first; each = each->nextInFocusChain()) {
        if ((each->focusPolicy() & Qt::TabFocus) && !each->focusProxy())
            stops += each;
    }
    page->embedIn(m_pages);
    // QDialog::hide() does not set this in Qt 6.8, so the layout would show every page.
    page->hide();
    page->setAttribute(Qt::WA_WState_ExplicitShowHide);
    m_pages->addWidget(page);
    for (QWidget *previous = m_list; QWidget * stop : std::as_const(stops))
        setTabOrder(std::exchange(previous, stop), stop);
    connect(&page->causes(), &CauseNotesView::changed, this, &CombinedReviewDialog::refresh);
    const auto share = [this, &connection] { shareFields(connection); };
    connect(&page->reason(), &QLineEdit::textEdited, this, share);
    connect(&connection.review()->rememberForm()->box(), &QCheckBox::clicked, this, share);
}

//! One new decision about a cause on several connections is entered once.
void CombinedReviewDialog::shareFields(const ConnectionReview &source)
{
    const FoundLetters &found = source.found();
    for (const Row &row : m_rows) {
        const PlanReview *other = row.connection->review();
        if (!other || row.connection == &source || found.title.isEmpty() || found.decided
            || row.connection->found().title != found.title)
            continue;
        other->dialog()->reason().setText(source.review()->dialog()->reason().text());
        other->rememberForm()->box().setChecked(source.review()->rememberForm()->box().isChecked());
    }
}

void CombinedReviewDialog::select(const Row &row)
{
    m_list->setCurrentIndex(row.item->index());
}

const CombinedReviewDialog::Row *CombinedReviewDialog::findRow(bool (Row::*condition)() const) const
{
    if ((m_rows[m_selected].*condition)())
        return &m_rows[m_selected];
    const auto found = std::ranges::find_if(m_rows, condition);
    return found == m_rows.end() ? nullptr : &*found;
}

void CombinedReviewDialog::refresh()
{
    if (m_isRefreshing)
        return;
    const QScopedValueRollback refreshing(m_isRefreshing, true);
    for (Row &row : m_rows) { // a DLQ's deletes come before its other rows
        row.status = row.currentStatus();
        passOnDeletes(row);
    }
    for (const Row &row : m_rows)
        showRow(row);
    showPage();
    showFooter();
}

void CombinedReviewDialog::passOnDeletes(const Row &deleting)
{
    const FoundLetters &found = deleting.connection->found();
    if (!found.decided || !found.decided->deletes())
        return;
    const PlanReview *review = deleting.connection->review();
    PlannedLetters deleted;
    if (deleting.isChecking() || deleting.isLocked())
        deleted = PlannedLetters::of(found.letters); // what the check usually finds
    else if (review && deleting.status.ready > 0)
        deleted = review->dialog()->preflight().planCheck()->letters();
    for (const Row &row : m_rows) {
        const FoundLetters &other = row.connection->found();
        if (&row != &deleting && other.connection == found.connection
            && other.letters.front().queue() == found.letters.front().queue())
            row.connection->setDeletedFirst(deleted);
    }
}

void CombinedReviewDialog::showRow(const Row &row) const
{
    const ConnectionReview::Status &status = row.status;
    const qsizetype all = std::ssize(row.connection->letters());
    QString verdict = row.isChecking() ? tr("Checking…") : tr("Left out");
    QString detail = row.connection->found().subtitle; // the page of a cause gives the reason
    if (row.isLocked()) // The footer gives the reason, once.
        verdict = std::ranges::all_of(m_rows, &Row::isLocked) ? QString() : tr("Locked");
    else if (detail.isEmpty() || (row.connection->review() && !status.reason.isEmpty()))
        detail = status.reason;
    auto tone = row.isChecking() || row.item->checkState() != Qt::Checked ? pill::Tone::Neutral : pill::Tone::Warning;
    if (status.state == ConnectionReview::State::Ready) {
        QStringList parts;
        if (status.warnings > 0)
            parts += tr("%Ln warning(s)", nullptr, int(status.warnings));
        if (status.ready < all)
            parts += tr("%1 left out").arg(plantexts::number(all - status.ready));
        tone = parts.isEmpty() ? pill::Tone::Healthy : pill::Tone::Warning;
        verdict = parts.isEmpty() ? tr("Dry run passed") : parts.join(u" · "_s);
        if (detail.isEmpty() && !row.connection->review()->dialog()->causes().isHidden())
            detail = tr("There are notes on the failure causes.");
    }
    row.item->setData(verdict, ConnectionReviewDelegate::VerdictRole);
    row.item->setData(int(tone), ConnectionReviewDelegate::ToneRole);
    row.item->setData(detail, ConnectionReviewDelegate::DetailRole);
    const auto environment = row.connection->environment();
    QStringList spoken{row.item->text(), environment ? sentences::environment(*environment) : QString(),
                       tr("%Ln message(s)", nullptr, int(all)), verdict, detail};
    spoken.removeAll(QString());
    row.item->setAccessibleText(spoken.join(u", "_s));
    row.item->setToolTip(PlainLabel::literalToolTip(row.item->accessibleText()));
}

void CombinedReviewDialog::showPage()
{
    const Row &row = m_rows[m_selected];
    m_reason->setText(row.isLocked() ? QString() : row.status.reason);
    if (const PlanReview *review = row.connection->review())
        m_pages->setCurrentWidget(review->dialog());
    else
        m_pages->setCurrentWidget(m_reason);
}

void CombinedReviewDialog::showFooter()
{
    qsizetype redriven = 0;
    qsizetype discarded = 0;
    qsizetype checking = 0;
    qsizetype leftOut = 0;
    for (const Row &row : m_rows) {
        (row.status.removes ? discarded : redriven) += row.status.ready;
        (row.isChecking() ? checking : leftOut) += std::ssize(row.connection->letters()) - row.status.ready;
    }
    const qsizetype ready = redriven + discarded;
    QStringList counts{
        tr("%1 of %2 ready").arg(plantexts::number(ready), plantexts::number(ready + checking + leftOut))};
    if (checking > 0)
        counts += tr("%1 being checked").arg(plantexts::number(checking));
    if (leftOut > 0)
        counts += tr("%1 left out").arg(plantexts::number(leftOut));
    m_counts->setText(counts.join(u" · "_s));

    const Row *locked = findRow(&Row::isLocked);
    m_whyNot->setText(locked ? locked->status.reason : QString());
    m_unlock->setVisible(locked != nullptr);
    if (locked) {
        QString name
            = fontMetrics().elidedText(visible(locked->connection->name()), Qt::ElideMiddle, m_list->width() / 2);
        m_unlock->setText(tr("Unlock %1…").arg(name.replace(u'&', u"&&"_s)));
    }
    const bool deletes = std::ranges::any_of(m_rows, [](const Row &row) {
        return row.status.removes && row.connection->session() && !row.connection->session()->policy().marksHandled();
    });
    if (ready + checking == 0 && !m_rows.front().connection->found().title.isEmpty())
        m_confirm->setText(tr("Run"));
    else if (discarded == 0)
        m_confirm->setText(tr("Redrive %Ln message(s)", nullptr, int(redriven + checking)));
    else if (redriven + checking == 0)
        m_confirm->setText(deletes ? tr("Delete %Ln message(s)", nullptr, int(discarded))
                                   : tr("Discard %Ln message(s)", nullptr, int(discarded)));
    else
        m_confirm->setText((deletes ? tr("Redrive %1 and delete %2") : tr("Redrive %1 and discard %2"))
                               .arg(plantexts::number(redriven + checking), plantexts::number(discarded)));
    m_confirm->setEnabled(ready > 0 && checking == 0);
}

//! A lock can expire without a signal, as when the computer sleeps.
bool CombinedReviewDialog::isUpToDate()
{
    if (std::ranges::all_of(m_rows, [](const Row &row) { return row.status == row.currentStatus(); }))
        return true;
    for (const Row &row : m_rows)
        row.connection->refresh();
    m_whyNot->setText(tr("A connection has changed. Nothing was sent."));
    return false;
}

qsizetype CombinedReviewDialog::notStartedCount() const
{
    qsizetype count = 0;
    for (const Row &row : m_rows) {
        if (row.status.ready == 0 && row.item->checkState() == Qt::Checked)
            count += std::ssize(row.connection->letters());
    }
    return count;
}

std::vector<ConnectionReview *> CombinedReviewDialog::included() const
{
    std::vector<ConnectionReview *> connections;
    for (const Row &row : m_rows) {
        if (row.status.ready > 0)
            connections.push_back(row.connection);
    }
    return connections;
}

} // namespace dlo
