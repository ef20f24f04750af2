// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/find/historysearch.h"

#include "base/core/job.h"
#include "payload/fix/change.h"
#include "triage/find/historymatcher.h"
#include "journal/entries/entryfate.h"
#include "journal/fixtable.h"
#include "journal/trash/trashencryption.h"
#include "triage/history/redrivesummary.h"

#include <deque>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

FindState findStateOfFate(LetterFate fate)
{
    switch (fate) {
    case LetterFate::Redriven:
    case LetterFate::Copied:
    case LetterFate::Duplicate:
    case LetterFate::RedrivenByOther:
        return FindState::Redriven;
    case LetterFate::Deleted:
    case LetterFate::DeletedAlong:
    case LetterFate::Rescued:
        return FindState::Deleted;
    case LetterFate::Restored:
    case LetterFate::Reopened:
    case LetterFate::Gone:
        break;
    }
    return FindState::NotFound;
}

//! Changes with every write of any process.
struct JournalRevision
{
    qint64 newestEntry = 0;
    qint64 ownChanges = 0;
    qint64 dataVersion = 0;
    qint64 teamActions = 0;

    bool operator==(const JournalRevision &) const = default;
};

Result<JournalRevision> readJournalRevision(JournalFile &file)
{
    auto row = file.query(u"SELECT (SELECT max(id) FROM entries), total_changes(), data_version, "
                          "(SELECT actions FROM team) FROM pragma_data_version"_s);
    return row.result(row.next() ? JournalRevision{row.value(0).toLongLong(), row.value(1).toLongLong(),
                                                   row.value(2).toLongLong(), row.value(3).toLongLong()}
                                 : JournalRevision());
}

RedriveId redriveOfFate(const EntryFate &fate)
{
    return {.run = fate.run, .entry = fate.run == 0 ? fate.sendingEntry : 0};
}

} // namespace

//! The state of a search. A read keeps it alive after the search is gone.
class HistorySearch::Reader : public std::enable_shared_from_this<Reader>
{
public:
    Reader(Journal *journal, FindQuery query, Options options)
        : m_journal(journal)
        , m_options(std::move(options))
        , m_matcher(std::move(query))
    { }

    void abandon() { m_isAbandoned = true; }
    void drop(qint64 entry) { m_dropped.insert(entry); }
    void follow(std::vector<FindHit> hits) { m_toFollow.push_back(std::move(hits)); }

    QCoro::Task<Result<void>> read(Receiver receive, std::stop_token stop)
    {
        const auto self = shared_from_this();
        m_receive = std::move(receive);
        m_stop = std::move(stop);
        m_redrives.clear();
        const size_t known = m_matches.size();
        const auto revision = co_await callJournal(m_journal, readJournalRevision);
        if (!revision || *revision == m_revision)
            co_return revision.transform([](const JournalRevision &) { });
        auto done = co_await searchUnread();
        if (done) {
            m_unread = {.after = std::exchange(m_newest, revision->newestEntry), .last = revision->newestEntry};
            m_totals.coverage.ofColleagues = revision->teamActions;
            m_unreadOfTeam = revision->teamActions > 0 ? m_unread : EntryRange();
            done = co_await searchUnread();
        }
        if (done)
            done = co_await reportChanges(0, known);
        if (done && !isStopped())
            m_revision = *revision;
        co_return isStopped() ? cancelled() : done;
    }

private:
    struct Status
    {
        EntryFate fate = {};
        QString fix = {};
        std::optional<Verification::State> verification = std::nullopt;

        bool operator==(const Status &) const = default;
    };
    struct Match
    {
        qint64 entry = 0;
        FindHit hit = {};
        Status reported = {};
    };
    struct Redrive
    {
        std::optional<Verification::State> verification = std::nullopt; //!< of its messages that have not failed again
        std::optional<QString> fix = std::nullopt; //!< once it has been read
    };

    [[nodiscard]] bool isStopped() const { return m_isAbandoned || m_stop.stop_requested(); }
    [[nodiscard]] static Result<void> cancelled() { return fail({.kind = ErrorKind::Cancelled, .code = u"stopped"_s}); }

    void addReading(const StoredMessage &message)
    {
        if (const std::pair key(message.broker, message.connection); !m_readings.contains(key))
            m_readings.insert(
                key,
                {m_options.decoderFor ? m_options.decoderFor(message.broker, message.connection) : MessageDecoder(),
                 m_options.masksFor ? m_options.masksFor(message.connection) : MaskRules()});
    }

    //! For a worker. Returns the entries that remain, which after a stop include the rest of \a page.
    EntryRange matchPage(const StoredPage &page, qint64 after)
    {
        for (const StoredMessage &message : page.messages) {
            if (isStopped())
                return {after, message.entry};
            if (auto hit = m_matcher.match(message, m_readings[{message.broker, message.connection}], m_totals))
                m_matches.push_back({message.entry, *std::move(hit)});
        }
        return page.rest;
    }

    QCoro::Task<Result<void>> searchUnread()
    {
        while (!m_unread.isEmpty() || !m_unreadOfTeam.isEmpty()) {
            for (auto &hits : std::exchange(m_toFollow, {}))
                co_await onWorker([&] { m_matcher.follow(std::move(hits)); });
            const bool isOwn = !m_unread.isEmpty();
            auto reading = isOwn
                ? callJournalWithKeys(m_journal, readStoredPage, m_unread, m_options.brokers)
                : callJournal(m_journal, [this](JournalFile &file) {
                      return readTeamMessages(file, m_unreadOfTeam, m_matcher.teamTerms(), m_options.brokers);
                  });
            const auto page = co_await reading;
            if (!page || isStopped())
                co_return page ? cancelled() : fail(page.error());
            for (const StoredMessage &message : page->messages)
                addReading(message);
            const size_t first = m_matches.size();
            EntryRange &unread = isOwn ? m_unread : m_unreadOfTeam;
            unread = co_await onWorker([&] { return matchPage(*page, unread.after); });
            if (const auto reported = co_await reportChanges(first, m_matches.size()); !reported || isStopped())
                co_return reported ? cancelled() : reported;
            const auto dropped = std::remove_if(m_matches.begin() + std::ptrdiff_t(first), m_matches.end(),
                                                [this](const Match &match) { return m_dropped.contains(match.entry); });
            m_matches.erase(dropped, m_matches.end());
            m_dropped.clear();
            m_receive(m_totals);
        }
        co_return {};
    }

    //! Reads the fates of these matches, and passes on those that differ from what was reported.
    QCoro::Task<Result<void>> reportChanges(size_t first, size_t end)
    {
        constexpr size_t batchSize = 100;
        for (; first < end && !isStopped(); first += batchSize) {
            QList<qint64> entries;
            for (size_t at = first; at < std::min(end, first + batchSize); ++at)
                entries += m_matches[at].entry;
            const auto fates = co_await callJournal(m_journal, readFates, entries);
            if (!fates)
                co_return fail(fates.error());
            co_await loadVerifications(&*fates);
            for (size_t at = first; const EntryFate &fate : *fates) {
                const FindHit &hit = m_matches[at++].hit;
                if (fate.sendingEntry != 0 && fate.isEdited && !m_redrives[redriveOfFate(fate)].fix && !isStopped())
                    co_await loadFix(redriveOfFate(fate), !m_readings[{hit.broker, hit.connection}].masks.isEmpty());
            }
            if (isStopped())
                break;
            HistoryMatches page = m_totals;
            for (size_t at = first; const EntryFate &fate : *fates)
                update(m_matches[at++], statusOf(fate), page);
            if (!page.hits.empty() || !page.withdrawn.isEmpty())
                m_receive(std::move(page));
        }
        co_return {};
    }

    QCoro::Task<> loadVerifications(const std::vector<EntryFate> *fates)
    {
        std::vector<RedriveId> missing;
        for (const EntryFate &fate : *fates) {
            if (fate.sendingEntry != 0 && m_redrives.try_emplace(redriveOfFate(fate)).second)
                missing.push_back(redriveOfFate(fate));
        }
        const auto verdicts = co_await redrivesummary::verdicts(m_journal, missing);
        for (const auto &[id, verdict] : verdicts)
            m_redrives[id].verification = Verification{.reason = verdict.reason}.state();
    }

    //! Only the fact of a change is stated if the fix was not stored, or if it quotes values that may be masked.
    QCoro::Task<> loadFix(RedriveId id, bool hasMasks)
    {
        QString &text = m_redrives[id].fix.emplace(QCoreApplication::translate("HistorySearch", "Payload changed"));
        const auto stored = co_await callJournal(m_journal, fixtable::find, id.run, id.entry);
        if (!stored || (hasMasks && stored->hasValues))
            co_return;
        if (!stored->summary.isEmpty())
            text = stored->summary;
        if (stored->change.isEmpty() || !m_options.describeFix)
            co_return;
        auto parsing = onWorker([&stored] { return Change::fromJson(stored->change); });
        if (const auto change = co_await parsing; change && !isStopped())
            text = m_options.describeFix(*change).replace(u'\n', "; "_L1);
    }

    [[nodiscard]] Status statusOf(const EntryFate &fate) const
    {
        if (fate.sendingEntry == 0)
            return {fate};
        const Redrive &redrive = m_redrives.at(redriveOfFate(fate));
        return {fate, fate.isEdited ? redrive.fix.value_or(QString()) : QString(),
                fate.failedAgainAs ? Verification::State::FailedAgain : redrive.verification};
    }

    static void update(Match &match, const Status &status, HistoryMatches &page)
    {
        const Status before = std::exchange(match.reported, status);
        const EntryFate &fate = status.fate;
        if (!fate.fate && before.fate.fate)
            page.withdrawn += match.entry;
        if (!fate.fate || before == status)
            return;
        FindHit &hit = page.hits.emplace_back(match.hit);
        hit.state = findStateOfFate(*fate.fate);
        hit.action = FindAction{.entry = fate.entry,
                                .run = fate.run,
                                .at = fate.at,
                                .who = fate.who,
                                .computer = fate.computer,
                                .reason = fate.reason,
                                .fix = status.fix,
                                .destination = fate.destination,
                                .isOutcomeUnknown = fate.isOutcomeUnknown,
                                .isInProgress = fate.isInProgress,
                                .isInTrash = fate.isInTrash,
                                .verification = status.verification,
                                .failedAgainAs = fate.failedAgainAs,
                                .fate = fate.fate};
    }

    QPointer<Journal> m_journal;
    Options m_options;
    HistoryMatcher m_matcher;
    QHash<std::pair<QString, QString>, HistoryMatcher::Reading> m_readings; //!< by broker and connection
    std::vector<std::vector<FindHit>> m_toFollow;
    qint64 m_newest = 0;
    EntryRange m_unread;
    EntryRange m_unreadOfTeam;
    std::optional<JournalRevision> m_revision; //!< at the start of the latest complete read
    QSet<qint64> m_dropped;
    std::deque<Match> m_matches;
    HistoryMatches m_totals; //!< without hits
    std::atomic_bool m_isAbandoned = false;
    // These belong to the current read.
    Receiver m_receive;
    std::stop_token m_stop;
    std::map<RedriveId, Redrive> m_redrives;
};

HistorySearch::HistorySearch(Journal *journal, FindQuery query, Options options)
    : m_reader(std::make_shared<Reader>(journal, std::move(query), std::move(options)))
{
    if (journal)
        TrashEncryption::of(*journal).retry();
}

HistorySearch::~HistorySearch()
{
    m_reader->abandon();
}

QCoro::Task<Result<void>> HistorySearch::read(Receiver receive, std::stop_token stop)
{
    return m_reader->read(std::move(receive), std::move(stop));
}

void HistorySearch::drop(qint64 entry)
{
    m_reader->drop(entry);
}

void HistorySearch::follow(std::vector<FindHit> hits)
{
    m_reader->follow(std::move(hits));
}

} // namespace dlo
