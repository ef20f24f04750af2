// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "journal/trash/trashencryption.h"

#include "base/core/turns.h"
#include "journal/journal.h"

#include <QScopeGuard>
#include <QTimer>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

//! The name of a key in the keychain, and in the journal's table \c keys.
QString trashKeyEntry(const QString &id)
{
    return "trash-key/"_L1 + id;
}

std::unexpected<Error> trashKeyFailure(ErrorKind kind, const QString &text = {})
{
    return fail({.kind = kind, .code = ErrorCode::NoKeychain, .serverText = text, .component = Component::Keychain});
}

Result<std::vector<QString>> readTrashKeyIds(JournalFile &file)
{
    return file.query(u"SELECT value FROM keys WHERE name LIKE ? ORDER BY rowid DESC"_s, {trashKeyEntry(u"%"_s)})
        .list([](const QSqlQuery &row) { return row.value(0).toString(); });
}

Result<void> addTrashKeyId(JournalFile &file, const QString &id)
{
    return file.query(u"INSERT OR IGNORE INTO keys VALUES (?,?)"_s, {trashKeyEntry(id), id}).result();
}

//! Ends a turn with its scope. The next caller continues from the event loop, after this one's caller.
[[nodiscard]] auto leavingKeychainTurn(const std::shared_ptr<Turns> &turns)
{
    return qScopeGuard([turns] { QTimer::singleShot(0, [turns] { Turns::leave(turns); }); });
}

} // namespace

bool isTrashKeyError(const Error &error)
{
    return error.component == Component::Keychain && error.kind == ErrorKind::Unavailable;
}

TrashEncryption::TrashEncryption(Journal &journal)
    : QObject(&journal)
    , m_journal(journal)
    , m_turns(std::make_shared<Turns>())
{ }

TrashEncryption &TrashEncryption::of(Journal &journal)
{
    auto *found = journal.findChild<TrashEncryption *>(Qt::FindDirectChildrenOnly);
    return found ? *found : *new TrashEncryption(journal);
}

bool TrashEncryption::encrypts(const QString &connection) const
{
    return m_backend.encrypts && m_backend.encrypts(connection);
}

QCoro::Task<Result<TrashKey>> TrashEncryption::readKey(QString id)
{
    const QPointer self(this);
    if (m_keys.contains(id))
        co_return m_keys.value(id);
    if (!m_backend.readSecret)
        co_return trashKeyFailure(ErrorKind::Unavailable);
    auto reading = m_backend.readSecret(trashKeyEntry(id));
    const auto secret = co_await reading;
    if (!secret)
        co_return fail(secret.error());
    const TrashKey key(*secret);
    if (key.id() != id)
        co_return trashKeyFailure(ErrorKind::NotFound);
    if (self)
        m_keys.insert(id, key);
    co_return key;
}

QCoro::Task<Result<TrashKey>> TrashEncryption::findOrCreateKey(Purpose purpose)
{
    const QPointer self(this);
    const auto ids = co_await callJournal(&m_journal, readTrashKeyIds);
    if (!ids)
        co_return fail(ids.error());
    for (const QString &id : *ids) {
        if (!self)
            break;
        if (const auto key = co_await readKey(id); key || key.error().kind != ErrorKind::NotFound)
            co_return key;
    }
    const TrashKey key = TrashKey::generate();
    if (!self || key.isNull())
        co_return trashKeyFailure(ErrorKind::Unavailable);
    const bool creates = purpose != Purpose::DryRun && m_backend.writeSecret;
    if (creates) {
        auto writing = m_backend.writeSecret(trashKeyEntry(key.id()), key.secret());
        if (const auto written = co_await writing; !written || !self)
            co_return written ? trashKeyFailure(ErrorKind::Unavailable) : fail(written.error());
    }
    const auto stored = co_await readKey(key.id());
    if (!stored && stored.error().kind != ErrorKind::NotFound)
        co_return stored;
    if (!creates)
        co_return TrashKey();
    if (!stored || !self)
        co_return trashKeyFailure(ErrorKind::Unavailable, u"the key was not stored"_s);
    const auto added = co_await callJournal<JournalAccess::Write>(&m_journal, addTrashKeyId, key.id());
    co_return added ? stored : fail(added.error());
}

QCoro::Task<Result<TrashKey>> TrashEncryption::writeKey(Purpose purpose)
{
    const QPointer self(this);
    const auto askedAt = Clock::now();
    const auto turn = leavingKeychainTurn(m_turns);
    co_await Turns::enter(m_turns);
    if (!self)
        co_return trashKeyFailure(ErrorKind::Unavailable);
    if (!m_writeKey.isNull())
        co_return std::as_const(m_writeKey);
    if (m_lacksKey && purpose >= Purpose::Send)
        co_return TrashKey();
    Result<TrashKey> key;
    // One prompt for all who were waiting, and for the checks that follow a dismissed one.
    if (m_writeKeyFailure && askedAt < std::max(m_writeKeyFailure->first, m_loadsResumeAt)) {
        key = fail(std::as_const(m_writeKeyFailure->second));
    } else {
        key = co_await findOrCreateKey(purpose);
        if (!self || (!key && isJournalTrouble(key.error().code)))
            co_return key;
        m_writeKey = key.value_or(TrashKey());
        if (!key) {
            m_writeKeyFailure.emplace(Clock::now(), key.error());
            pauseIfPrompted(askedAt);
        }
    }
    m_lacksKey = !key && purpose != Purpose::Delete;
    co_return purpose == Purpose::Send ? key.value_or(TrashKey()) : key;
}

void TrashEncryption::pauseIfPrompted(Clock::time_point askedAt)
{
    if (Clock::now() - askedAt >= m_promptTime)
        m_loadsResumeAt = Clock::now() + std::chrono::minutes(1);
}

QCoro::Task<bool> TrashEncryption::load(QSet<QString> ids)
{
    const QPointer self(this);
    const auto turn = leavingKeychainTurn(m_turns);
    co_await Turns::enter(m_turns);
    bool hasAny = false;
    for (const QString &id : std::as_const(ids)) {
        const auto askedAt = Clock::now();
        if (!self || (askedAt < m_loadsResumeAt && !m_keys.contains(id)))
            continue;
        const auto key = co_await readKey(id);
        hasAny |= key.has_value();
        if (self && !key)
            pauseIfPrompted(askedAt);
    }
    co_return hasAny;
}

} // namespace dlo
