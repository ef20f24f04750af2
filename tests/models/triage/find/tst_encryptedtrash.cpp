// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "journal/trash/trashencryption.h"

#include "triage/find/messagefinder.h"
#include "models/journal/archivefixture.h"
#include "models/triage/watch/lockablekeychain.h"
#include "session/profilestore.h"
#include "session/trashchoice.h"

#include <QDirIterator>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;
using test::await;

//! Decrypted payloads in the journal: what is stored, who can read it, and what happens without the key.
class EncryptedTrashTest : public QObject, test::ArchiveFixture
{
    Q_OBJECT

    std::unique_ptr<ProfileStore> m_profiles;
    std::unique_ptr<test::LockableKeychain> m_keychain;
    std::unique_ptr<MessageFinder> m_finder;

    static DeadLetter order(int number, Protection protection = Protection::DecryptedByBroker)
    {
        DeadLetter letter = test::sampleLetter(number);
        letter.payload = Slice::of(QByteArray(R"({"ref":"planted-)" + QByteArray::number(number) + R"("})"));
        letter.protection = protection;
        return letter;
    }
    static JournalEntry repair()
    {
        JournalEntry edited = entry();
        edited.payload = R"({"ref":"planted-edit"})";
        edited.headers = {{.name = u"card"_s, .value = "planted-header"}};
        return edited;
    }
    //! As a new process, which has no key in memory.
    void restart()
    {
        m_finder.reset();
        m_archive.reset();
        m_journal = std::make_unique<Journal>(m_file);
        m_archive = std::make_unique<JournalArchive>(*m_journal);
        setUpTrashEncryption(*m_journal, *m_profiles, *m_keychain);
    }
    QStringList filesWith(const QByteArray &text) const
    {
        QStringList found;
        for (QDirIterator files(m_dir->path(), QDir::Files | QDir::Hidden, QDirIterator::Subdirectories);
             files.hasNext();) {
            QFile file(files.next());
            if (!file.open(QIODevice::ReadOnly) || file.readAll().replace('\0', "").contains(text)) // also as UTF-16
                found += files.fileName();
        }
        return found;
    }
    qint64 number(const QString &sql)
    {
        return await(callJournal(m_journal.get(), [sql](JournalFile &file) { return file.query(sql).number(); }))
            .value();
    }
    void find(const QString &text)
    {
        m_finder = std::make_unique<MessageFinder>(FindQuery::parse(text, QDateTime::currentDateTimeUtc()).value(),
                                                   *m_journal, MessageFinder::Options());
        QTRY_VERIFY(!m_finder->isRunning() && !m_finder->results()->isPending);
    }
    FindState found() const
    {
        const auto &rows = m_finder->results()->rows;
        return rows.empty() ? FindState::NotFound : rows.front().state();
    }
    TrashKept keptOf(qint64 id) { return await(m_archive->entry(id)).value().kept; }

private Q_SLOTS:
    void init()
    {
        setUp();
        m_keychain = std::make_unique<test::LockableKeychain>();
        m_profiles = std::make_unique<ProfileStore>(m_dir->filePath(u"connections.json"_s));
        QVERIFY(m_profiles->load());
        QVERIFY(m_profiles->put({.id = entry().connection, .name = u"shop"_s, .url = QUrl(u"http://shop.invalid"_s)}));
        restart();
    }
    void cleanup()
    {
        m_finder.reset();
        tearDown();
    }

    void valuesAreBoundToTheirKeyRoleAndMessage()
    {
        const TrashKey key = TrashKey::generate();
        const QByteArray stored = key.encrypt("text", TrashValue::Payload, u"a"_s).value();
        QCOMPARE(key.decrypt(stored, TrashValue::Payload, u"a"_s), "text");
        QVERIFY(key.encrypt("text", TrashValue::Payload, u"a"_s) != stored);
        QVERIFY(!key.decrypt(stored, TrashValue::SentPayload, u"a"_s));
        QVERIFY(!key.decrypt(stored, TrashValue::Payload, u"b"_s));
        QVERIFY(!TrashKey::generate().decrypt(stored, TrashValue::Payload, u"a"_s));
        for (qsizetype at = 0; at < stored.size(); ++at) {
            QByteArray damaged = stored;
            damaged[at] = char(damaged[at] ^ 1);
            QVERIFY(!key.decrypt(damaged, TrashValue::Payload, u"a"_s));
            QVERIFY(!key.decrypt(stored.first(at), TrashValue::Payload, u"a"_s));
        }
        QCOMPARE(key.decrypt(key.encrypt("", TrashValue::Payload, {}).value(), TrashValue::Payload, {}), "");
    }

    void everythingIsReadBackAndNothingIsOnDiskInTheClear()
    {
        const qint64 repaired = act(order(1), repair(), Step::Done);
        JournalEntry unedited = entry();
        unedited.payload = order(2).payload.bytes();
        const qint64 resent = act(order(2), unedited, Step::Done);
        const qint64 deleted = act(order(3), entry(RedriveAction::Remove), Step::Removing);
        QVERIFY(await(m_journal->prepareRemoval(deleted, {{.letter = order(4)}})));
        QVERIFY(await(test::releaseEntry(m_journal.get(), deleted, Step::Done)));
        DeadLetter plain = test::sampleLetter(5);
        plain.payload = Slice::of(QByteArray("in-the-open"));
        QVERIFY(removed(plain));
        QCOMPARE(await(m_archive->exportJournal({.file = m_dir->filePath(u"export"_s)})).leftOut, 4);
        QVERIFY(filesWith("in-the-open").contains(u"journal.sqlite-wal"_s));
        QCOMPARE(filesWith("planted"), QStringList());
        QCOMPARE(filesWith(*m_keychain->entries.cbegin()), QStringList());

        restart();
        QCOMPARE(await(m_journal->sentPayload(repaired)).value(), repair().payload);
        QCOMPARE(await(m_journal->sentHeaders(repaired)).value(), repair().headers);
        QCOMPARE(await(m_journal->sentPayload(resent)).value(), unedited.payload);
        for (int each = 1; each <= 4; ++each) {
            const auto matches = trash({.words = u"planted-%1"_s.arg(each)});
            QCOMPARE(matches.size(), 1U);
            QCOMPARE(matches.front().kept, TrashKept::Whole);
            QCOMPARE(matches.front().payloadBytes, order(each).payload.size());
            const DeadLetter letter = await(m_archive->letter(matches.front().entry.id)).value();
            QCOMPARE(letter.payload.bytes(), order(each).payload.bytes());
            QCOMPARE(letter.protection, Protection::DecryptedByBroker);
        }
        for (const QString &text : {u"planted-1"_s, u"planted-edit"_s, u"planted-header"_s}) {
            find(text);
            QCOMPARE(found(), FindState::Redriven);
            QVERIFY(m_finder->results()->rows.front().hit()->matches.front().isDecrypted);
        }
        QCOMPARE(filesWith("planted"), QStringList());
        QCOMPARE(m_keychain->entries.size(), 1);

        QCOMPARE(await(m_archive->emptyAll())->letters, 5);
        QCOMPARE(keptOf(repaired), TrashKept::Emptied);
        QCOMPARE(await(m_journal->sentPayload(repaired)).value(), std::nullopt);
        QCOMPARE(number(u"SELECT count(coalesce(encrypted_payload, encrypted_sent_payload, encrypted_sent_headers)) "
                        "FROM entries"_s),
                 0);
    }

    void editOfAnEnvelopeCountsAsDecrypted()
    {
        DeadLetter envelope = order(1, Protection::Envelope);
        envelope.payload = Slice::of(QByteArray(R"({"encrypted":"AAAA"})"));
        const qint64 id = act(envelope, repair(), Step::Done);
        QCOMPARE(filesWith("planted"), QStringList());
        find(u"planted-edit"_s);
        QVERIFY(m_finder->results()->rows.front().hit()->matches.front().isDecrypted);
        m_keychain->isLocked = true;
        restart();
        QCOMPARE(keptOf(id), TrashKept::Whole);
        find(u"planted-edit"_s);
        QVERIFY(!m_finder->coverage().isComplete());
    }

    void keychainIsUsedOnlyWhenNeeded()
    {
        m_keychain->isLocked = true;
        QVERIFY(removed(test::sampleLetter(1)));
        QVERIFY(m_profiles->changeOptions(
            entry().connection, [](QMap<QString, QString> &options) { options.insert(encryptTrashOption, u"no"_s); }));
        const qint64 id = act(order(2), repair(), Step::Done);
        QCOMPARE(keptOf(id), TrashKept::LeftOut);
        QCOMPARE(trash().size(), 2U);
        QCOMPARE(m_keychain->reads, 0);
        QCOMPARE(filesWith("planted"), QStringList());
    }

    void withoutTheKeyNothingIsLost_data()
    {
        QTest::addColumn<bool>("isLocked");
        QTest::addColumn<std::optional<QByteArray>>("value");
        QTest::newRow("locked") << true << std::optional<QByteArray>();
        QTest::newRow("another computer") << false << std::optional<QByteArray>();
        QTest::newRow("another value") << false << std::optional(QByteArray(64, '7'));
    }
    void withoutTheKeyNothingIsLost()
    {
        QFETCH(const bool, isLocked);
        QFETCH(const std::optional<QByteArray>, value);
        const qint64 id = act(order(1), repair(), Step::Done);
        const auto saved = std::exchange(m_keychain->entries, {});
        if (value)
            m_keychain->entries.insert(saved.cbegin().key(), *value);
        m_keychain->isLocked = isLocked;
        restart();
        QCOMPARE(trash().front().kept, TrashKept::Locked);
        QVERIFY(!await(m_archive->letter(id))->payload.isPresent());
        QCOMPARE(await(m_journal->sentPayload(id)).value(), std::nullopt);
        QCOMPARE(await(m_journal->sentHeaders(id)).value(), std::nullopt);
        QCOMPARE(await(m_archive->trash({.words = u"planted-1"_s}))->untested, 1);
        find(u"planted-1"_s);
        QCOMPARE(found(), FindState::NotFound);
        QVERIFY(!m_finder->coverage().isComplete());
        QCOMPARE(codeName(m_finder->coverage().gaps.front().reason), u"history-locked"_s);

        // A new delete is refused, or gets a key of its own.
        const auto next = await(test::claimEntry(m_journal.get(), entry(RedriveAction::Remove), order(2)));
        QVERIFY(isLocked ? isTrashKeyError(next.error()) : next.has_value());
        QCOMPARE(number(u"SELECT count(DISTINCT key_id) FROM entries"_s), isLocked ? 1 : 2);
        QCOMPARE(m_keychain->entries.value(saved.cbegin().key()), value.value_or(QByteArray()));

        m_keychain->isLocked = false;
        m_keychain->entries.insert(saved);
        m_finder->retry();
        QTRY_VERIFY(found() == FindState::Redriven && m_finder->coverage().isComplete());
        QCOMPARE(await(m_archive->letter(id))->payload.bytes(), order(1).payload.bytes());
    }

    void sendNeedsNoKeychainAndAsksItOnce()
    {
        m_keychain->isLocked = true;
        const qint64 first = act(order(1), repair(), Step::Done);
        m_keychain->isLocked = false;
        const qint64 second = act(order(2), repair(), Step::Done);
        QCOMPARE(keptOf(first), TrashKept::LeftOut);
        QCOMPARE(keptOf(second), TrashKept::LeftOut);
        QCOMPARE(filesWith("planted"), QStringList());

        QVERIFY(await(TrashEncryption::of(*m_journal).writeKey(TrashEncryption::Purpose::Check)));
        QCOMPARE(keptOf(act(order(3), repair(), Step::Done)), TrashKept::Whole);
    }

    void deleteKeepsNoCopyOnlyAfterACheckHasShownThat()
    {
        m_keychain->isLocked = true;
        QCOMPARE(removed(order(1)), 0);
        QCOMPARE(removed(order(1)), 0);
        QVERIFY(!await(TrashEncryption::of(*m_journal).writeKey(TrashEncryption::Purpose::Check)));
        QCOMPARE(keptOf(removed(order(1))), TrashKept::LeftOut);
    }

    void notFoundIsIncompleteIfTheMessageMayHavePassedUnseen_data()
    {
        QTest::addColumn<QString>("event");
        QTest::addColumn<QString>("gap");
        QTest::newRow("healthy") << u"redrive"_s << QString();
        for (const char *event : {"purge", "server-side redrive"})
            QTest::newRow(event) << QString::fromLatin1(event) << u"bulk-actions"_s;
        for (const char *event : {"no keychain", "emptied", "no body"})
            QTest::newRow(event) << QString::fromLatin1(event) << u"history-without-payloads"_s;
    }
    void notFoundIsIncompleteIfTheMessageMayHavePassedUnseen()
    {
        QFETCH(const QString, event);
        QFETCH(const QString, gap);
        QVERIFY(removed(order(17, Protection::Plain)));
        DeadLetter letter = order(2);
        m_keychain->isLocked = event == u"no keychain";
        if (event == u"no body") {
            letter.payload = {};
            letter.protection = Protection::Plain;
        }
        if (event == u"purge" || event == u"server-side redrive") {
            QVERIFY(act({.address = {.queue = u"orders"_s}},
                        entry(event == u"purge" ? RedriveAction::Purge : RedriveAction::MoveAll), Step::Done));
        } else {
            const qint64 id = act(letter, entry(), Step::Done);
            QVERIFY(id != 0 && (event != u"emptied" || await(m_archive->empty({id}))));
        }
        // The second is only a part of another message's value.
        for (const QString &missing : {u"planted-9"_s, u"planted-1"_s, u"planted-17\nplanted-9"_s}) {
            find(missing);
            const FindCoverage coverage = m_finder->coverage();
            QCOMPARE(coverage.isComplete(), gap.isEmpty());
            QCOMPARE(coverage.gaps.empty() ? QString() : codeName(coverage.gaps.front().reason), gap);
        }
        find(u"planted-17"_s);
        QCOMPARE(found(), FindState::Deleted);
        QVERIFY(m_finder->coverage().isComplete());
    }

    void keyThatTheKeychainDamagesIsNotUsed()
    {
        m_keychain->truncates = true;
        const auto id = await(test::claimEntry(m_journal.get(), entry(RedriveAction::Remove), order(1)));
        QVERIFY(!id && isTrashKeyError(id.error()));
        QCOMPARE(number(u"SELECT count(*) FROM entries"_s), 0);
    }

    void dismissedPromptIsNotRepeatedUntilTheUserSearches()
    {
        const qint64 id = removed(order(1));
        restart();
        TrashEncryption::of(*m_journal).setPromptTime({});
        m_keychain->isLocked = true;
        m_keychain->reads = 0;
        QCOMPARE(keptOf(id), TrashKept::Locked);
        m_keychain->isLocked = false;
        QCOMPARE(keptOf(id), TrashKept::Locked);
        QCOMPARE(m_keychain->reads, 1);
        find(u"planted-1"_s);
        QCOMPARE(found(), FindState::Deleted);
    }

    void rivalKeysLoseNothing()
    {
        // As when both start at the same moment, neither process sees the key of the other.
        Journal other(m_file);
        QVERIFY(await(other.ready()) && await(m_journal->ready()));
        setUpTrashEncryption(other, *m_profiles, *m_keychain);
        const qint64 first = removed(order(1));
        const auto ownEntries = std::exchange(m_keychain->entries, {});
        const auto second = await(test::claimEntry(&other, entry(RedriveAction::Remove), order(2)));
        m_keychain->entries.insert(ownEntries);
        QCOMPARE(m_keychain->entries.size(), 2);
        QCOMPARE(await(m_archive->letter(*second))->payload.bytes(), order(2).payload.bytes());
        QCOMPARE(await(other.kept(first))->payload.bytes(), order(1).payload.bytes());
    }

    void claimsThatWaitForTheKeyShareItAndKeepTheirOrder()
    {
        std::vector<QCoro::Task<Result<qint64>>> claims;
        for (int each = 1; each <= 20; ++each)
            claims.push_back(test::claimEntry(m_journal.get(), entry(RedriveAction::Remove), order(each)));
        for (qint64 expected = 1; auto &claim : claims)
            QCOMPARE(await(std::move(claim)).value(), expected++);
        QCOMPARE(m_keychain->entries.size(), 1);
    }
};

QTEST_GUILESS_MAIN(EncryptedTrashTest)
#include "tst_encryptedtrash.moc"
