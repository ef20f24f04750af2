// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "journal/trash/journalarchive.h"

#include "base/core/job.h"
#include "journal/alerttable.h"
#include "journal/entries/entryreader.h"
#include "journal/repeatfailures.h"
#include "journal/journalschema.h"
#include "journal/journalworker.h"
#include "journal/trash/trashemptying.h"
#include "journal/trash/trashencryption.h"
#include "journal/trash/trashfile.h"
#include "journal/trash/trashfilter.h"

#include <algorithm>
#include <chrono>
#include <limits>
#include <memory>
#include <utility>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

constexpr int emptiedAtOnce = 100;

Error stopped()
{
    return {.kind = ErrorKind::Cancelled, .code = u"stopped"_s};
}

Result<void> createIndexes(JournalFile &file)
{
    return journalschema::createBrowsingIndexes(file.database());
}

Result<qint64> selectNumber(JournalFile &file, const QString &sql)
{
    return file.query(sql).number();
}

} // namespace

JournalArchive::JournalArchive(Journal &journal, QObject *parent)
    : QObject(parent)
    , m_journal(&journal)
{
    connect(&journal, &Journal::changed, this, &JournalArchive::changed);
}

struct JournalArchive::Search
{
    QString text;
    TrashFilter filter;
    QHash<std::pair<QString, QString>, MessageDecoder> decoders = {}; //!< by broker and connection
};

MessageDecoder JournalArchive::decoderFor(const JournalEntry &entry) const
{
    return m_decoders ? m_decoders(entry.broker, entry.connection) : MessageDecoder();
}

QCoro::Task<TrashPage> JournalArchive::filtered(TrashPage page, std::shared_ptr<Search> search, qsizetype limit,
                                                std::stop_token stop)
{
    for (const TrashedLetter &each : page.letters) {
        if (const std::pair key(each.entry.broker, each.entry.connection); !search->decoders.contains(key))
            search->decoders.insert(key, decoderFor(each.entry));
    }
    co_await onWorker([&, decoders = search->decoders] {
        for (TrashedLetter &each : std::exchange(page.letters, {})) {
            if (std::ssize(page.letters) >= limit || stop.stop_requested()) {
                page.next = each.entry.id + 1;
                break;
            }
            const Observed match
                = search->filter.test(each, decoders.value({each.entry.broker, each.entry.connection}));
            page.untested += match == Observed::Unknown ? 1 : 0;
            each.letter.payload = {};
            if (match == Observed::Yes)
                page.letters.push_back(std::move(each));
        }
    });
    co_return page;
}

QCoro::Task<Result<TrashPage>> JournalArchive::trash(TrashQuery query, std::optional<qint64> below, qsizetype most,
                                                     std::stop_token stop, QDeadlineTimer deadline)
{
    const QPointer self(this);
    const auto journal = m_journal;
    auto search = below && m_search && m_search->text == query.words ? m_search : nullptr;
    if (!search && !QStringView(query.words).trimmed().isEmpty()) {
        const auto filter = co_await onWorker(&TrashFilter::parse, query.words, QDateTime::currentDateTime(query.zone));
        if (!self)
            co_return fail(stopped());
        if (!filter)
            co_return fail({.kind = ErrorKind::Rejected, .code = u"invalid-filter"_s, .component = Component::Program});
        m_search = search = std::make_shared<Search>(query.words, *filter);
    }
    TrashPage found{.next = below};
    do {
        if (stop.stop_requested())
            co_return fail(stopped());
        const qsizetype missing = most - qsizetype(found.letters.size());
        auto part
            = co_await callJournalWithKeys(journal, [&, from = found.next](JournalFile &source, TrashKeyring &keyring) {
                  return trashfile::page(source, keyring, query, search != nullptr, from, search ? pageSize : missing,
                                         QDeadlineTimer(piece));
              });
        if (self && part && search)
            part = co_await filtered(*std::move(part), search, missing, stop);
        if (!self)
            co_return fail(stopped());
        if (!part)
            co_return fail(part.error());
        std::ranges::move(part->letters, std::back_inserter(found.letters));
        found.next = part->next;
        found.untested += part->untested;
        if (part->reached != 0)
            found.reached = part->reached;
    } while (found.next && qsizetype(found.letters.size()) < most && !deadline.hasExpired());
    if (stop.stop_requested())
        co_return fail(stopped());
    co_return found;
}

QCoro::Task<Result<TrashSurvey>> JournalArchive::survey(std::stop_token stop,
                                                        std::function<void(const TrashSurvey &)> told)
{
    const QPointer self(this);
    const auto journal = m_journal;
    if (auto ready = co_await callJournal(journal, createIndexes); !ready)
        co_return fail(ready.error());
    TrashSurvey survey;
    trashfile::Place place;
    while (!place.isEnd) {
        if (!self || stop.stop_requested())
            co_return fail(stopped());
        const auto reached = co_await callJournal(journal, [place, &survey](JournalFile &source) {
            return trashfile::count(source, place, survey, QDeadlineTimer(piece));
        });
        if (!reached)
            co_return fail(reached.error());
        place = *reached;
        if (self && told && !stop.stop_requested())
            told(survey);
    }
    co_return survey;
}

QCoro::Task<Result<DeadLetter>> JournalArchive::letter(qint64 id)
{
    return callJournalWithKeys(m_journal, entryreader::kept, id);
}

QCoro::Task<Result<TrashedLetter>> JournalArchive::entry(qint64 id)
{
    return callJournalWithKeys(m_journal, trashfile::entry, id);
}

QCoro::Task<Result<std::optional<JournalEntry>>> JournalArchive::cameOf(QString broker, LetterKey letter)
{
    return callJournal(m_journal, repeatfailures::cameOf, std::move(broker), std::move(letter));
}

QCoro::Task<Result<EmptiedTrash>> JournalArchive::empty(std::vector<qint64> ids, std::stop_token stop)
{
    const QPointer self(this);
    const auto journal = m_journal;
    EmptiedTrash done;
    for (size_t from = 0; from < ids.size(); from += emptiedAtOnce) {
        if (!self || stop.stop_requested())
            break;
        const auto until = std::min(ids.size(), from + emptiedAtOnce);
        std::vector<qint64> some(ids.begin() + std::ptrdiff_t(from), ids.begin() + std::ptrdiff_t(until));
        const auto part = co_await callJournal(journal, trashemptying::empty, std::move(some));
        if (!part)
            co_return fail(part.error());
        done.letters += part->letters;
        done.bytes += part->bytes;
        done.spared += part->spared;
    }
    if (self && done.letters > 0)
        co_await finishEmptying();
    co_return done;
}

QCoro::Task<Result<EmptiedTrash>> JournalArchive::emptyAll(std::stop_token stop)
{
    return emptyOldest(std::numeric_limits<EpochMs>::max(), std::numeric_limits<qint64>::max(), std::move(stop));
}

QCoro::Task<Result<EmptiedTrash>> JournalArchive::emptyBy(TrashRule rule, EpochMs now, std::stop_token stop)
{
    const QPointer self(this);
    EmptiedTrash done;
    if (rule.days) {
        const EpochMs before = now - *rule.days * std::chrono::milliseconds(std::chrono::days(1)).count();
        const auto part = co_await emptyOldest(before, std::numeric_limits<qint64>::max(), stop);
        if (!part)
            co_return fail(part.error());
        done = *part;
    }
    if (!rule.bytes || !self)
        co_return done;
    const auto survey = co_await this->survey(stop);
    if (!survey)
        co_return fail(survey.error());
    if (!self || survey->bytes <= *rule.bytes)
        co_return done;
    const auto part
        = co_await emptyOldest(std::numeric_limits<EpochMs>::max(), survey->bytes - *rule.bytes, std::move(stop));
    if (!part)
        co_return fail(part.error());
    done.letters += part->letters;
    done.bytes += part->bytes;
    co_return done;
}

QCoro::Task<Result<EmptiedTrash>> JournalArchive::emptyOldest(EpochMs before, qint64 excess, std::stop_token stop)
{
    const QPointer self(this);
    const auto journal = m_journal;
    if (auto ready = co_await callJournal(journal, createIndexes); !ready)
        co_return fail(ready.error());
    const auto newest = co_await callJournal(journal, selectNumber, u"SELECT max(id) FROM entries"_s);
    if (!newest)
        co_return fail(newest.error());
    EmptiedTrash done;
    bool more = true;
    while (more && self && !stop.stop_requested() && done.bytes < excess) {
        const auto part = co_await callJournal(journal, trashemptying::emptyOldest, *newest, before,
                                               excess - done.bytes, emptiedAtOnce);
        if (!part)
            co_return fail(part.error());
        done.letters += part->letters;
        done.bytes += part->bytes;
        more = part->letters > 0;
    }
    if (self && done.letters > 0)
        co_await finishEmptying();
    co_return done;
}

QCoro::Task<Result<LetterHistory>> JournalArchive::history(QString broker, DeadLetter letter)
{
    return callJournal(m_journal, letterhistory::read, std::move(broker), std::move(letter));
}

QCoro::Task<Result<void>> JournalArchive::noteSeen(QString broker, LetterKey letter, EpochMs at)
{
    return callJournal(m_journal, letterhistory::noteSeen, std::move(broker), std::move(letter), at);
}

QCoro::Task<JournalExportOutcome> JournalArchive::exportJournal(JournalExport what, std::stop_token stop,
                                                                std::function<void(qint64 done, qint64 all)> told)
{
    const QPointer self(this);
    const auto journal = m_journal;
    const auto all = co_await callJournal(journal, selectNumber, u"SELECT count(*) FROM entries"_s);
    if (!all)
        co_return JournalExportOutcome{.error = all.error()};
    const auto file = std::make_shared<JournalExportFile>(std::move(what));
    const auto failed = [file](Error error) {
        auto outcome = file->outcome();
        outcome.error = std::move(error);
        return outcome;
    };
    Result<void> written = co_await onWorker([file] { return file->begin(); });
    qint64 last = 0;
    while (written) {
        if (!self || stop.stop_requested())
            co_return failed(stopped());
        auto rows = co_await callJournal(
            journal, [last](JournalFile &source) { return journalexport::rows(source, last, QDeadlineTimer(piece)); });
        if (!rows)
            co_return failed(rows.error());
        if (rows->empty())
            break;
        last = rows->back().entry.id;
        written = co_await onWorker([file, some = *std::move(rows)] { return file->add(some); });
        if (self && told && !stop.stop_requested())
            told(file->outcome().entries, *all);
    }
    for (last = 0; written;) {
        if (!self || stop.stop_requested())
            co_return failed(stopped());
        auto alerts = co_await callJournal(journal, alerttable::select, u"WHERE id>? ORDER BY id LIMIT 500"_s, last);
        if (!alerts)
            co_return failed(alerts.error());
        if (alerts->empty())
            break;
        last = alerts->back().id;
        written = co_await onWorker([file, some = *std::move(alerts)] { return file->addAlerts(some); });
    }
    if (!self || stop.stop_requested())
        co_return failed(stopped());
    if (written)
        written = co_await onWorker([file] { return file->end(); });
    co_return written ? file->outcome() : failed(written.error());
}

//! If the file cannot be shrunk, its space is reused.
QCoro::Task<void> JournalArchive::finishEmptying()
{
    const QPointer self(this);
    for (bool more = true; more && self;)
        more = (co_await callJournal(m_journal, trashemptying::giveBack)).value_or(false);
    if (self)
        Q_EMIT emptied();
}

} // namespace dlo
