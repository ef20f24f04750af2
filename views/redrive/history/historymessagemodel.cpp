// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/redrive/history/historymessagemodel.h"

#include "base/core/displaytime.h"
#include "journal/outcometable.h"
#include "journal/trash/journalarchive.h"
#include "payload/masking/displaymask.h"
#include "redrive/arrivalsplit.h"
#include "redrive/plannames.h"
#include "session/brokerkey.h"
#include "triage/workspace/workspace.h"
#include "views/common/plainlabel.h"
#include "views/redrive/history/actiontexts.h"
#include "views/common/text/entrytexts.h"
#include "views/common/text/runtexts.h"
#include "views/common/text/trashtexts.h"
#include "views/common/text/visibletext.h"
#include "journal/entries/restores.h"
#include "journal/entries/possibleduplicates.h"

#include <QElapsedTimer>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

using actionhistory::Outcomes;

bool isUnfinishedState(RowState state)
{
    return state == RowState::Unknown || state == RowState::SentNotRemoved;
}

bool isProblemState(RowState state)
{
    return state != RowState::NotStarted && state != RowState::UnderWay && state != RowState::Done
        && state != RowState::Repeated;
}

QString outcomeText(const QString &outcome, const JournalEntry &entry)
{
    return entry.diedAgainAt ? HistoryMessageModel::tr("%1, failed again", "the outcome of an action").arg(outcome)
                             : outcome;
}

QString recordedDetails(const JournalEntry &entry, bool hasReturned)
{
    if (!hasReturned)
        return entrytexts::known(entry);
    return isOpen(entry.step)
        ? HistoryMessageModel::tr("The original has returned to the DLQ after its delete. Resolve deletes it again.")
        : HistoryMessageModel::tr("The original returned to the DLQ after its delete, and was deleted again.");
}

HistoryMessage recordedMessage(TrashedLetter stored, bool hasReturned)
{
    const JournalEntry &entry = stored.entry;
    const RowState state = isKnownSent(entry) ? RowState::SentNotRemoved : statesOf(entry.step).row;
    HistoryMessage message{.outcome
                           = outcomeText(runtexts::outcome(state, settlementOf(entry.broker, entry.letter)), entry),
                           .details = recordedDetails(entry, hasReturned),
                           .isRoutine = state == RowState::Done && !hasReturned && !mayHaveArrivedTwice(entry)};
    message.stored = std::move(stored);
    return message;
}

//! Among the messages of several actions, "Done" would not say what was done.
QString actionOutcome(const HistoryMessage &message)
{
    const JournalEntry &entry = message.stored.entry;
    if (message.isRecovered)
        return message.outcome;
    if (fateOf(entry))
        return outcomeText(trashtexts::fate(message.stored), entry);
    if (entry.step != Step::Done || isOfAll(entry.action))
        return message.outcome;
    return outcomeText(isRestore(entry) ? HistoryMessageModel::tr("Restored") : HistoryMessageModel::tr("Republished"),
                       entry);
}

HistoryMessage liveMessage(TrashedLetter stored, const RedriveRunner &run, qsizetype index)
{
    const RedriveRow &row = run.row(index);
    if (stored.entry.id == 0) {
        stored.entry.broker = run.redriver().origin().broker;
        stored.entry.connection = run.redriver().origin().connection;
    }
    stored.letter = run.plan().letters[size_t(index)];
    QStringList details{runtexts::reason(row)};
    if (row.attempts > 1)
        details += HistoryMessageModel::tr("%Ln attempt(s)", nullptr, row.attempts);
    details.removeAll(QString());
    const QString outcome = outcomeText(runtexts::outcome(row.state, runtexts::settlement(run)), stored.entry);
    return {.stored = std::move(stored),
            .outcome = outcome,
            .details = details.join(u" · "_s),
            .isRoutine = !isProblemState(row.state) && row.code == VerdictCode::None && row.attempts <= 1};
}

QString whereText(const TrashedLetter &stored)
{
    const Address &address = stored.letter.address;
    const QString place = sentences::destination({address.queue, address.partition.value_or(QString())});
    return address.group.isEmpty() ? place : u"%1 › %2"_s.arg(place, sentences::groupName(address.group));
}

HistoryMessage withLaterFate(HistoryMessage message, const actionhistory::Message &recorded)
{
    message.isRecovered = recorded.isRecovered;
    message.since = recorded.since;
    if (message.isRecovered)
        message.outcome = message.since.isBackInDlq ? HistoryMessageModel::tr("Deleted, restored")
                                                    : HistoryMessageModel::tr("Deleted, redriven");
    return message;
}

} // namespace

HistoryMessage HistoryMessage::of(actionhistory::Message recorded)
{
    return withLaterFate(recordedMessage(std::move(recorded.stored), recorded.hasReturned), recorded);
}

HistoryMessage HistoryMessage::of(actionhistory::Message recorded, const RedriveRunner &run, qsizetype index)
{
    return withLaterFate(liveMessage(std::move(recorded.stored), run, index), recorded);
}

HistoryMessageModel::HistoryMessageModel(JournalArchive &archive, Workspace &workspace, QObject *parent)
    : LazyRowModel(parent)
    , m_archive(&archive)
    , m_workspace(&workspace)
{
    connect(&DisplayMask::instance(), &DisplayMask::changed, this, [this] { dropRows(); });
    connect(&archive, &JournalArchive::emptied, this, [this] { dropRows(); });
    connect(DisplayTime::notifier(), &DisplayTime::zoneChanged, this, [this] { announceAll(); });
}

HistoryMessageModel::~HistoryMessageModel()
{
    m_stop.request_stop();
}

RedriveRunner *HistoryMessageModel::liveRun() const
{
    const auto *run = std::get_if<LiveRun>(&m_source);
    return run ? run->get() : nullptr;
}

bool HistoryMessageModel::spansActions() const
{
    const auto *actions = std::get_if<std::vector<RedriveId>>(&m_source);
    return actions ? actions->size() > 1 : std::holds_alternative<TrashQuery>(m_source);
}

void HistoryMessageModel::setSource(const Source &source, Outcomes which, qint64 included)
{
    m_stop.request_stop();
    m_stop = std::stop_source();
    if (source != m_source || std::holds_alternative<TrashQuery>(source)) {
        setKeys({});
        m_source = source;
        dropRows();
    }
    m_which = which;
    m_included = included;
    m_next.reset();
    m_reached = 0;
    m_untested = 0;
    list();
}

void HistoryMessageModel::refresh()
{
    if (!m_isListing && m_pause.hasExpired() && !std::holds_alternative<TrashQuery>(m_source))
        list();
    markOutdated();
}

QCoro::Task<> HistoryMessageModel::list()
{
    if (!m_archive)
        co_return;
    const std::stop_token stop = m_stop.get_token(); // The destructor stops it too.
    m_isListing = true;
    Q_EMIT listingChanged();
    QElapsedTimer timer;
    timer.start();
    Result<QList<qint64>> found;
    if (const auto *actions = std::get_if<std::vector<RedriveId>>(&m_source))
        found = co_await actionhistory::entries(m_archive->journal(), *actions, m_which);
    else if (liveRun())
        found = co_await listLiveRun();
    else if (std::holds_alternative<TrashQuery>(m_source))
        found = co_await listMatches(stop);
    if (stop.stop_requested())
        co_return;
    // Listing a large run occupies the journal, which another run may need for sending.
    constexpr qint64 longListingMs = 100;
    m_pause.setRemainingTime(timer.hasExpired(longListingMs) && found && found->size() > pageSize ? 20 * timer.elapsed()
                                                                                                  : 0);
    if (found && m_included != 0 && !found->contains(m_included))
        found->append(m_included);
    if (found)
        setKeys(*found);
    else
        Q_EMIT failed(found.error());
    m_isListing = false;
    Q_EMIT listingChanged();
}

QCoro::Task<Result<QList<qint64>>> HistoryMessageModel::listLiveRun()
{
    const LiveRun run = liveRun();
    const Outcomes which = m_which;
    QHash<LetterKey, LetterKey> failedAgain;
    if ((which == Outcomes::Problems || which == Outcomes::FailedAgain) && run->run() != 0)
        failedAgain = (co_await m_archive->journal()->diedOfRun(run->run())).value_or(failedAgain);
    else if (which == Outcomes::All && keys().size() == std::ssize(run->plan().letters))
        co_return keys();
    QList<qint64> indexes;
    for (qsizetype index = 0; run && index < std::ssize(run->plan().letters); ++index) {
        const RedriveRow &row = run->row(index);
        if (which == Outcomes::All || (which == Outcomes::Unfinished && isUnfinishedState(row.state))
            || (which == Outcomes::Problems && (isProblemState(row.state) || row.code == VerdictCode::GoneMeanwhile))
            || (!failedAgain.isEmpty() && row.verdict && failedAgain.contains(row.verdict->letter)))
            indexes += index;
    }
    co_return indexes;
}

//! Rows appear while the search goes on.
QCoro::Task<Result<QList<qint64>>> HistoryMessageModel::listMatches(std::stop_token stop)
{
    const TrashQuery query = std::get<TrashQuery>(m_source);
    QList<qint64> found = keys();
    const qsizetype wanted = found.size() + pageSize;
    do {
        const auto page
            = co_await m_archive->trash(query, m_next, wanted - found.size(), stop, JournalArchive::pageTime);
        if (stop.stop_requested())
            co_return {};
        m_next = page ? page->next : std::nullopt;
        if (!page)
            co_return fail(page.error());
        m_untested += page->untested;
        m_reached = page->reached != 0 ? page->reached : m_reached;
        for (const TrashedLetter &match : page->letters)
            found += match.entry.id;
        setKeys(found);
        Q_EMIT listingChanged();
    } while (m_next && found.size() < wanted && m_archive && !stop.stop_requested());
    co_return found;
}

bool HistoryMessageModel::canFetchMore(const QModelIndex &parent) const
{
    return !parent.isValid() && m_next && !m_isListing;
}

void HistoryMessageModel::fetchMore(const QModelIndex &parent)
{
    if (canFetchMore(parent))
        list();
}

QCoro::Task<Result<QList<qint64>>> HistoryMessageModel::lookUpEntries(QList<qint64> keys)
{
    if (!std::holds_alternative<LiveRun>(m_source))
        co_return keys;
    const RedriveRunner *run = liveRun();
    if (!run || !m_archive)
        co_return fail(closedError());
    std::vector<LetterKey> letters;
    for (const qint64 index : std::as_const(keys))
        letters.push_back(run->plan().letters[size_t(index)].key());
    co_return co_await actionhistory::entriesOf(m_archive->journal(), run->run(), letters);
}

QCoro::Task<std::vector<qint64>> HistoryMessageModel::entriesOf(QList<qint64> keys)
{
    const RedriveRunner *run = liveRun();
    auto reading = run && m_archive && keys.size() == std::ssize(run->plan().letters)
        ? actionhistory::entries(m_archive->journal(), {{.run = run->run()}}, Outcomes::All)
        : lookUpEntries(std::move(keys));
    QList<qint64> entries = (co_await reading).value_or(QList<qint64>());
    entries.removeAll(0);
    co_return {entries.cbegin(), entries.cend()};
}

std::vector<JournalEntry> HistoryMessageModel::among(const QList<JournalEntry> &unfinished,
                                                     const QList<qint64> &keys) const
{
    const RedriveRunner *run = liveRun();
    QHash<qint64, const JournalEntry *> byId;
    QHash<LetterKey, const JournalEntry *> byLetter;
    for (const JournalEntry &entry : unfinished) {
        if (!std::holds_alternative<LiveRun>(m_source))
            byId.insert(entry.id, &entry);
        else if (run && entry.run == run->run())
            byLetter.insert(entry.letter, &entry);
    }
    std::vector<JournalEntry> found;
    if (byId.isEmpty() && byLetter.isEmpty())
        return found;
    for (const qint64 key : keys) {
        const JournalEntry *entry = byId.value(key);
        if (run && isUnfinishedState(run->row(key).state))
            entry = byLetter.value(run->plan().letters[size_t(key)].key());
        if (entry)
            found.push_back(*entry);
    }
    return found;
}

QCoro::Task<HistoryMessageModel::Messages> HistoryMessageModel::readWithPayloads(QList<qint64> keys)
{
    const bool isLive = std::holds_alternative<LiveRun>(m_source);
    const LiveRun run = liveRun();
    const QPointer archive = m_archive;
    const auto entries = co_await lookUpEntries(keys);
    if (!entries || !archive)
        co_return fail(entries.error_or(closedError()));
    const auto payloadLimit = isLive ? 0 : MessageLabel::largestPayload;
    auto stored = co_await actionhistory::messages(archive->journal(), *entries, payloadLimit);
    if (!stored || (isLive && !run))
        co_return fail(stored.error_or(closedError()));
    std::vector<HistoryMessage> messages;
    for (actionhistory::Message &each : *stored) {
        const qint64 key = keys.at(std::ssize(messages));
        messages.push_back(isLive ? HistoryMessage::of(std::move(each), *run, key)
                                  : HistoryMessage::of(std::move(each)));
    }
    co_return messages;
}

QCoro::Task<std::vector<HistoryMessage>> HistoryMessageModel::read(QList<qint64> keys)
{
    const QPointer self(this);
    const auto load = liveRun() ? payloadLoader(liveRun()->plan().whole) : NameCache::PayloadLoader();
    auto messages = co_await readWithPayloads(keys);
    if (self && !messages && messages.error().kind != ErrorKind::Cancelled)
        Q_EMIT failed(messages.error());
    if (!self || !messages || !m_archive)
        co_return {};
    std::vector<TrashedLetter> stored(messages->size());
    std::ranges::transform(*messages, stored.begin(), &HistoryMessage::stored);
    const auto labels = co_await labelMessages(m_archive, std::move(stored), load);
    for (size_t at = 0; at < labels.size(); ++at) {
        HistoryMessage &message = messages->at(at);
        message.label = labels[at];
        if (message.stored.entry.id != 0) // The view reads it from the journal.
            message.stored.letter.payload = {};
    }
    co_return *std::move(messages);
}

QString HistoryMessageModel::copyIdOf(const TrashedLetter &stored) const
{
    const Session *session = m_workspace ? m_workspace->current() : nullptr;
    if (!session || session->broker() != stored.entry.broker || !isOpen(stored.entry.step))
        return {};
    return visible(loggedId(stored.entry, stored.letter, session->info().capabilities));
}

int HistoryMessageModel::columnCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : int(ColumnCount);
}

QVariant HistoryMessageModel::data(const QModelIndex &index, int role) const
{
    if (!checkIndex(index, CheckIndexOption::IndexIsValid) || role != Qt::DisplayRole)
        return {};
    const HistoryMessage *message = rowAt(index.row());
    if (!message)
        return QString();
    const TrashedLetter &stored = message->stored;
    switch (index.column()) {
    case Message:
        return isOfAll(stored.entry.action) ? entrytexts::letterName(stored.entry.letter)
                                            : visible(message->label.name);
    case CopyId:
        return copyIdOf(stored);
    case When:
        return stored.entry.id == 0 ? QString() : actiontexts::when(stored.entry.at);
    case Where:
        return spansActions() ? visible(stored.entry.connectionName) + u" › "_s + whereText(stored) : whereText(stored);
    case Outcome:
        return spansActions() ? actionOutcome(*message) : message->outcome;
    default:
        if (const EntryFate &since = message->since; since.fate == LetterFate::Reopened)
            return tr("Reopened by %1: %2").arg(visible(since.who), actiontexts::when(since.at));
        if (stored.kept == TrashKept::Emptied && stored.entry.computer.isEmpty() && message->isRoutine)
            return tr("Erased", "in the place of a payload's size");
        if (const QString reason = actiontexts::reason(stored.entry);
            spansActions() && message->isRoutine && !reason.isEmpty())
            return reason;
        return visible((message->isRoutine ? message->label.error : message->details).left(PlainLabel::maxShown));
    }
}

QVariant HistoryMessageModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation != Qt::Horizontal || role != Qt::DisplayRole)
        return {};
    return QStringList{tr("Message"), tr("ID of the copy"), tr("Time"), tr("Source"), tr("Outcome"), tr("Details")}
        .value(section);
}

} // namespace dlo
