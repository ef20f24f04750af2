// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "letters/lettertablemodel.h"
#include "support/fakebroker.h"
#include "views/common/plainlabel.h"
#include "views/causes/failurebars.h"
#include "views/causes/failurestrip.h"

#include <QSettings>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>
#include <QThreadPool>
#include <QToolButton>

using namespace Qt::StringLiterals;
using namespace dlo;

class TestFailureStrip : public QObject
{
    Q_OBJECT

    std::unique_ptr<QTemporaryDir> m_dir;
    std::unique_ptr<QSettings> m_settings;
    std::unique_ptr<LetterTableModel> m_letters;
    std::unique_ptr<FailureStrip> m_strip;

    FailureBars *bars() const { return m_strip->findChild<FailureBars *>(u"failureBars"_s); }
    QString reading() const { return m_strip->findChild<PlainLabel *>(u"failureReading"_s)->fullText(); }
    QPoint middleOf(size_t bar) const
    {
        return (bars()->bars().column(bar).translated(4, 4).center()).toPoint(); // within the margin
    }
    //! A letter each second.
    static std::vector<DeadLetter> letters(int count)
    {
        std::vector<DeadLetter> result;
        result.reserve(size_t(count));
        for (int i = 1; i <= count; ++i)
            result.push_back(test::sampleLetter(i));
        return result;
    }
    void makeStrip()
    {
        m_strip = std::make_unique<FailureStrip>(*m_settings);
        m_strip->resize(600, 80);
        // As the pane does it.
        connect(m_strip.get(), &FailureStrip::rangeChosen, m_letters.get(), &LetterTableModel::setFailedBetween);
        m_strip->setLetters(m_letters.get());
        m_strip->show();
        QVERIFY(QTest::qWaitForWindowExposed(m_strip.get()));
    }
    void showLetters(int count)
    {
        m_letters->append(letters(count));
        QTRY_VERIFY(bars()->bars().count() > 0 && bars()->bars().sum(0, bars()->bars().count() - 1) == count);
    }

private Q_SLOTS:
    void init()
    {
        m_dir = std::make_unique<QTemporaryDir>();
        m_settings = std::make_unique<QSettings>(m_dir->filePath(u"s.ini"_s), QSettings::IniFormat);
        m_letters = std::make_unique<LetterTableModel>(nullptr);
        m_settings->setValue("letters/histogram", true);
        makeStrip();
    }
    void cleanup()
    {
        m_strip.reset();
        m_letters.reset();
    }

    void laysOutWithinItsRoom_data()
    {
        QTest::addColumn<int>("buckets");
        QTest::addColumn<int>("width");
        for (const int buckets : {1, 2, 40, 299, 300}) {
            for (const int width : {1, 60, 300, 900, 3000})
                QTest::addRow("%d in %d", buckets, width) << buckets << width;
        }
    }
    void laysOutWithinItsRoom()
    {
        QFETCH(int, buckets);
        QFETCH(int, width);
        FailureCounts counts{.from = 1'000'000, .width = 1000};
        for (int i = 0; i < buckets; ++i)
            counts.counts.push_back(i % 7);
        counts.counts.back() = 1'000'000;
        const BarLayout layout(counts, QSizeF(width, 40));
        qint64 sum = 0;
        EpochMs next = counts.from;
        for (size_t bar = 0; bar < layout.count(); ++bar) {
            sum += layout.value(bar);
            const QRectF column = layout.column(bar);
            QVERIFY(column.left() >= 0 && column.right() <= width + 0.001);
            QCOMPARE(layout.barAt(column.center().x()), bar);
            const QRectF drawn = layout.bar(bar);
            QVERIFY(drawn.bottom() <= 40.001 && drawn.top() >= -0.001);
            QCOMPARE(drawn.height() > 0, layout.value(bar) > 0);
            const auto range = layout.range(bar, bar);
            QCOMPARE(range.first, next);
            next = range.second + 1;
            QVERIFY(layout.bars(range) == std::pair(bar, bar));
        }
        QCOMPARE(next, counts.to());
        QCOMPARE(sum, counts.count(0, counts.counts.size()));
        QCOMPARE(layout.barAt(-50), size_t(0));
        QCOMPARE(layout.barAt(1e6), layout.count() - 1);
        QVERIFY(!layout.bars({0, 999'999}));
        QVERIFY(!layout.bars({counts.to(), counts.to() + 5}));
    }

    void brushesByMouse()
    {
        showLetters(100);
        QSignalSpy chosen(m_strip.get(), &FailureStrip::rangeChosen);
        QTest::mousePress(bars(), Qt::LeftButton, {}, middleOf(30));
        QTest::mouseMove(bars(), middleOf(21));
        QTest::mouseMove(bars(), middleOf(20));
        QVERIFY(chosen.isEmpty()); // the list is left alone until it is clear what is meant
        QTest::mouseRelease(bars(), Qt::LeftButton, {}, middleOf(20));
        QCOMPARE(chosen.size(), 1);
        QVERIFY(m_letters->failedBetween() == bars()->bars().range(20, 30));
        QCOMPARE(qint64(m_letters->rowCount()), bars()->bars().sum(20, 30));
        QCOMPARE(m_letters->rowCount(), 11);
        QTRY_VERIFY2(reading().contains(u"message"_s), qPrintable(reading()));
        QCOMPARE(bars()->bars().sum(0, bars()->bars().count() - 1), 100); // it still shows all
    }

    void brushesByKeys()
    {
        showLetters(100);
        m_strip->activateWindow();
        bars()->setFocus();
        QTest::keyClick(bars(), Qt::Key_Home);
        QTest::keyClick(bars(), Qt::Key_Right);
        QTest::keyClick(bars(), Qt::Key_Right);
        QVERIFY(!bars()->range());
        QTest::keyClick(bars(), Qt::Key_Right, Qt::ShiftModifier);
        QTest::keyClick(bars(), Qt::Key_Right, Qt::ShiftModifier);
        QTRY_VERIFY(m_letters->failedBetween() == bars()->bars().range(2, 4));
        QCOMPARE(m_letters->rowCount(), 3);
        QTest::keyClick(bars(), Qt::Key_End, Qt::ShiftModifier);
        QTest::keyClick(bars(), Qt::Key_Return); // at once
        QCOMPARE(m_letters->rowCount(), 98);
        QTest::keyClick(bars(), Qt::Key_Escape);
        QVERIFY(!m_letters->failedBetween());
        QCOMPARE(m_letters->rowCount(), 100);
        QTest::keyClick(bars(), Qt::Key_Left);
        QTest::keyClick(bars(), Qt::Key_Space);
        QCOMPARE(m_letters->rowCount(), 1);
    }

    void followsARangeThatIsSetElsewhere()
    {
        showLetters(50);
        const auto range = bars()->bars().range(5, 9);
        m_letters->setFailedBetween(range);
        QTRY_VERIFY(bars()->range() == range);
        m_letters->setFailedBetween(std::nullopt);
        QTRY_VERIFY(!bars()->range());
    }

    void readsWhatIsUnderThePointer()
    {
        showLetters(60);
        QTest::mouseMove(bars(), middleOf(10));
        QTRY_VERIFY2(reading().endsWith(u": 1 message"_s), qPrintable(reading()));
        QCOMPARE(bars()->accessibleName(), u"Failures over time "_s + reading());
        QTest::mousePress(bars(), Qt::LeftButton, {}, middleOf(3));
        QTest::mouseRelease(bars(), Qt::LeftButton, {}, middleOf(3));
        QCOMPARE(m_letters->rowCount(), 1);
    }

    void saysWhenNoTimeIsKnown()
    {
        DeadLetter letter = test::sampleLetter(1);
        letter.failedAt = std::nullopt;
        m_letters->append({letter});
        QTRY_VERIFY2(reading().contains(u"not reported"_s), qPrintable(reading()));
        QTest::mouseClick(bars(), Qt::LeftButton); // nothing to brush
        QTest::keyClick(bars(), Qt::Key_Right, Qt::ShiftModifier);
        QVERIFY(!m_letters->failedBetween());
    }

    void startsCollapsed()
    {
        m_settings->clear();
        makeStrip();
        QVERIFY(!bars()->isVisible());
    }

    void isFoldedAwayAndRemembersIt()
    {
        showLetters(10);
        auto *toggle = m_strip->findChild<QToolButton *>(u"failureToggle"_s);
        const int open = m_strip->sizeHint().height();
        toggle->click();
        QVERIFY(!bars()->isVisible());
        QVERIFY(m_strip->sizeHint().height() < open);
        makeStrip();
        QVERIFY(!bars()->isVisible());
        m_strip->findChild<QToolButton *>(u"failureToggle"_s)->click();
        QVERIFY(bars()->isVisible());
        QTRY_VERIFY(bars()->bars().count() > 0);
    }

    void isThereOnlyWithLetters()
    {
        m_strip->setLetters(nullptr);
        QVERIFY(m_strip->isHidden());
        QCOMPARE(bars()->bars().count(), size_t(0));
        m_strip->setLetters(m_letters.get());
        QVERIFY(!m_strip->isHidden());
    }
};

QTEST_MAIN(TestFailureStrip)
#include "tst_failurestrip.moc"
