// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/list/letterspane.h"

#include "brokers/descriptor.h"
#include "core/displaytime.h"
#include "letters/columnsurvey.h"
#include "letters/selectiontally.h"
#include "session/session.h"
#include "views/causes/failurestrip.h"
#include "views/common/banner.h"
#include "views/common/dialogparts.h"
#include "views/common/fieldlimit.h"
#include "views/common/icons.h"
#include "views/common/style.h"
#include "views/list/expirynotice.h"
#include "views/list/filterbar.h"
#include "views/list/lettercolumns.h"
#include "views/list/lettertableview.h"
#include "views/list/rangebutton.h"
#include "views/list/readnotice.h"
#include "views/list/untimedoffer.h"
#include "views/text/sentences.h"
#include "views/text/timerange.h"
#include "views/text/visibletext.h"

#include <QAction>
#include <QDateTime>
#include <QGridLayout>
#include <QHBoxLayout>
#include <QLocale>
#include <QProgressBar>
#include <QPushButton>
#include <QSettings>
#include <QToolButton>
#include <QVBoxLayout>

#include <algorithm>
#include <utility>

namespace dlo {

namespace {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

constexpr auto columnsKey = "letters/columns-3"_L1; // raise the number when columns change their meaning
constexpr auto formerColumnsKey = "letters/columns-2"_L1; // only read, so that earlier releases can still use it

//! The first few of them.
QString placesOf(const std::vector<qint64> &places)
{
    constexpr size_t most = 5;
    QStringList texts;
    for (size_t i = 0; i < std::min(most, places.size()); ++i)
        texts << QLocale().toString(places[i]);
    return texts.join(u", "_s) + (places.size() > most ? u", …"_s : QString());
}

QString number(qint64 value)
{
    return QLocale().toString(value);
}

//! "12 selected", "4.0 KiB", "failed 09:40 to 09:55": what is known of them so far.
QStringList selectionSummary(qint64 selected, const SelectionTally &tally, EpochMs now)
{
    QStringList parts{LettersPane::tr("%1 selected").arg(number(selected))};
    const auto &figures = tally.figures();
    if (!tally.isComplete() || figures.letters != selected)
        return parts << LettersPane::tr("calculating…");
    parts << sentences::size(figures.bytes);
    if (!figures.oldest)
        return parts;
    return parts << LettersPane::tr("failed %1", "a time, or a range: 09:40 to 09:55")
                        .arg(figures.oldest == figures.newest
                                 ? sentences::localTime(*figures.oldest)
                                 : sentences::timeRange(*figures.oldest, *figures.newest, now));
}

} // namespace

LettersPane::LettersPane(QSettings &settings, QWidget *parent)
    : QWidget(parent)
    , m_settings(settings)
    , m_scope(elidedLabel("lettersScope"_L1, this))
    , m_filter(new FilterBar(m_scope, settings, this))
    , m_range(new RangeButton(this))
    , m_banner(hiddenBanner("lettersBanner"_L1, this))
    , m_news(hiddenBanner("lettersNews"_L1, this))
    , m_expiry(new ExpiryNotice(this))
    , m_reading(new ReadNotice(this))
    , m_tally(new SelectionTally(this))
    , m_surveyor(new ColumnSurveyor(this))
    , m_failures(new FailureStrip(settings, this))
    , m_table(new LetterTableView(this))
    , m_empty(wrappedLabel("lettersEmpty"_L1, this))
    , m_untimed(new UntimedOffer(this))
    , m_clear(new QPushButton(tr("Clear fil&ter"), this))
    , m_summary(elidedLabel("lettersSummary"_L1, this))
    , m_progress(new QProgressBar(this))
    , m_stop(new QToolButton(this))
    , m_goOn(new QToolButton(this))
    , m_retry(new QAction(tr("Retry"), this))
    , m_rebind(new QAction(tr("Rebind…"), this))
    , m_refresh(new QAction(tr("Refresh"), this))
{
    setObjectName(u"lettersPane"_s);
    m_summaryDelay.setSingleShot(true);
    m_summaryDelay.setInterval(0);
    build();
    connect(&m_summaryDelay, &QTimer::timeout, this, [this] {
        reflectEmptiness();
        countSelection();
        reflectSummary();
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
    connect(m_untimed, &UntimedOffer::accepted, this, [this] { m_table->setFocus(Qt::OtherFocusReason); });
    connect(m_tally, &SelectionTally::completed, this, &LettersPane::reflectSummary);
    connect(m_table, &LetterTableView::editRequested, this, [this] {
        chooseLetter(); // a double click comes before the delayed look at the selection
        Q_EMIT editRequested();
    });
    connect(m_table, &LetterTableView::shortcutPending, this, [this] {
        if (m_selectionMoved) // queued keys arrive before the timer, and must act on the new selection
            chooseLetter();
    });
    connect(m_table, &LetterTableView::columnsChanged, this, &LettersPane::saveColumns);
    connect(m_table, &LetterTableView::filterRequested, this, &LettersPane::focusFilter);
    connect(m_clear, &QPushButton::clicked, this, [this] {
        clearFilter();
        focusList();
    });
    connect(DisplayTime::notifier(), &DisplayTime::zoneChanged, this, &LettersPane::reflectSummary);
    connect(m_rebind, &QAction::triggered, this, &LettersPane::rebindRequested);
    connect(m_retry, &QAction::triggered, this, &LettersPane::retryRequested);
    connect(m_refresh, &QAction::triggered, this, [this] {
        if (m_session)
            m_session->refresh();
    });
    connect(m_goOn, &QToolButton::clicked, this, [this] {
        if (m_session)
            m_session->loader().resume();
    });
    connect(m_failures, &FailureStrip::rangeChosen, m_filter, &FilterBar::setFailedBetween);
    connect(m_stop, &QToolButton::clicked, this, [this] {
        if (m_session)
            m_session->loader().stop();
    });
    m_table->columns().restore(settings.value(columnsKey, settings.value(formerColumnsKey)).toByteArray());
    setSession(nullptr);
}

void LettersPane::build()
{
    m_scope->setAccessibleDescription(tr("Message list scope"));
    style::setFont(m_scope, style::Text::PaneTitle);
    m_filter->addAfterHeading(m_range);
    m_refresh->setObjectName(u"lettersRefresh"_s);
    m_empty->setAlignment(Qt::AlignCenter);
    m_clear->setObjectName(u"lettersClearFilter"_s);
    m_clear->setAccessibleName(tr("Clear filter"));
    m_clear->hide();
    m_summary->setAccessibleDescription(tr("Message list summary"));
    m_progress->setObjectName(u"lettersProgress"_s);
    m_progress->setAccessibleName(tr("Loading messages"));
    m_progress->setTextVisible(false);
    m_progress->setMaximumWidth(120);
    m_progress->setMaximumHeight(fontMetrics().height());
    m_stop->setObjectName(u"lettersStop"_s);
    m_stop->setText(tr("Stop"));
    m_stop->setIcon(lineIcon(u"stop"_s));
    m_stop->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    m_stop->setAutoRaise(true);
    m_stop->setToolTip(tr("Stop loading and keep the messages loaded so far"));
    m_stop->setAccessibleName(tr("Stop loading"));
    m_goOn->setObjectName(u"lettersGoOn"_s);
    m_goOn->setText(tr("Resume loading"));
    m_goOn->setIcon(lineIcon(u"run"_s));
    m_goOn->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    m_goOn->setAutoRaise(true);
    m_goOn->setToolTip(tr("Resume where loading stopped, without reading messages twice"));
    m_goOn->setAccessibleName(tr("Resume loading"));
    m_goOn->hide();
    m_rebind->setObjectName(u"lettersRebind"_s);
    m_retry->setObjectName(u"lettersRetry"_s);
    m_retry->setToolTip(tr("Try again"));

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
    overlay->addStretch();
    auto *layers = new QGridLayout;
    layers->addWidget(m_table, 0, 0);
    layers->addLayout(overlay, 0, 0);
    auto *below = new QHBoxLayout;
    below->setContentsMargins(8, 2, 8, 2);
    below->addWidget(m_summary, 1);
    below->addWidget(m_progress);
    below->addWidget(m_stop);
    below->addWidget(m_goOn);
    auto *column = innerColumn(this, 0);
    column->addWidget(m_filter);
    column->addWidget(m_banner);
    column->addWidget(m_news);
    column->addWidget(m_expiry);
    column->addWidget(m_reading);
    column->addWidget(m_failures);
    column->addLayout(layers, 1);
    column->addLayout(below);
}

QAction *LettersPane::rangeAction() const
{
    return m_range->menuAction();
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
    m_failedOffline = false;
    m_banner->dismiss();
    LetterTableModel *letters = session ? &session->letters() : nullptr;
    m_table->setLetters(letters);
    m_filter->setLetters(letters);
    m_tally->setLetters(letters);
    m_table->columns().setSurvey({});
    m_surveyor->setLetters(nullptr); // the same list is surveyed again too
    m_surveyor->setLetters(letters);
    m_untimed->setSession(session);
    m_expiry->setNote(session ? descriptorFor(session->profile().kind).vocabulary().expiryNote : QString());
    m_expiry->setLetters(letters);
    m_reading->setSession(session);
    m_range->setSession(session);
    m_failures->setLetters(letters);
    if (session) {
        m_table->columns().setBroker(descriptorFor(session->profile().kind));
        connect(session, &Session::stateChanged, this, &LettersPane::reflectScope);
        connect(session, &Session::dataChanged, this, &LettersPane::reflectScope);
        connect(&session->loader(), &LetterLoader::changed, this, &LettersPane::reflectScope);
        reflectScope();
        connect(session, &Session::stateChanged, this, &LettersPane::reflectError);
        connect(session, &Session::dataChanged, this, &LettersPane::reflectError);
        connect(session, &Session::dataChanged, this, &LettersPane::reflectNews);
        connect(&session->depth(), &DepthSampler::sampled, this, &LettersPane::reflectSummary);
        connect(session, &Session::stateChanged, &m_summaryDelay, qOverload<>(&QTimer::start));
        connect(&session->loader(), &LetterLoader::changed, this, &LettersPane::reflectLoading);
        connect(&session->loader(), &LetterLoader::changed, this, &LettersPane::reflectError);
        for (const auto changed : {&LetterTableModel::orderChanged, &LetterTableModel::totalChanged,
                                   &LetterTableModel::earlyShown, &LetterTableModel::busyChanged})
            connect(&session->letters(), changed, &m_summaryDelay, qOverload<>(&QTimer::start));
    }
    reflectLoading();
    reflectError();
    reflectNews();
    m_summaryDelay.start();
}

void LettersPane::focusFilter()
{
    m_filter->focusLine();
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
    focusList();
}

void LettersPane::clearFailedBetween()
{
    m_filter->setFailedBetween(std::nullopt);
}

void LettersPane::filterBy(const QString &line)
{
    m_filter->setLine(line);
    focusList();
}

QString LettersPane::filterText() const
{
    return m_filter->text();
}

void LettersPane::setFilterText(const QString &line)
{
    m_filter->setText(line);
}

void LettersPane::showAsChip(const QString &clause, const QString &label)
{
    m_filter->showAsChip(clause, label);
}

void LettersPane::removeChip()
{
    m_filter->removeChip();
}

void LettersPane::clearFilter()
{
    m_filter->setFailedBetween(std::nullopt);
    m_filter->setText({});
}

void LettersPane::reflectScope()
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
    // These brokers remove expired messages only from time to time.
    m_expiry->watch().setCountsOverdue(m_session->policy().marksHandled() || !ofQueues);
}

void LettersPane::reflectLoading()
{
    const bool loading = m_session && m_session->loader().state() == LetterLoader::State::Loading;
    if (!loading)
        m_loadingSince.invalidate();
    else if (!m_loadingSince.isValid())
        m_loadingSince.start();
    m_progress->setVisible(loading);
    m_stop->setVisible(loading);
    m_goOn->setVisible(m_session && m_session->loader().canResume());
    if (loading) {
        const auto total = m_session->loader().total();
        // Per mille, so that no count is too large for an int; without a total the bar only says that work goes on.
        m_progress->setRange(0, total && *total > 0 ? 1000 : 0);
        if (total && *total > 0)
            m_progress->setValue(int(qMin<qint64>(1000, m_session->loader().read() * 1000 / *total)));
    }
    if (!m_summaryDelay.isActive())
        m_summaryDelay.start();
}

void LettersPane::reflectError()
{
    std::optional<Error> error;
    const auto state = m_session ? m_session->state() : Session::State::Closed;
    if (m_session && state != Session::State::Failed && m_session->loader().state() == LetterLoader::State::Failed)
        error = m_session->loader().error();
    else if (state == Session::State::Failed || state == Session::State::Ready)
        error = m_session->error();
    if (error && m_session->error() && isIdentityError(*m_session->error())) // newer than why the list failed
        error = m_session->error();
    const bool listFailed
        = state == Session::State::Ready && m_session->loader().state() == LetterLoader::State::Failed;
    m_failedOffline = listFailed && (m_failedOffline || m_session->isUnreachable());
    if (!error || error->kind == ErrorKind::Cancelled) {
        m_banner->dismiss();
        return;
    }
    // The session reloads the list by itself, except where reading has an effect on the messages.
    if (m_failedOffline && !m_session->isUnreachable()) {
        m_banner->show(Banner::Kind::Info, {tr("The connection is back. Refresh to load the messages."), {}},
                       m_refresh);
        return;
    }
    m_banner->show(Banner::Kind::Error, sentences::ofError(*error), m_retry,
                   isIdentityError(*error) ? m_rebind : nullptr);
}

//! Told and not merged in unasked: rows would move under the hand that is about to click. Closed by the person, it
//! stays away until there are more.
void LettersPane::reflectNews()
{
    const qint64 news = m_session ? m_session->listUpdater().newLetters() : 0;
    if (std::exchange(m_newsTold, news) == news)
        return;
    if (news == 0)
        return m_news->dismiss();
    m_news->show(Banner::Kind::Info, {tr("%Ln new message(s) for this list.", nullptr, int(news)), {}}, m_refresh);
}

QString LettersPane::scope() const
{
    if (!m_session)
        return {};
    const LetterQuery &query = m_session->loader().query();
    if (!query.queue && !query.group)
        return tr("All dead letters");
    if (!query.group)
        return visible(*query.queue);
    return visible(query.queue.value_or(QString())) + u" › "_s + sentences::groupName(*query.group);
}

void LettersPane::reflectSummary()
{
    m_scope->setText(scope());
    if (!m_session)
        return m_summary->setText({});
    const int shown = m_session->letters().rowCount();
    const LetterLoader &loader = m_session->loader();
    QStringList parts;
    // Once the read has ended, the table follows actions and the broker's total does not.
    const bool isComplete = loader.state() == LetterLoader::State::Complete;
    const qint64 listed = m_session->letters().total();
    const qint64 unread = loader.total().value_or(0) - (isComplete ? loader.read() : listed);
    const qint64 known = listed + qMax<qint64>(unread, 0);
    const bool isCounted = loader.total() || isComplete || !loader.canHaveMore();
    if (known > 0 || isComplete || loader.total()) {
        parts << (isCounted && loader.unseen().value_or(0) == 0 ? tr("%1 of %2") : tr("%1 of at least %2"))
                     .arg(number(shown), number(known));
    }
    if (!m_session->isBusy() && m_session->counts().isListOutdated()) {
        const qint64 depth = m_session->counts().ofList().value_or(known);
        parts << (depth == known ? tr("the DLQ may have changed, press F5")
                                 : tr("now %1 in the DLQ, press F5").arg(number(depth)));
    }
    if (m_session->letters().isPartial())
        parts << tr("searching…");
    if (const qsizetype untested = m_session->letters().untested(); untested > 0)
        parts << tr("%Ln left out: the filtered value is unknown", nullptr, int(untested));
    if (const ReadRange &range = loader.query().range; loader.report().hasProducerTimes && (range.since || range.until))
        parts << tr("by record timestamp, which may be that of the source");
    if (const qint64 unreadable = loader.unreadable(); unreadable > 0)
        parts << tr("%Ln unreadable row(s) not shown", nullptr, int(unreadable));
    constexpr qsizetype longestIds = 200;
    if (const QStringList &ids = loader.report().unreadableIds; !ids.isEmpty())
        parts << tr("transaction ID: %1").arg(visible(ids.join(u", "_s).left(longestIds)));
    else if (const auto &holes = loader.holes(); !holes.empty())
        parts << tr("broker error at row(s) %1", nullptr, int(holes.size())).arg(placesOf(holes));
    if (const int selected = m_table->selectedCount(); selected > 0)
        parts << selectionSummary(selected, *m_tally, QDateTime::currentMSecsSinceEpoch());
    if (loader.state() == LetterLoader::State::Loading && m_loadingSince.isValid()) {
        parts << tr("%1 loaded").arg(number(loader.read()));
        if (m_loadingSince.elapsed() > 500)
            parts << tr("%1 msg/s").arg(number(loader.read() * 1000 / m_loadingSince.elapsed()));
    } else if (loader.state() == LetterLoader::State::Stopped) {
        parts << tr("stopped: there may be more");
    }
    if (const QString why = loader.spillFailure(); !why.isEmpty())
        parts << tr("cannot write the temporary file (%1): messages stay in memory").arg(visible(why));
    if (loader.keptBeyondLimit())
        parts << tr("cache limit exceeded: payloads that may have been encrypted are not written to disk");
    // With a filter text, the unknown value may be another one.
    if (const LetterTableModel &letters = m_session->letters();
        letters.untested() > 0 && letters.failedBetween() && letters.filter().isEmpty() && !letters.rangeUsesSendTime())
        parts << tr("messages with no failure time are hidden");
    if (m_filter->isTooLong())
        parts.prepend(tr("Filter: %1").arg(fieldlimit::sentence()));
    m_summary->setText(parts.join(u" · "_s));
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
        if (m_session->loader().query().range.states == StateFilter::Handled)
            return tr("No handled dead letters.");
        if (m_session->loader().query().range.isDefault() && m_session->policy().listsHandled())
            return tr("No open dead letters.");
        return tr("No dead letters.");
    case LetterLoader::State::Failed:
        return tr("Could not load the messages.");
    case LetterLoader::State::Held:
        return tr("Messages have not been read yet. See the notice above.");
    case LetterLoader::State::Idle:
    case LetterLoader::State::Stopped:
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
    m_tally->count(selection ? selection->selection() : QItemSelection());
}

void LettersPane::reflectEmptiness()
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
