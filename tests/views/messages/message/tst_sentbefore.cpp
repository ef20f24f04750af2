// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/messages/message/sentbefore.h"

#include "journal/trash/journalarchive.h"
#include "journal/journal.h"
#include "support/await.h"
#include "support/fakebroker.h"
#include "support/journalsteps.h"

#include <QDateTime>
#include <QTemporaryDir>
#include <QTest>

#include <memory>

using namespace Qt::StringLiterals;
using namespace dlo;
using test::await;
using test::sampleLetter;

namespace {
const QString broker = u"queen http://orders.example:80"_s;
} // namespace

//! The line that tells that a dead letter was sent back before.
class SentBeforeTest : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void init()
    {
        m_dir = std::make_unique<QTemporaryDir>();
        m_journal = std::make_unique<Journal>(m_dir->filePath(u"journal.sqlite"_s));
        m_archive = std::make_unique<JournalArchive>(*m_journal);
        m_window = std::make_unique<QWidget>();
        m_line = new SentBefore(m_window.get());
        m_line->setArchive(m_archive.get());
        m_window->show();
    }
    void cleanup()
    {
        m_window.reset();
        m_archive.reset();
        m_journal.reset();
    }

    void isSaid()
    {
        note(MatchedBy::TransactionId);
        m_line->showLetter(broker, sampleLetter(2).key());
        QTRY_VERIFY(m_line->isVisible());
        QCOMPARE(m_line->text(), u"Redriven from here 3 min ago and failed again."_s);
        QCOMPARE(m_line->textFormat(), Qt::PlainText);
        QVERIFY(!m_line->toolTip().isEmpty());
        // Of another one nothing is known, and it is not said of that either while it is read.
        m_line->showLetter(broker, sampleLetter(3).key());
        QVERIFY(!m_line->isVisible());
        QVERIFY(await(m_archive->cameOf(broker, sampleLetter(3).key())));
        QVERIFY(!m_line->isVisible());
    }

    void contentIsNoProof()
    {
        note(MatchedBy::Content);
        m_line->showLetter(broker, sampleLetter(2).key());
        QTRY_VERIFY(m_line->isVisible());
        QVERIFY(m_line->text().contains(u"with the same content"_s));
        QVERIFY(m_line->text().contains(u"Probably"_s));
    }

    //! It is found while the letter is shown.
    void appearsWhenItIsFound()
    {
        m_line->showLetter(broker, sampleLetter(2).key());
        QVERIFY(!m_line->isVisible());
        note(MatchedBy::TransactionId);
        QTRY_VERIFY(m_line->isVisible());
    }

    void anotherBroker()
    {
        note(MatchedBy::TransactionId);
        m_line->showLetter(u"queen http://elsewhere"_s, sampleLetter(2).key());
        QVERIFY(await(m_archive->cameOf(u"queen http://elsewhere"_s, sampleLetter(2).key())));
        QCoreApplication::processEvents();
        QVERIFY(!m_line->isVisible());
    }

    void withoutAnArchive()
    {
        m_line->setArchive(nullptr);
        m_line->showLetter(broker, sampleLetter(2).key());
        QVERIFY(!m_line->isVisible());
    }

private:
    //! Letter 1 was sent three minutes ago, and became letter 2.
    void note(MatchedBy by)
    {
        const auto id = await(test::claimEntry(
            m_journal.get(), {.at = QDateTime::currentMSecsSinceEpoch() - 185'000, .broker = broker}, sampleLetter(1)));
        QVERIFY(id);
        QVERIFY(await(test::releaseEntry(m_journal.get(), *id, Step::Done)));
        QVERIFY(await(m_journal->noteDiedAgain(*id, sampleLetter(2).key(), 5, by)).value());
    }

    std::unique_ptr<QTemporaryDir> m_dir;
    std::unique_ptr<Journal> m_journal;
    std::unique_ptr<JournalArchive> m_archive;
    std::unique_ptr<QWidget> m_window;
    SentBefore *m_line = nullptr;
};

QTEST_MAIN(SentBeforeTest)
#include "tst_sentbefore.moc"
