// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/messages/message/historyview.h"

#include "base/core/job.h"
#include "base/core/displaytime.h"
#include "journal/trash/journalarchive.h"
#include "messages/list/lettertablemodel.h"
#include "views/common/colours.h"
#include "views/common/plainlabel.h"
#include "views/common/text/sentences.h"
#include "views/common/text/entrytexts.h"
#include "views/common/text/fatetexts.h"
#include "views/messages/message/historytexts.h"
#include "payload/masking/displaymask.h"
#include "payload/fields/maskmarker.h"
#include "session/session.h"
#include "views/common/text/visibletext.h"
#include "views/common/dialogparts.h"

#include <QDateTime>
#include <QScrollBar>
#include <QSet>
#include <QToolButton>
#include <QVBoxLayout>

#include <algorithm>
#include <chrono>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace dlo {

HistoryView::HistoryView(QWidget *parent)
    : QScrollArea(parent)
{
    setObjectName("historyView"_L1);
    setAccessibleName(tr("Message history"));
    setFrameShape(QFrame::NoFrame);
    setWidgetResizable(true);
    // moving through a list with the keyboard reads the last one only
    setUpDelay(m_later, 150ms, this, &HistoryView::read);
    connect(DisplayTime::notifier(), &DisplayTime::zoneChanged, this, &HistoryView::readSoon);
    connect(&DisplayMask::instance(), &DisplayMask::changed, this, [this] {
        if (m_history)
            fill();
    });
    say({});
}

void HistoryView::setArchive(JournalArchive *archive)
{
    if (m_archive)
        m_archive->disconnect(this);
    m_archive = archive;
    if (!archive)
        return;
    connect(archive, &JournalArchive::changed, this, &HistoryView::readSoon);
    connect(archive, &JournalArchive::emptied, this, &HistoryView::readSoon);
    readSoon();
}

void HistoryView::setListed(LetterTableModel *letters)
{
    m_listed = letters;
}

void HistoryView::setSession(Session *session)
{
    m_session = session;
}

void HistoryView::showLetter(const QString &broker, const DeadLetter &letter)
{
    if (!m_letter || m_letter->key() != letter.key() || m_broker != broker) {
        clear();
        say(tr("Loading history…"));
    }
    m_broker = broker;
    m_letter = letter;
    readSoon();
}

void HistoryView::clear()
{
    ++m_generation;
    m_letter.reset();
    m_history.reset();
    m_diedAgain.clear();
    m_traces = {};
    m_foreignRedrive.reset();
    m_isForeignRedriveDue = true;
    m_typedAt.reset();
    say({});
}

void HistoryView::setDraft(std::optional<EpochMs> typedAt)
{
    if (m_typedAt == typedAt)
        return;
    m_typedAt = typedAt;
    if (m_history && isVisible())
        fill();
}

void HistoryView::showEvent(QShowEvent *event)
{
    QScrollArea::showEvent(event);
    m_isForeignRedriveDue = true;
    if (m_wanted)
        readSoon();
    else
        readForeignRedrive();
}

void HistoryView::readSoon()
{
    m_wanted = true;
    if (m_letter && m_archive && (isVisible() || (m_notesSeen && m_noted != m_letter->key())))
        m_later.start();
}

QCoro::Task<void> HistoryView::read()
{
    if (!m_letter || !m_archive)
        co_return;
    const QPointer self(this);
    const auto generation = m_generation;
    const auto letter = *m_letter;
    const auto broker = m_broker;
    if (m_notesSeen && m_noted != letter.key()) {
        m_noted = letter.key();
        std::ignore = co_await m_archive->noteSeen(broker, letter.key(), QDateTime::currentMSecsSinceEpoch());
    }
    if (!self || generation != m_generation || !isVisible() || !m_archive)
        co_return;
    m_wanted = false;
    const QPointer journal(m_archive->journal());
    const auto found = co_await m_archive->history(broker, letter);
    std::vector<RedriveId> redrives;
    if (found)
        std::ranges::transform(found->entries, std::back_inserter(redrives), redriveOf, &HistoryEntry::entry);
    auto verdicts = co_await redrivesummary::verdicts(journal, redrives);
    if (!self || generation != m_generation)
        co_return;
    if (!found) {
        const auto why = sentences::ofError(found.error());
        say(tr("Could not load the history. %1").arg(why.what));
        co_return;
    }
    m_history = *found;
    m_verdicts = std::move(verdicts);
    fill();
    lookForListed(generation);
    readTraces(generation);
    readForeignRedrive();
}

//! This reads the destination, so it runs once each time a message is shown, and for one message at a time.
QCoro::Task<void> HistoryView::readForeignRedrive()
{
    const QPointer self(this);
    if (std::exchange(m_isReadingForeignRedrive, true))
        co_return;
    while (m_history && m_session && isVisible() && hidesForeignRedrives(m_session->client())
           && std::exchange(m_isForeignRedriveDue, false)) {
        const quint64 generation = m_generation;
        const std::vector letters{LetterEntry::of(*m_letter)};
        const auto found = co_await findForeignRedrives(m_session->client(), &m_session->journal(), m_broker, letters);
        if (!self)
            co_return;
        if (generation == m_generation && !found.isEmpty() && m_foreignRedrive != *found.begin()) {
            m_foreignRedrive = *found.begin();
            fill();
        }
    }
    m_isReadingForeignRedrive = false;
}

//! The message's mark, unless an action in this journal has set it.
std::optional<HistoryView::Fact> HistoryView::handledMark() const
{
    const Handling &mark = m_letter->handling;
    const auto hasSetMark = [&mark](const HistoryEntry &each) {
        return each.kinship == Kinship::Own && fateOf(each.entry)
            && (isOpen(each.entry.step) || each.entry.changedAt >= mark.at);
    };
    if (mark.isOpen() || std::ranges::any_of(m_history->entries, hasSetMark))
        return std::nullopt;
    return Fact{.at = mark.at,
                .heading = mark.at > 0 ? historytexts::when(mark.at, mark.who) : tr("Time not reported"),
                .text = fatetexts::ofMark(mark)};
}

QCoro::Task<void> HistoryView::readTraces(quint64 generation)
{
    const QPointer self(this);
    if (!m_session || (std::exchange(m_tracesGeneration, generation) == generation && m_traces))
        co_return;
    auto traces = co_await m_session->traces(*m_letter);
    if (!self || generation != m_generation || (m_traces && traces && traces->events.empty()))
        co_return;
    m_traces = std::move(traces);
    fill();
}

HistoryView::Fact HistoryView::factOf(const TraceEvent &event) const
{
    constexpr qsizetype longestName = 200;
    // Consumers may copy payload values into a trace, where no masking rule finds them.
    const bool isMasked = !m_session || !DisplayMask::activeFor(m_session->profile().id).isEmpty();
    const QString type = isMasked ? QString(maskmarker::text) : visible(event.type.left(longestName));
    QStringList lines{event.group.isEmpty()
                          ? tr("Trace: %1").arg(type)
                          : tr("Trace by %1: %2").arg(sentences::groupName(event.group.left(longestName)), type)};
    if (!isMasked)
        lines << visible(event.names.join(u", "_s).left(longestName)) << visible(event.data);
    lines.removeAll(QString());
    return {.at = event.at.value_or(0),
            .heading = event.at ? historytexts::when(*event.at) : tr("Time not reported"),
            .text = lines.join(u'\n')};
}

//! Those that nothing was done to yet are only in the list. On a worker: there may be a million.
QCoro::Task<void> HistoryView::lookForListed(quint64 generation)
{
    const QPointer self(this);
    QSet<QString> ids;
    for (const auto &each : m_history->entries) {
        if (each.kinship != Kinship::Before && each.kinship != Kinship::SameContent)
            ids.insert(each.entry.newTransactionId);
    }
    ids.remove(QString());
    if (ids.isEmpty() || !m_listed)
        co_return;
    const auto found = co_await onWorker([ids, own = m_letter->key(), letters = m_listed->store().snapshot()] {
        constexpr size_t most = 20;
        std::vector<LetterStore::Entry> again;
        for (const auto &letter : *letters) {
            if (again.size() < most && ids.contains(letter.transactionId()) && letter.key() != own)
                again.push_back(letter);
        }
        return again;
    });
    if (!self || generation != m_generation || found.empty())
        co_return;
    m_diedAgain = found;
    fill();
}

//! What the message says about its redrives, unless the journal has them all.
std::optional<HistoryView::Fact> HistoryView::statedRedrive() const
{
    const auto stated = StatedRedrive::of(*m_letter, DisplayMask::active());
    if (!stated || std::ranges::count(m_history->entries, Kinship::Before, &HistoryEntry::kinship) >= stated->count)
        return std::nullopt;
    // Without a time, it belongs just before the failure.
    return Fact{.at = stated->at.value_or(m_letter->failureTime().value_or(0) - 1),
                .heading = stated->at ? historytexts::when(*stated->at) : tr("Time not reported"),
                .text = historytexts::statedRedrive(*stated)};
}

std::vector<HistoryView::Fact> HistoryView::facts() const
{
    std::vector<Fact> facts;
    const auto add = [&facts](const std::optional<EpochMs> &at, const QString &text) {
        if (at)
            facts.push_back({.at = *at, .heading = historytexts::when(*at), .text = text});
    };
    add(m_letter->enqueuedAt, tr("Enqueued."));
    add(m_letter->failureTime(), tr("Failed and moved to the DLQ."));
    add(m_history->seenAt, tr("First viewed here."));
    add(m_typedAt, tr("Draft edited, not sent yet."));
    if (auto stated = statedRedrive())
        facts.push_back(*std::move(stated));
    if (auto mark = handledMark())
        facts.push_back(*std::move(mark));
    if (m_foreignRedrive)
        add(m_foreignRedrive->at, fatetexts::ofForeignRedrive(*m_foreignRedrive));
    const MessageTraces traces = m_traces.value_or(MessageTraces());
    for (const TraceEvent &event : traces.events)
        facts.push_back(factOf(event));
    QSet<LetterKey> told;
    for (const auto &each : m_history->entries) {
        const JournalEntry &entry = each.entry;
        // That the shown letter died is told above.
        const bool isOfStory = each.kinship == Kinship::Own || each.kinship == Kinship::After
            || (each.kinship == Kinship::Before && entry.diedAs != m_letter->key());
        if (!entry.diedAgainAt || !isOfStory)
            continue;
        told.insert(entry.diedAs);
        const bool isListed = m_listed && m_listed->store().find(entry.diedAs) >= 0;
        facts.push_back(
            {.at = *entry.diedAgainAt > 0 ? *entry.diedAgainAt : entry.at,
             .heading = *entry.diedAgainAt > 0 ? historytexts::when(*entry.diedAgainAt) : tr("Time not reported"),
             .text = historytexts::diedAgain(entry),
             .letter = isListed && entry.diedAs != m_letter->key() ? std::optional(entry.diedAs) : std::nullopt});
    }
    for (const auto &letter : m_diedAgain) {
        if (told.contains(letter.key()))
            continue;
        Fact fact{.at = letter.failureTime().value_or(0),
                  .text = tr("Failed again and is in the list: %1")
                              .arg(entrytexts::letterName(letter.key(), letter.letter().name())),
                  .letter = letter.key()};
        fact.heading = letter.failureTime() ? historytexts::when(*letter.failureTime()) : tr("Time not reported");
        facts.push_back(std::move(fact));
    }
    for (const auto &each : m_history->entries) {
        const bool other = each.kinship != Kinship::Own;
        facts.push_back(
            {.at = each.entry.at,
             .heading = historytexts::when(each.entry.at, each.entry.who),
             .text
             = QString(historytexts::sentence(each) + u'\n' + historytexts::verdict(each.entry, m_verdicts)).trimmed(),
             .letter = other && m_listed && m_listed->store().find(each.entry.letter) >= 0
                 ? std::optional(each.entry.letter)
                 : std::nullopt,
             .kept = each.isKept ? each.entry.id : 0});
    }
    std::ranges::stable_sort(facts, std::ranges::greater(), &Fact::at);
    return facts;
}

void HistoryView::fill()
{
    const auto shown = facts();
    if (shown.empty())
        return say(tr("No history yet. Actions on this message appear here."));
    const int place = verticalScrollBar() ? verticalScrollBar()->value() : 0;
    auto *content = new QWidget;
    auto *column = paddedColumn(content, {8, 8, 8, 8}, 2);
    int number = 0;
    for (const Fact &fact : shown)
        addFact(column, number++, fact);
    if (!m_traces)
        column->addWidget(
            new PlainLabel(tr("Could not load the traces. %1").arg(sentences::ofError(m_traces.error()).what),
                           PlainLabel::Fit::Wrap, content));
    if (!m_history->isWhole || (m_traces && m_traces->hasOlder))
        column->addWidget(
            new PlainLabel(tr("The history is too long to show in full."), PlainLabel::Fit::Wrap, content));
    column->addStretch(1);
    setWidget(content); // deletes what was shown before
    m_empty = nullptr;
    verticalScrollBar()->setValue(place);
}

void HistoryView::addFact(QVBoxLayout *column, int number, const Fact &fact)
{
    auto *heading = wrappedLabel(u"historyWhen%1"_s.arg(number), nullptr, fact.heading);
    setTextColour(heading, colours::muted(palette()));
    auto *text = wrappedLabel(u"historyWhat%1"_s.arg(number), nullptr, fact.text);
    text->setAccessibleDescription(fact.heading);
    column->addWidget(heading);
    column->addWidget(text);
    auto *links = new QHBoxLayout;
    const auto addLink = [&](const QString &title, const QString &name, const auto &what) {
        auto *button = toolButton(name + QString::number(number), title, nullptr);
        button->setAccessibleDescription(fact.text);
        button->setFocusPolicy(Qt::StrongFocus);
        connect(button, &QToolButton::clicked, this, what);
        links->addWidget(button);
    };
    if (fact.letter)
        addLink(tr("Show message"), u"historyLetter"_s, [this, key = *fact.letter] { Q_EMIT letterRequested(key); });
    if (fact.kept > 0)
        addLink(tr("Show in trash"), u"historyKept"_s, [this, id = fact.kept] { Q_EMIT keptRequested(id); });
    if (links->count() > 0) {
        links->addStretch(1);
        column->addLayout(links);
    } else {
        delete links;
    }
    column->addSpacing(8);
}

void HistoryView::say(const QString &text)
{
    if (!m_empty) {
        m_empty = new PlainLabel(PlainLabel::Fit::Wrap);
        m_empty->setObjectName("historyEmpty"_L1);
        m_empty->setMargin(8);
        m_empty->setAlignment(Qt::AlignTop | Qt::AlignLeading);
        setWidget(m_empty);
    }
    m_empty->setText(text);
}

} // namespace dlo
