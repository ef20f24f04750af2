// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "journal/journalworker.h"
#include "journal/trash/trashkey.h"

#include <chrono>

namespace dlo {

class Turns;

/*! The connections' choices and the keys of a journal's encrypted payloads.

    Each key has a keychain entry of its own, named after its ID, and each journal entry names its key. So no key is
    ever overwritten: processes that create one at the same moment, or a computer that lacks the old one, only add
    another. The keychain is asked only when a key is needed, one request at a time. GUI thread. */
class TrashEncryption : public QObject
{
    Q_OBJECT
public:
    //! Connections are profile IDs. The keychain functions are those of SecretStore.
    struct Backend
    {
        std::function<bool(const QString &connection)> encrypts = {};
        std::function<QCoro::Task<Result<Secret>>(const QString &entry)> readSecret = {};
        std::function<QCoro::Task<Result<void>>(const QString &entry, const Secret &)> writeSecret = {};
    };
    //! What the key for new entries is wanted for.
    enum class Purpose : std::uint8_t
    {
        DryRun, //!< as Check, but it creates no key, so it may get a null one
        Check, //!< a preflight, which reports what would be lost without the key
        Send, //!< the copy replaces the payload, so it gets a null key instead of the keychain's error
        Delete, //!< it gets the error, unless an earlier call has shown that there is no key
    };

    [[nodiscard]] static TrashEncryption &of(Journal &journal);
    //! Without one, all connections leave payloads out, and encrypted entries are locked.
    void setBackend(Backend backend) { m_backend = std::move(backend); }

    [[nodiscard]] bool encrypts(const QString &connection) const;
    //! The keychain has failed to provide the key. Sends and deletes leave payloads out until a check succeeds.
    [[nodiscard]] bool lacksKey() const { return m_lacksKey; }

    //! The key for new entries. A new one is read back from the keychain before it is used. Errors are the journal's,
    //! or isTrashKeyError(). Calls finish in order.
    QCoro::Task<Result<TrashKey>> writeKey(Purpose purpose);

    [[nodiscard]] TrashKeyring keyring() const { return {m_keys}; }
    //! Whether keyring() now has any of \a ids. A slow failure means a dismissed prompt or a timeout, so the keychain
    //! is then left alone for a minute, or until retry().
    QCoro::Task<bool> load(QSet<QString> ids);
    void retry() { m_loadsResumeAt = {}; }
    void setPromptTime(std::chrono::milliseconds time) { m_promptTime = time; } //!< what counts as slow; for tests

private:
    using Clock = std::chrono::steady_clock;

    explicit TrashEncryption(Journal &journal);
    //! NotFound also if the entry holds something else.
    QCoro::Task<Result<TrashKey>> readKey(QString id);
    QCoro::Task<Result<TrashKey>> findOrCreateKey(Purpose purpose);
    void pauseIfPrompted(Clock::time_point askedAt); //!< after a failure

    Journal &m_journal;
    Backend m_backend;
    QHash<QString, TrashKey> m_keys;
    TrashKey m_writeKey;
    std::shared_ptr<Turns> m_turns; //!< at the keychain
    std::optional<std::pair<Clock::time_point, Error>> m_writeKeyFailure;
    bool m_lacksKey = false;
    Clock::time_point m_loadsResumeAt;
    std::chrono::milliseconds m_promptTime{500};
};

//! The connection keeps payloads encrypted, but the keychain does not provide the key. Nothing may be deleted.
[[nodiscard]] bool isTrashKeyError(const Error &error);

//! Calls function(file, keyring, arguments...) on the worker of \a journal, and again if keys that it lacked could be
//! loaded.
template <typename Function, typename... Arguments>
auto callJournalWithKeys(QPointer<Journal> journal, Function function, Arguments... arguments)
    -> QCoro::Task<std::invoke_result_t<Function, JournalFile &, TrashKeyring &, Arguments &...>>
{
    while (true) {
        TrashKeyring keyring = journal ? TrashEncryption::of(*journal).keyring() : TrashKeyring();
        auto reading = callJournal(journal, function, std::ref(keyring), arguments...);
        auto answer = co_await reading;
        if (!answer || !journal || keyring.missing.isEmpty())
            co_return answer;
        auto loading = TrashEncryption::of(*journal).load(keyring.missing);
        if (const bool hasMore = co_await loading; !hasMore)
            co_return answer;
    }
}

} // namespace dlo
