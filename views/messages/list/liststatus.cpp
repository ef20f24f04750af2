// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/messages/list/liststatus.h"

#include "base/core/displaytime.h"
#include "messages/list/selectiontally.h"
#include "session/session.h"
#include "views/common/dialogparts.h"
#include "views/common/fieldlimit.h"
#include "views/common/icons.h"
#include "views/common/style.h"
#include "views/common/text/plantexts.h"
#include "views/common/text/sentences.h"
#include "views/common/text/timerange.h"
#include "views/common/text/visibletext.h"

#include <QAccessible>
#include <QDateTime>
#include <QHBoxLayout>
#include <QProgressBar>
#include <QToolButton>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

//! The first few of them.
QString placesOf(const std::vector<qint64> &places)
{
    constexpr size_t limit = 5;
    QStringList texts;
    for (size_t i = 0; i < std::min(limit, places.size()); ++i)
        texts << QLocale().toString(places[i]);
    return texts.join(u", "_s) + (places.size() > limit ? u", …"_s : QString());
}

using plantexts::number;

//! "12 selected", "4.0 KiB", "failed 09:40 to 09:55": what is known of them so far.
QStringList selectionSummary(qint64 selected, const SelectionTally &tally, EpochMs now)
{
    QStringList parts{ListStatus::tr("%1 selected").arg(number(selected))};
    const auto &figures = tally.figures();
    if (!tally.isComplete() || figures.letters != selected)
        return parts << ListStatus::tr("calculating…");
    parts << sentences::size(figures.bytes);
    if (!figures.oldest)
        return parts;
    return parts << ListStatus::tr("failed %1", "a time, or a range: 09:40 to 09:55")
                        .arg(figures.oldest == figures.newest
                                 ? sentences::localTime(*figures.oldest)
                                 : sentences::timeRange(*figures.oldest, *figures.newest, now));
}

} // namespace

ListStatus::ListStatus(QWidget *parent)
    : QWidget(parent)
    , m_tally(new SelectionTally(this))
    , m_summary(elidedLabel("lettersSummary"_L1, this))
    , m_news(toolButton("lettersNews", {}, this))
    , m_progress(progressBar("lettersProgress", tr("Loading messages"), this))
    , m_stop(toolButton(u"lettersStop"_s, tr("Stop"), this))
    , m_resume(toolButton(u"lettersGoOn"_s, tr("Resume loading"), this))
{
    onEvent(this, QEvent::FontChange, [this] { fitSummary(); });
    setObjectName(u"lettersStatus"_s);
    build();
    connect(m_tally, &SelectionTally::completed, this, &ListStatus::updateUi);
    connect(DisplayTime::notifier(), &DisplayTime::zoneChanged, this, &ListStatus::updateUi);
    connect(m_news, &QToolButton::clicked, this, [this] {
        if (m_session)
            m_session->refresh();
    });
    connect(m_stop, &QToolButton::clicked, this, [this] {
        if (m_session)
            m_session->loader().stop();
    });
    connect(m_resume, &QToolButton::clicked, this, [this] {
        if (m_session)
            m_session->loader().resume();
    });
}

void ListStatus::build()
{
    style::setMuted(m_summary);
    m_news->setAutoRaise(true);
    m_news->setCursor(Qt::PointingHandCursor);
    m_news->setToolTip(tr("Refresh the list"));
    m_summary->setAccessibleDescription(tr("Message list summary"));
    m_progress->setMaximumWidth(120);
    m_progress->setMaximumHeight(fontMetrics().height());
    m_stop->setIcon(lineIcon(u"stop"_s));
    m_stop->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    m_stop->setAutoRaise(true);
    m_stop->setToolTip(tr("Stop loading and keep the messages loaded so far"));
    m_stop->setAccessibleName(tr("Stop loading"));
    m_resume->setIcon(lineIcon(u"run"_s));
    m_resume->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    m_resume->setAutoRaise(true);
    m_resume->setToolTip(tr("Resume where loading stopped, without reading messages twice"));
    m_resume->setAccessibleName(tr("Resume loading"));
    m_resume->hide();
    auto *row = innerRow(this, style::smallGap);
    row->addWidget(m_summary, 1);
    row->addWidget(m_news);
    row->addStretch();
    row->addWidget(m_progress);
    row->addWidget(m_stop);
    row->addWidget(m_resume);
    // The status bar keeps its height when a button appears.
    m_summary->setContentsMargins(0, style::smallGap / 2, 0, style::smallGap / 2);
    for (QToolButton *button : {m_news, m_stop, m_resume})
        button->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Ignored);
}

void ListStatus::setSession(Session *session)
{
    if (m_session)
        m_session->disconnectFrom(this);
    m_session = session;
    m_selected = 0;
    m_tally->setLetters(session ? &session->letters() : nullptr);
    if (session) {
        // Queued, because a list and its counts change one after the other.
        connect(session, &Session::dataChanged, this, &ListStatus::updateUi, Qt::QueuedConnection);
        connect(&session->depth(), &DepthSampler::sampled, this, &ListStatus::updateUi);
        connect(&session->loader(), &LetterLoader::changed, this, &ListStatus::updateProgress);
    }
    updateProgress();
    updateUi();
}

void ListStatus::setSelection(const QItemSelection &selection, int rows)
{
    m_selected = rows;
    m_tally->count(selection);
}

bool ListStatus::isOutdated() const
{
    return !m_news->text().isEmpty();
}

void ListStatus::updateUi()
{
    const bool wasOutdated = isOutdated();
    m_summary->setText(m_session ? summary() : QString());
    m_news->setText(m_session ? news() : QString());
    m_news->setVisible(isOutdated());
    fitSummary();
    if (isOutdated() && !wasOutdated) {
        QAccessibleEvent event(m_news, QAccessible::Alert);
        QAccessible::updateAccessibility(&event);
    }
    Q_EMIT updated();
}

//! The button follows the text directly.
void ListStatus::fitSummary()
{
    m_summary->setMaximumWidth(fontMetrics().horizontalAdvance(m_summary->fullText()) + style::gap);
}

void ListStatus::updateProgress()
{
    const bool loading = m_session && m_session->loader().state() == LetterLoader::State::Loading;
    if (!loading)
        m_loadingSince.invalidate();
    else if (!m_loadingSince.isValid())
        m_loadingSince.start();
    m_progress->setVisible(loading);
    m_stop->setVisible(loading);
    m_resume->setVisible(m_session && m_session->loader().canResume());
    if (loading) {
        const auto total = m_session->loader().total();
        // Per mille, so that no count is too large for an int; without a total the bar only says that work goes on.
        m_progress->setRange(0, total && *total > 0 ? 1000 : 0);
        if (total && *total > 0)
            m_progress->setValue(int(qMin<qint64>(1000, m_session->loader().read() * 1000 / *total)));
    }
}

//! Once the read has ended, the table follows actions and the broker's total does not.
qint64 ListStatus::knownCount() const
{
    const LetterLoader &loader = m_session->loader();
    const qint64 listed = m_session->letters().total();
    const qint64 read = loader.state() == LetterLoader::State::Complete ? loader.read() : listed;
    return listed + std::max<qint64>(loader.total().value_or(0) - read, 0);
}

//! New messages are not merged in unasked, because the rows would move under the pointer.
QString ListStatus::news() const
{
    const bool hasChanged = !m_session->isBusy() && m_session->counts().isListOutdated();
    const qint64 known = knownCount();
    const qint64 depth = hasChanged ? m_session->counts().ofList().value_or(known) : known;
    const qint64 afterAction = m_session->listUpdater().newLetters();
    if (const qint64 arrived = afterAction > 0 ? afterAction : depth - known; arrived > 0)
        return tr("%Ln new message(s) (F5)", nullptr, int(arrived));
    if (!hasChanged)
        return {};
    return depth == known ? tr("The DLQ may have changed (F5)") : tr("Now %1 in the DLQ (F5)").arg(number(depth));
}

QString ListStatus::summary() const
{
    const int shown = m_session->letters().rowCount();
    const LetterLoader &loader = m_session->loader();
    QStringList parts;
    const bool isComplete = loader.state() == LetterLoader::State::Complete;
    const qint64 known = knownCount();
    const bool isCounted = loader.total() || isComplete || !loader.canHaveMore();
    if (known > 0 || isComplete || loader.total()) {
        parts << (isCounted && loader.unseen().value_or(0) == 0 ? tr("%1 of %2") : tr("%1 of at least %2"))
                     .arg(number(shown), number(known));
    }
    if (isComplete && loader.isCached())
        parts << tr("read %1", "a time").arg(sentences::ago(loader.readAt(), QDateTime::currentMSecsSinceEpoch()));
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
    if (m_selected > 0)
        parts << selectionSummary(m_selected, *m_tally, QDateTime::currentMSecsSinceEpoch());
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
    if (m_isFilterTooLong)
        parts.prepend(tr("Filter: %1").arg(fieldlimit::sentence()));
    return parts.join(u" · "_s);
}

} // namespace dlo
