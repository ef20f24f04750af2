// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "letterfixture.h"

using namespace dlo;
using namespace dlo::test;
using namespace Qt::StringLiterals;

//! "Also failed in": the other consumer groups that have a dead letter of the same message.
class TestLetterSiblings : public LetterFixture
{
    Q_OBJECT

    QString details() { return find<QLabel>(u"details_siblings"_s)->text(); }
    QString heading()
    {
        const auto *badge = find<QLabel>(u"letterSiblings"_s);
        return badge->isVisible() ? badge->text() : QString();
    }

private Q_SLOTS:
    void initTestCase() { QStandardPaths::setTestModeEnabled(true); }
    void init()
    {
        begin();
        m_letters.push_back(sampleLetter(1, u"orders"_s, u"audit"_s));
        m_letters.back().rowId = u"row-audit"_s;
    }
    void cleanup() { end(); }

    void fromTheListOfAllGroups()
    {
        open();
        show(1);
        QCOMPARE(heading(), u"Also failed in: audit"_s);
        QVERIFY(details().contains(u"audit"_s) && !details().contains(u"possibly"_s));
        show(2);
        QCOMPARE(heading(), QString());
        QCOMPARE(details(), u"No other consumer group"_s);
    }

    void fromTheIndexBesideOneGroup()
    {
        open();
        QTRY_VERIFY(m_session->index().isIdle());
        m_session->loader().load({.queue = u"orders"_s, .group = u"billing"_s});
        QTRY_COMPARE(m_session->loader().state(), LetterLoader::State::Complete);
        show(1);
        QTRY_COMPARE(heading(), u"Also failed in: audit"_s);
        show(2);
        QTRY_COMPARE(details(), u"No other consumer group"_s);

        m_letters.insert(m_letters.begin(), sampleLetter(2, u"orders"_s, u"audit"_s))->rowId = u"row-later"_s;
        m_broker->setLetters(m_letters);
        m_broker->pages.hold();
        m_session->index().setPace({.ofAQueue = {}, .longestPause = {}});
        m_session->depth().sampleNow();
        QTRY_COMPARE(details(), u"Not checked"_s);
        m_broker->openAll();
        QTRY_COMPARE(heading(), u"Also failed in: audit"_s);
    }

    void aMessageWithoutAnIdCannotBeMatched()
    {
        m_letters[1].transactionId.clear();
        open();
        show(2);
        QCOMPARE(details(), u"Not checked"_s);
    }
};

QTEST_MAIN(TestLetterSiblings)
#include "monitoring/dlq/dlqindex.h"
#include "tst_lettersiblings.moc"
