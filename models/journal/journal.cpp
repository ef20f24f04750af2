// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "journal/journal.h"

#include "journal/alerttable.h"
#include "journal/entries/claimcheck.h"
#include "journal/entries/entryreader.h"
#include "journal/entries/entrywriter.h"
#include "journal/entries/followedentries.h"
#include "journal/journalworker.h"
#include "journal/entries/pendingremovals.h"
#include "journal/repeatfailures.h"
#include "journal/runtable.h"
#include "journal/entries/journalrow.h"
#include "journal/trash/trashencryption.h"
#include "base/core/errorcode.h"

using namespace Qt::StringLiterals;

namespace dlo {

Journal::Journal(const QString &file, QObject *parent)
    : QObject(parent)
    , m_file(file)
    , m_worker(std::make_unique<JournalWorker>(file))
{ }

Journal::~Journal() = default;

bool isJournalTrouble(const QString &code)
{
    return code == ErrorCode::Journal || code == ErrorCode::JournalCorrupt || code == ErrorCode::JournalForeign
        || code == ErrorCode::JournalNewer || code == ErrorCode::JournalOlder || code == ErrorCode::JournalGone;
}

void Journal::note(const std::optional<Error> &error, const Secret &idKey)
{
    m_idKey = idKey;
    const bool same = m_openError.has_value() == error.has_value()
        && (!error || (m_openError->code == error->code && m_openError->serverText == error->serverText));
    m_openError = error;
    if (!same)
        Q_EMIT openErrorChanged();
}

QCoro::Task<Result<void>> Journal::ready()
{
    return callJournal(this, &JournalFile::checkIntegrity);
}

QCoro::Task<Result<QString>> Journal::keepAside()
{
    return callJournal<JournalAccess::Recover>(this, &JournalFile::keepAside);
}

QCoro::Task<Journal::BatchResult> Journal::claimAll(std::vector<EntryClaim> claims)
{
    const QPointer self(this);
    TrashEncryption &encryption = TrashEncryption::of(*this);
    TrashWriteKeys keys;
    for (const EntryClaim &claim : claims) {
        const QString &connection = claim.entry->connection;
        if (!self || keys.contains(connection) || !journalrow::needsEncryption(claim)
            || !encryption.encrypts(connection))
            continue;
        using enum TrashEncryption::Purpose;
        const auto purpose = claim.entry->action == RedriveAction::Remove ? Delete : Send;
        const auto key = co_await encryption.writeKey(purpose);
        if (!key)
            co_return fail(key.error());
        keys.insert(connection, *key);
    }
    auto writing = callJournal<JournalAccess::Write>(self, entrywriter::claimAll, std::move(claims), std::move(keys));
    co_return co_await writing;
}

QCoro::Task<Journal::BatchResult> Journal::updateAll(std::vector<EntryUpdate> updates)
{
    QList<qint64> ids;
    std::ranges::transform(updates, std::back_inserter(ids), &EntryUpdate::id);
    auto write = [updates = std::move(updates)](JournalFile &file) { return entrywriter::updateAll(file, updates); };
    return JournalWorker::ask(this, JournalAccess::Write, std::move(write), ids);
}

QCoro::Task<Result<QStringList>> Journal::claimRefusals(std::vector<JournalEntry> entries)
{
    return callJournal(this, claimcheck::refusals, std::move(entries));
}

QCoro::Task<Result<void>> Journal::prepareRemoval(qint64 id, std::vector<TakenAlong> takenAlong)
{
    const QPointer self(this);
    const auto isDecrypted
        = [](const TakenAlong &other) { return journalrow::payloadKept(other.letter, true) == journalrow::Encrypted; };
    Result<TrashKey> key;
    if (std::ranges::any_of(takenAlong, isDecrypted)) {
        const auto owner = co_await entry(id);
        if (!owner)
            co_return fail(owner.error());
        using enum TrashEncryption::Purpose;
        const auto purpose = std::ranges::any_of(takenAlong, &TakenAlong::isOtherMessage) ? Delete : Send;
        if (self && TrashEncryption::of(*this).encrypts(owner->connection))
            key = co_await TrashEncryption::of(*this).writeKey(purpose);
    }
    if (!key)
        co_return fail(key.error());
    auto writing = callJournal<JournalAccess::Write>(self, pendingremovals::prepare, id, std::move(takenAlong), *key);
    co_return co_await writing;
}

QCoro::Task<Result<DueRemovals>> Journal::dueRemovals(QString broker, qint64 id, QStringList keys)
{
    return callJournal<JournalAccess::Peek>(this, pendingremovals::due, std::move(broker), id, std::move(keys));
}

QCoro::Task<Result<JournalEntry>> Journal::entry(qint64 id)
{
    return callJournal(this, entryreader::entry, id);
}

QCoro::Task<Result<std::vector<JournalEntry>>> Journal::followed(QString broker, EpochMs since, FollowedPlace after)
{
    return callJournal(this, followedentries::after, std::move(broker), since, after);
}

QCoro::Task<Result<bool>> Journal::noteDiedAgain(qint64 id, LetterKey letter, EpochMs failedAt, MatchedBy by)
{
    return callJournal<JournalAccess::Write>(this, repeatfailures::note, id, std::move(letter), failedAt, by);
}

QCoro::Task<Result<QHash<LetterKey, LetterKey>>> Journal::diedOfRun(qint64 id)
{
    return callJournal(this, repeatfailures::ofRun, id);
}

QCoro::Task<Result<qint64>> Journal::addAlert(AlertRecord alert)
{
    return callJournal<JournalAccess::Write>(this, alerttable::add, std::move(alert));
}

QCoro::Task<Result<void>> Journal::endAlert(qint64 id, EpochMs at)
{
    return callJournal<JournalAccess::Write>(this, alerttable::end, id, at);
}

QCoro::Task<Result<void>> Journal::acknowledgeAlert(qint64 id, QString note, EpochMs at)
{
    return callJournal<JournalAccess::Write>(this, alerttable::acknowledge, id, std::move(note), at);
}

QCoro::Task<Result<std::vector<AlertRecord>>> Journal::alerts(int limit)
{
    return callJournal(this, alerttable::select, u"ORDER BY id DESC LIMIT ?"_s, limit);
}

QCoro::Task<Result<qint64>> Journal::beginRun(RunRecord run)
{
    return callJournal<JournalAccess::Write>(this, runtable::begin, std::move(run));
}

QCoro::Task<Result<void>> Journal::noteRun(qint64 id, RunRecord::State state, RedriveCounts counts)
{
    return callJournal<JournalAccess::Write>(this, runtable::note, id, state, counts);
}

QCoro::Task<Result<void>> Journal::leaveRun(qint64 id)
{
    return callJournal<JournalAccess::Write>(this, runtable::leave, id);
}

QCoro::Task<Result<RunRecord>> Journal::takeOverRun(qint64 id)
{
    return callJournal<JournalAccess::Write>(this, runtable::takeOver, id);
}

QCoro::Task<Result<std::vector<RunRecord>>> Journal::runs(int limit)
{
    return callJournal(this, runtable::newest, limit);
}

QCoro::Task<Result<std::vector<RunRecord>>> Journal::interruptedRuns()
{
    return callJournal(this, runtable::interrupted);
}

QCoro::Task<Result<QHash<QString, Step>>> Journal::stepsOfRun(qint64 id)
{
    return callJournal(this, runtable::steps, id);
}

QCoro::Task<Result<JournalEntry>> Journal::takeOver(qint64 id)
{
    return callJournal<JournalAccess::WriteAlone>(this, entrywriter::takeOver, id);
}

QCoro::Task<Result<bool>> Journal::sentBefore(qint64 id)
{
    return callJournal(this, entryreader::sentBefore, id);
}

QCoro::Task<Result<bool>> Journal::followsUnsent(qint64 id)
{
    return callJournal(this, entryreader::followsUnsent, id);
}

QCoro::Task<Result<bool>> Journal::storedBefore(qint64 id, const QString &messageId)
{
    return callJournal(this, entryreader::storedBefore, id, messageId);
}

QCoro::Task<Result<std::optional<QByteArray>>> Journal::sentPayload(qint64 id)
{
    return callJournalWithKeys(this, entryreader::sentPayload, id);
}

QCoro::Task<Result<std::optional<std::vector<Header>>>> Journal::sentHeaders(qint64 id)
{
    return callJournalWithKeys(this, entryreader::sentHeaders, id);
}

QCoro::Task<Result<std::vector<JournalEntry>>> Journal::entries(const QList<qint64> &ids)
{
    return callJournal(this, entryreader::select, u"id IN (SELECT value FROM json_each(?)) ORDER BY changed_at, id"_s,
                       QVariantList{jsonOfIds(ids)});
}

QCoro::Task<Result<std::vector<JournalEntry>>> Journal::entries(int limit)
{
    return callJournal(this, entryreader::select, u"TRUE ORDER BY id DESC LIMIT ?"_s, QVariantList{limit});
}

QCoro::Task<Result<std::vector<JournalEntry>>> Journal::unfinished()
{
    return callJournal(this, entrywriter::unfinished);
}

QCoro::Task<Result<DeadLetter>> Journal::kept(qint64 id)
{
    return callJournalWithKeys(this, entryreader::kept, id);
}

} // namespace dlo
