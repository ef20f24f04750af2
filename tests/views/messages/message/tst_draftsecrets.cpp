// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "draftsfixture.h"
#include "views/common/banner.h"
#include "views/messages/message/draftcontroller.h"
#include "views/messages/message/letterheading.h"
#include "views/review/planreview.h"

#include <QSignalSpy>
#include <QToolButton>

using namespace Qt::StringLiterals;
using namespace dlo;
using test::await;
using test::sampleLetter;

//! Drafts that are not this window's to keep: of what is encrypted, and of another window.
class DraftSecretsTest : public test::DraftsFixture
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { QStandardPaths::setTestModeEnabled(true); }
    void init()
    {
        begin();
        m_data = std::make_unique<QTemporaryDir>();
    }
    void cleanup()
    {
        end();
        m_store.reset();
    }

    void encryptedIsNeverOnDisk_data()
    {
        QTest::addColumn<Protection>("protection");
        QTest::addColumn<QString>("generation");
        QTest::addColumn<int>("queue"); // encrypted: 0 no, 1 yes, -1 not told
        QTest::addColumn<QString>("why"); // empty: it is kept
        QTest::newRow("plain") << Protection::Plain << u"1.6"_s << -1 << QString();
        QTest::newRow("by the broker") << Protection::DecryptedByBroker << u"1.6"_s << -1 << u"payload is encrypted"_s;
        QTest::newRow("queue") << Protection::Plain << u"1.6"_s << 1 << u"queue is encrypted"_s;
        QTest::newRow("2.x, not told") << Protection::Plain << u"2.x"_s << -1 << u"may have decrypted"_s;
        QTest::newRow("2.x, encrypted") << Protection::Plain << u"2.x"_s << 1 << u"queue is encrypted"_s;
        QTest::newRow("2.x, not encrypted") << Protection::Plain << u"2.x"_s << 0 << QString();
    }

    void encryptedIsNeverOnDisk()
    {
        QFETCH(Protection, protection);
        QFETCH(QString, generation);
        QFETCH(int, queue);
        QFETCH(QString, why);
        m_letters[0].protection = protection;
        start();
        auto info = m_broker->info();
        info.generation = generation;
        info.capabilities.marksDecrypted = generation != u"2.x";
        QSignalSpy read(m_session.get(), &Session::dataChanged);
        auto again = std::make_unique<test::FakeBroker>();
        again->setLetters(m_letters);
        again->setQueues({{.name = u"orders"_s, .encrypted = queue < 0 ? std::nullopt : std::optional(queue == 1)}});
        again->setInfo(info);
        m_session->open(std::move(again));
        QVERIFY(read.wait(dlo::test::tryTimeout()));
        QTRY_COMPARE(m_session->loader().state(), LetterLoader::State::Complete);
        ready(1);
        typeWords(u"confidential "_s);
        m_pane->draftController().flush();
        QCOMPARE(status().isEmpty(), why.isEmpty());
        QVERIFY2(status().contains(why), qPrintable(status()));
        QCOMPARE(m_pane->draftController().hasUnsavedEdits(), !why.isEmpty());
        stop();
        const auto bytes = bytesOnDisk();
        QVERIFY(!bytes.isEmpty());
        QCOMPARE(bytes.contains("confidential"), why.isEmpty());
        const auto wide = u"confidential"_s;
        QVERIFY(!bytes.contains(QByteArray(reinterpret_cast<const char *>(wide.utf16()), 2 * wide.size())));
    }

    void becomesKnownAsEncrypted()
    {
        start();
        ready(1);
        typeWords(u"confidential "_s);
        ready(2);
        QTRY_VERIFY(m_store->find(id(1)));
        QVERIFY(bytesOnDisk().contains("confidential"));
        stop();
        start();
        QSignalSpy taken(m_pane.get(), &LetterPane::draftsNotKeptAnyMore);
        m_broker->setQueues({{.name = u"orders"_s, .encrypted = true}});
        m_session->refresh();
        QTRY_COMPARE(taken.size(), 1);
        QTRY_VERIFY(!m_store->isKept(id(1)));
        QTRY_VERIFY(!bytesOnDisk().contains("confidential"));
        QVERIFY(m_pane->draftController().hasUnsavedEdits());
        show(1);
        QTRY_VERIFY(editor()->toPlainText().startsWith(u"confidential"_s)); // not lost while the program runs
    }

    void whatAnotherWindowKeepsStays()
    {
        start();
        ready(1);
        typeWords(u"typed "_s);
        ready(2);
        QTRY_VERIFY(m_store->find(id(1)));
        end();
        start();
        // Looked at while its draft is not known here, as when the other window saved it later.
        ready(3);
        DraftStore other(file());
        QTRY_VERIFY(other.isListed());
        auto record = await(other.read(id(1)));
        QVERIFY(record);
        record->letter = m_letters[2].key();
        other.save(id(3), [record] { return *record; });
        QTRY_VERIFY(other.find(id(3)));
        m_store->refresh();
        QTRY_VERIFY(m_store->find(id(3)));
        ready(2);
        m_pane->draftController().flush();
        QVERIFY(m_store->find(id(3)));
        QVERIFY(await(other.read(id(3))));
    }
};

QTEST_MAIN(DraftSecretsTest)
#include "tst_draftsecrets.moc"
