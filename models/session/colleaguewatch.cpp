// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "session/colleaguewatch.h"

#include "journal/entries/journalrow.h"
#include "journal/entries/restores.h"
#include "journal/journalworker.h"
#include "messages/list/manyletters.h"
#include "redrive/team/teamguard.h"
#include "session/session.h"
#include "monitoring/dlq/dlqindex.h"

using namespace Qt::StringLiterals;

namespace dlo {

struct ColleagueWatch::News
{
    Cursor cursor = {};
    std::vector<JournalEntry> entries = {}; //!< the latest fewLetters
    qint64 marks = 0; //!< on any broker, like the next
    qint64 reopens = 0;

    static Result<News> read(JournalFile &file, const QString &broker, std::optional<Cursor> after)
    {
        const Cursor from = after.value_or(Cursor());
        auto ends = file.query(u"SELECT (SELECT max(id) FROM entries), (SELECT max(seq) FROM log_marks), (SELECT "
                               u"max(rowid) FROM reopens), "
                               "(SELECT count(*) FROM log_marks WHERE ? AND seq>? AND shared=2), "
                               "(SELECT count(*) FROM reopens WHERE ? AND rowid>? AND +origin IS NOT NULL)"_s,
                               {after.has_value(), from.mark, after.has_value(), from.reopen});
        if (const auto found = ends.expectRow(); !found)
            return fail(found.error());
        const auto number = [&ends](int column) { return ends.value(column).toLongLong(); };
        News news{.cursor = {number(0), number(1), number(2)}, .marks = number(3), .reopens = number(4)};
        auto rows = file.query(u"SELECT %1 FROM entries WHERE id>? AND id<=? AND +origin IS NOT NULL AND +broker=? "
                               "ORDER BY id DESC LIMIT ?"_s.arg(journalrow::columns),
                               {after.value_or(news.cursor).entry, news.cursor.entry, broker, qint64(fewLetters)});
        while (rows.next())
            news.entries.push_back(journalrow::entryOf(rows.row()));
        return rows.result(std::move(news));
    }
};

ColleagueWatch::ColleagueWatch(Session &session, QObject *parent)
    : QObject(parent)
    , m_session(session)
{
    m_soon.setSingleShot(true);
    m_soon.setInterval(std::chrono::milliseconds(100));
    m_soon.callOnTimeout(this, &ColleagueWatch::read);
    connect(&session.journal(), &Journal::changed, this, &ColleagueWatch::readSoon);
    connect(&session, &Session::stateChanged, this, &ColleagueWatch::readSoon);
    connect(&session.loader(), &LetterLoader::changed, this, &ColleagueWatch::rereadIfDue, Qt::QueuedConnection);
}

void ColleagueWatch::readSoon()
{
    if (!m_soon.isActive())
        m_soon.start();
}

QCoro::Task<> ColleagueWatch::read()
{
    if (!m_session.isReady() || !TeamGuard::of(&m_session.journal(), m_session.broker()))
        co_return m_cursor.reset();
    if (std::exchange(m_isReading, true))
        co_return readSoon();
    const QPointer self(this);
    const QString broker = m_session.broker();
    const auto news = co_await callJournal(&m_session.journal(), &News::read, broker, m_cursor);
    if (!self)
        co_return;
    m_isReading = false;
    if (!news) // the window reports the journal's errors
        co_return;
    m_cursor = news->cursor;
    if (m_session.isReady() && m_session.broker() == broker)
        apply(*news);
}

void ColleagueWatch::apply(const News &news)
{
    // Uploaded history is about messages that may be back by now. The computers' clocks may differ by so much.
    constexpr EpochMs clockError = 300'000;
    LetterLoader &loader = m_session.loader();
    const auto &listed = loader.query().queue;
    const bool marks = m_session.info().capabilities.settlement == Settlement::MarkHandled;
    std::vector<LetterKey> gone;
    QMap<QString, Verdict> byQueue;
    bool isListWrong = news.entries.size() == fewLetters;
    for (const JournalEntry &entry : news.entries) {
        const bool isDone = entry.step == Step::Done;
        if (entry.changedAt < loader.startedAt() - clockError
            || !(isDone || isOpen(entry.step) || wasTakenAlong(entry)))
            continue;
        if (isOfAll(entry.action) || !byQueue.contains(entry.letter.queue))
            byQueue.insert(entry.letter.queue,
                           {.action = entry.action, .outcome = Outcome::Done, .letter = entry.letter});
        const bool isListed = !listed || listed == entry.letter.queue;
        if (isOfAll(entry.action) || isRestore(entry) || isOpen(entry.step))
            isListWrong = isListWrong || isListed;
        else if (wasTakenAlong(entry) || removesLetter(entry.action, entry.removesOriginal))
            gone.push_back(entry.letter);
    }
    if (marks && (news.reopens > 0 || news.marks > std::ssize(gone))) { // they name no queue of ours
        isListWrong = true;
        loader.cache().clear();
    }
    if (byQueue.isEmpty() && !isListWrong)
        return;

    m_session.listUpdater().removeSoon(gone);
    m_session.listUpdater().noteWrite();
    for (const auto &[queue, verdict] : byQueue.asKeyValueRange()) {
        m_session.index().noteAction(verdict);
        m_session.counts().invalidate(queue);
        m_session.depth().favourBriefly(queue);
        loader.cache().remove(queue);
    }
    m_session.depth().sampleNow();
    const bool listsHandled = loader.query().range.states != StateFilter::Open;
    // A read that is under way may have listed them before they left.
    const bool mayBeStale = !gone.empty() && (listsHandled || loader.state() == LetterLoader::State::Loading);
    m_needsList = m_needsList || isListWrong || mayBeStale;
    rereadIfDue();
}

void ColleagueWatch::rereadIfDue()
{
    LetterLoader &loader = m_session.loader();
    if (loader.state() == LetterLoader::State::Loading || !std::exchange(m_needsList, false))
        return;
    if (loader.state() == LetterLoader::State::Complete && m_session.canReadFreely())
        loader.refreshAfterAction();
}

} // namespace dlo
