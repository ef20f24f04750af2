// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/messages/list/letterspane.h"

#include "brokers/descriptor.h"
#include "messages/list/columnsurvey.h"
#include "session/session.h"
#include "views/common/dialogparts.h"
#include "views/common/style.h"
#include "views/messages/list/filterbar.h"
#include "views/messages/list/lettercolumns.h"
#include "views/messages/list/lettertableview.h"
#include "views/messages/list/listnotices.h"
#include "views/messages/list/liststatus.h"
#include "views/messages/list/rangebutton.h"
#include "views/messages/list/untimedoffer.h"
#include "views/common/text/visibletext.h"
#include "views/common/text/sentences.h"

#include <QGridLayout>
#include <QPushButton>
#include <QSettings>
#include <QVBoxLayout>

#include <algorithm>
#include <utility>

namespace dlo {

namespace {

using namespace Qt::StringLiterals;

constexpr auto columnsKey = "letters/columns-4"_L1;

//! The selected queue has no dead letters, but is not empty of failures.
std::optional<sentences::Message> whyNotListed(Session &session)
{
    const QString queue = session.loader().query().queue.value_or(QString());
    if (!session.client() || session.info().capabilities.deadLetterQueues)
        return std::nullopt;
    const auto errors = session.client()->lookupErrors();
    return errors.contains(queue) ? std::optional(sentences::ofError(errors.value(queue))) : std::nullopt;
}

} // namespace

LettersPane::LettersPane(QSettings &settings, QWidget *parent)
    : QWidget(parent)
    , m_settings(settings)
    , m_filter(new FilterBar(settings, this))
    , m_range(new RangeButton(this))
    , m_surveyor(new ColumnSurveyor(this))
    , m_nameSurveyor(new NameSurveyor(this))
    , m_table(new LetterTableView(this))
    , m_empty(wrappedLabel("lettersEmpty"_L1, this))
    , m_untimed(new UntimedOffer(this))
    , m_clear(plainButton("lettersClearFilter", tr("Clear fil&ter"), this))
    , m_notices(new ListNotices(this))
    , m_status(new ListStatus(this))
{
    setObjectName(u"lettersPane"_s);
    build();
    setUpDelay(m_summaryDelay, std::chrono::milliseconds(0), this, [this] {
        updateEmptyText();
        countSelection();
        m_status->setFilterTooLong(m_filter->isTooLong());
        m_status->updateUi();
        chooseLetter();
        Q_EMIT shownChanged();
    });
    connect(m_filter, &FilterBar::applied, &m_summaryDelay, qOverload<>(&QTimer::start));
    connect(m_filter, &FilterBar::left, this, &LettersPane::focusList);
    connect(m_table, &LetterTableView::selectionMoved, this, [this] {
        m_selectionMoved = true;
        m_summaryDelay.start();
    });
    connect(m_surveyor, &ColumnSurveyor::surveyed, &m_table->columns(), &LetterColumns::setSurvey);
    connect(m_nameSurveyor, &NameSurveyor::surveyed, &m_table->columns(), &LetterColumns::setNames);
    connect(m_untimed, &UntimedOffer::accepted, this, [this] { m_table->setFocus(Qt::OtherFocusReason); });
    connect(m_table, &LetterTableView::editRequested, this, [this] {
        chooseLetter(); // a double click comes before the delayed look at the selection
        Q_EMIT editRequested();
    });
    connect(m_table, &LetterTableView::shortcutPending, this, [this] {
        if (m_selectionMoved) // queued keys arrive before the timer, and must act on the new selection
            chooseLetter();
    });
    connect(m_table, &LetterTableView::columnsChanged, this, &LettersPane::saveColumns);
    connect(m_table, &LetterTableView::filterRequested, m_filter, &FilterBar::focusLine);
    connect(m_clear, &QPushButton::clicked, this, [this] {
        clearFilter();
        focusList();
    });
    connect(m_notices, &ListNotices::rebindRequested, this, &LettersPane::rebindRequested);
    connect(m_notices, &ListNotices::retryRequested, this, &LettersPane::retryRequested);
    m_table->columns().restore(settings.value(columnsKey).toByteArray());
    setSession(nullptr);
}

void LettersPane::build()
{
    m_filter->prepend(m_range, 0);
    m_empty->setAlignment(Qt::AlignCenter);
    m_clear->setAccessibleName(tr("Clear filter"));
    m_clear->hide();
    QPushButton *everywhere = plainButton("lettersSearchEverywhere"_L1, tr("Search everywhere"), this);
    everywhere->hide();
    setTabOrder(m_clear, everywhere);
    connect(everywhere, &QPushButton::clicked, this, [this] {
        if (m_session)
            Q_EMIT m_filter->searchEverywhereRequested(m_session->letters().filter());
    });
    connect(this, &LettersPane::shownChanged, everywhere, [this, everywhere] {
        // The row below a pasted list has this button already.
        everywhere->setVisible(m_session && !m_clear->isHidden() && !m_session->letters().filter().isEmpty()
                               && m_filter->findChild<QWidget *>("filterList"_L1)->isHidden());
    });

    // On top of the table, so that the table keeps the focus while a list is read again. Not inside it: screen readers
    // see only the cells of a table.
    m_empty->setAttribute(Qt::WA_TransparentForMouseEvents);
    auto *overlay = new QVBoxLayout;
    overlay->setContentsMargins(style::largeGap, style::rowHeight(font()) + style::smallGap, style::largeGap,
                                style::smallGap);
    overlay->addStretch();
    overlay->addWidget(m_empty);
    overlay->addWidget(m_untimed, 0, Qt::AlignHCenter);
    overlay->addWidget(m_clear, 0, Qt::AlignHCenter);
    overlay->addWidget(everywhere, 0, Qt::AlignHCenter);
    overlay->addStretch();
    auto *layers = new QGridLayout;
    layers->addWidget(m_table, 0, 0);
    layers->addLayout(overlay, 0, 0);
    auto *column = innerColumn(this, 0);
    column->addWidget(m_filter);
    column->addLayout(layers, 1);
    column->addWidget(m_notices);
    column->addWidget(m_status);
}

void LettersPane::showEvent(QShowEvent *event)
{
    QWidget::showEvent(event);
    if (m_notices->parentWidget() != this)
        layout()->addWidget(m_notices);
}

void LettersPane::openRangeChoices()
{
    m_range->openChoices();
}

void LettersPane::setSession(Session *session)
{
    if (m_session) {
        m_session->disconnect(this);
        m_session->loader().disconnect(this);
        m_session->letters().disconnect(this);
    }
    m_session = session;
    m_chosen.reset();
    m_selected = 0;
    LetterTableModel *letters = session ? &session->letters() : nullptr;
    m_table->setLetters(letters);
    m_filter->setLetters(letters);
    m_table->columns().setSurvey({});
    m_surveyor->setLetters(nullptr); // the same list is surveyed again too
    m_surveyor->setLetters(letters);
    m_nameSurveyor->setLetters(letters);
    m_untimed->setSession(session);
    m_notices->setSession(session);
    m_status->setSession(session);
    m_range->setSession(session);
    if (session) {
        m_table->columns().setBroker(descriptorFor(session->profile().kind));
        connect(session, &Session::stateChanged, this, &LettersPane::updateColumns);
        connect(session, &Session::dataChanged, this, &LettersPane::updateColumns);
        connect(&session->loader(), &LetterLoader::changed, this, &LettersPane::updateColumns);
        updateColumns();
        connect(session, &Session::stateChanged, &m_summaryDelay, qOverload<>(&QTimer::start));
        connect(&session->loader(), &LetterLoader::changed, &m_summaryDelay, qOverload<>(&QTimer::start));
        for (const auto changed : {&LetterTableModel::orderChanged, &LetterTableModel::totalChanged,
                                   &LetterTableModel::earlyShown, &LetterTableModel::busyChanged})
            connect(&session->letters(), changed, &m_summaryDelay, qOverload<>(&QTimer::start));
    }
    m_summaryDelay.start();
}

void LettersPane::focusList()
{
    m_filter->apply();
    m_table->setFocus(Qt::OtherFocusReason);
    if (!m_table->currentIndex().isValid() && m_table->model() && m_table->model()->rowCount() > 0)
        m_table->setCurrentIndex(m_table->model()->index(0, 0)); // selectRow() does nothing from right to left
}

void LettersPane::selectFirst()
{
    if (!m_session || m_session->letters().rowCount() == 0)
        return;
    m_table->selectionModel()->setCurrentIndex(m_session->letters().index(0, 0),
                                               QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
    m_table->scrollToTop();
}

void LettersPane::showLetter(const LetterKey &key)
{
    const int row = m_session ? m_session->letters().rowOf(key) : -1;
    if (row < 0)
        return;
    const QModelIndex index = m_session->letters().index(row, 0);
    m_table->selectionModel()->setCurrentIndex(index, QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
    m_table->scrollTo(index);
    chooseLetter();
}

void LettersPane::showFailedBetween(qint64 from, qint64 to, qint64 arrivals)
{
    m_untimed->setArrivals(from, to, arrivals);
    m_summaryDelay.start();
    m_filter->setFailedBetween(std::pair(from, to));
    if (m_session && m_session->loader().state() == LetterLoader::State::Complete && m_session->loader().readAt() < to)
        m_session->loader().refresh(); // the spike is newer than the list
    if (isVisible())
        focusList();
}

void LettersPane::filterBy(const QString &line)
{
    m_filter->setLine(line);
    focusList();
}

void LettersPane::clearFilter()
{
    m_filter->setFailedBetween(std::nullopt);
    m_filter->setText({});
}

void LettersPane::updateColumns()
{
    if (m_session->state() != Session::State::Ready)
        return;
    const bool ofQueues = m_session->policy().hasDlqs();
    const LetterQuery &query = m_session->loader().query();
    const auto groups = std::ranges::count(m_session->catalogue().groups(), query.queue, &ConsumerGroup::queue);
    m_table->columns().setOfQueues(ofQueues);
    // Where DLQs are queues of their own, the Queue column also names each message's source.
    m_table->columns().setScope({.oneQueue = query.queue && !ofQueues,
                                 .oneGroup = query.group || (query.queue && groups == 1),
                                 .withHandled = query.range.states != StateFilter::Open});
    QList<int> absent;
    if (!m_session->policy().exists(Ability::ListGroups))
        absent << LetterTableModel::Group;
    if (m_session->policy().partitionKind() == PartitionKind::None)
        absent << LetterTableModel::Partition;
    if (ofQueues)
        absent << LetterTableModel::TransactionId;
    const bool hasTopics = m_session->policy().partitionKind() == PartitionKind::Number;
    if (!hasTopics)
        absent << LetterTableModel::Key;
    m_session->letters().setHasTopics(hasTopics);
    m_session->letters().setCountsOnlyReceives(m_session->policy().countsOnlyReceives());
    m_table->columns().setAbsent(absent);
    m_table->columns().setHasHeaders(m_session->policy().hasHeaders());
    m_session->letters().setPartitionTitle(descriptorFor(m_session->profile().kind).vocabulary().partition);
}

QString LettersPane::emptyText() const
{
    if (!m_session)
        return tr("Open a connection to see its dead letters.");
    if (m_session->state() == Session::State::Connecting)
        return tr("Connecting to %1…").arg(visible(m_session->profile().name));
    if (m_session->state() == Session::State::Failed)
        return tr("Could not connect to %1.").arg(visible(m_session->profile().name));
    if (m_session->letters().total() > 0 && m_session->letters().failedBetween())
        return tr("No matches in this time range.");
    if (m_session->letters().total() > 0)
        return tr("No matches.");
    switch (m_session->loader().state()) {
    case LetterLoader::State::Loading:
        return tr("Loading messages…");
    case LetterLoader::State::Complete:
        if (m_session->loader().unreadable() > 0)
            return tr("The broker returned messages, but none of them is readable.");
        if (!m_session->loader().hasWholeRange())
            return tr("The DLQ has messages, but none could be retrieved right now.");
        if (const ReadRange &range = m_session->loader().query().range; range.since || range.until)
            return tr("No matches in this time range.");
        if (const auto why = whyNotListed(*m_session))
            return why->what + u' ' + why->next;
        if (m_session->loader().query().range.states == StateFilter::Handled)
            return tr("No handled dead letters.");
        if (m_session->loader().query().range.isDefault() && m_session->policy().listsHandled())
            return tr("No open dead letters.");
        return tr("No dead letters.");
    case LetterLoader::State::Failed:
        return tr("Could not load the messages.");
    case LetterLoader::State::Held:
        return m_session->loader().isDeferred() ? tr("The messages have not been loaded.")
                                                : tr("Messages have not been read yet. See the notice below.");
    case LetterLoader::State::Stopped:
        return tr("Loading was stopped. Press F5 to load the messages.");
    case LetterLoader::State::Idle:
        break;
    }
    return tr("Select a queue or consumer group to see its dead letters.");
}

//! Whenever it may be another one: adding up many takes a while.
void LettersPane::countSelection()
{
    if (!std::exchange(m_selectionMoved, false))
        return;
    const auto *selection = m_table->selectionModel();
    m_status->setSelection(selection ? selection->selection() : QItemSelection(), m_table->selectedCount());
}

void LettersPane::updateEmptyText()
{
    const bool empty = !m_session || m_session->letters().rowCount() == 0;
    if (const QString untimed = m_untimed->reflect(); empty)
        m_empty->setText(untimed.isEmpty() ? emptyText() : untimed);
    m_empty->setVisible(empty);
    m_table->setAccessibleDescription(empty ? m_empty->fullText() : QString());
    m_clear->setVisible(empty && m_session && m_session->letters().total() > 0);
}

void LettersPane::chooseLetter()
{
    std::optional<LetterKey> chosen;
    const int selected = m_table->selectedCount();
    if (m_session && selected == 1) {
        const QItemSelection selection = m_table->selectionModel()->selection();
        if (const auto letter = m_session->letters().letter(selection.first().top()))
            chosen = letter->key();
    }
    const bool wereSeveral = m_selected > 1;
    // A letter that vanished stays in the pane beside, which says so and keeps what was typed.
    const bool keeps = !chosen && !wereSeveral && m_table->hasVanished();
    m_selected = selected;
    if (selected > 1)
        Q_EMIT severalChosen(selected);
    else if (!keeps && (chosen != m_chosen || wereSeveral))
        Q_EMIT letterChosen(chosen);
    m_chosen = chosen;
}

void LettersPane::saveColumns()
{
    m_settings.setValue(columnsKey, m_table->columns().state());
}

} // namespace dlo
