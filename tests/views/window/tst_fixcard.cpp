// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "fullwindow.h"
#include "messages/exchange/letterline.h"
#include "payload/masking/displaymask.h"
#include "showntext.h"
#include "views/common/plainlabel.h"
#include "views/redrive/fixes/fixcard.h"

#include <QAbstractButton>
#include <QFileDialog>
#include <QScopeGuard>

using namespace Qt::StringLiterals;
using namespace dlo;

//! The diagnosis in the message pane, and the card with the fix.
class TestFixCard : public QObject
{
    Q_OBJECT

    std::unique_ptr<test::FullWindow> m_fixture;

    //! \a text with double quotes in place of backticks.
    static QByteArray json(QByteArray text) { return text.replace('`', '"'); }
    static QString pydantic(const QString &field, const QString &rule)
    {
        return u"1 validation error for Order\n%1\n  %2, input_value='x', input_type=str]"_s.arg(field, rule);
    }
    static QString notAnInteger(const QString &field = u"qty"_s)
    {
        return pydantic(field, u"Input should be a valid integer [type=int_type"_s);
    }
    void show(const QByteArrayList &payloads, const QString &error)
    {
        auto letters = test::sampleLetters(int(payloads.size()));
        for (qsizetype at = 0; DeadLetter & letter : letters) {
            letter.payload = Slice::of(json(payloads.at(at++)));
            letter.error = error;
        }
        m_fixture->window->resize(1366, 740);
        m_fixture->show();
        m_fixture->session = m_fixture->open(m_fixture->addProfile(u"shop"_s), letters);
        QTRY_COMPARE(m_fixture->table()->model()->rowCount(), payloads.size());
        for (int row = 0; row < payloads.size(); ++row) {
            if (m_fixture->session->letters().entry(row).key() == letters.front().key())
                m_fixture->table()->selectRow(row);
        }
        QTRY_VERIFY(editor()->isVisible() && !editor()->toPlainText().isEmpty());
    }
    void takeHealthy(const QByteArray &line)
    {
        QFile file(m_fixture->dir.filePath(u"healthy.jsonl"_s));
        QVERIFY(file.open(QIODevice::WriteOnly));
        for (int number = 1; number <= 20; ++number)
            file.write(json(line).replace('#', QByteArray::number(number)) + '\n');
        file.close();
        m_fixture->trigger("actionHealthyFile");
        const std::unique_ptr<QFileDialog> dialog(m_fixture->find<QFileDialog>("healthyFileDialog"));
        Q_EMIT dialog->fileSelected(file.fileName());
    }
    QPlainTextEdit *editor() const { return m_fixture->editor(); }
    QString card() const { return test::shownText(m_fixture->find<FixCard>("fixCard")); }
    QString text(const char *name) const { return m_fixture->find<PlainLabel>(name)->fullText(); }
    bool isShown(const char *name) const
    {
        const auto *widget = m_fixture->window->findChild<QWidget *>(name);
        return widget && widget->isVisible();
    }
    void click(const char *name) const
    {
        QTRY_VERIFY2(isShown(name) && m_fixture->find<QWidget>(name)->isEnabled(), qPrintable(card()));
        m_fixture->find<QAbstractButton>(name)->click();
    }
    QByteArray edited() const { return m_fixture->window->letterPane()->edit().value_or(MessageEdit()).payload.edited; }
    void replace(const QByteArray &before, const QByteArray &after) const
    {
        editor()->document()->find(QString::fromUtf8(json(before))).insertText(QString::fromUtf8(json(after)));
    }
    QByteArray underlined(QTextCharFormat::UnderlineStyle style = QTextCharFormat::WaveUnderline,
                          const char *view = "payloadEditor") const
    {
        QStringList texts;
        for (const auto &mark : m_fixture->find<QPlainTextEdit>(view)->extraSelections()) {
            if (mark.format.underlineStyle() == style)
                texts.append(mark.cursor.selectedText());
        }
        return texts.join(u'|').toUtf8().replace('"', '`');
    }

private Q_SLOTS:
    void initTestCase() { QStandardPaths::setTestModeEnabled(true); }
    void init() { m_fixture = std::make_unique<test::FullWindow>(); }
    void cleanup() { m_fixture.reset(); }

    void theErrorLeadsToTheFieldAndItsFix()
    {
        const QByteArray start = "{`codes`:[" + "1,"_ba.repeated(80) + "1],`qty`:";
        show({start + "`2`}", start + "`3`}", start + "`4`}"}, notAnInteger());
        QTRY_VERIFY2(text("letterError").startsWith(u"/qty: expected"_s), qPrintable(text("letterError")));
        QTRY_VERIFY2(card().contains(u"Review for all 3…"_s), qPrintable(card()));
        QVERIFY(card().startsWith(u"Suggested fix: "_s));
        QCOMPARE(text("fixExample").toUtf8(), json("`2` → 2"));
        QTRY_COMPARE(underlined(), "`2`");
        QCoreApplication::sendPostedEvents();
        QVERIFY(editor()->viewport()->rect().contains(editor()->cursorRect()));
        QCOMPARE_GE(editor()->viewport()->height() / editor()->fontMetrics().lineSpacing(), 20);
        QVERIFY(isShown("letterErrorMore") && !isShown("letterHealthyFile"));
        QCOMPARE(m_fixture->find<QPlainTextEdit>("letterErrorWhole")->toPlainText(), notAnInteger());
        click("fixReviewAll");
        QTRY_VERIFY(isShown("dryRunResult") && text("dryRunResult").contains(u": 3 ready"_s));
    }

    void aHalfRepairedMessageIsOfferedForASecondEdit()
    {
        show({"{`lang`:`de_DE`}", "{`lang`:`en_GB`}", "{`lang`:`fr_fr`}"},
             pydantic(u"lang"_s, u"String should match pattern '^[a-z]{2}-[A-Z]{2}$' [type=string_pattern_mismatch"_s));
        replace("de_DE", "de-DE");
        QTRY_VERIFY2(card().contains(u"Review for all 2…"_s), qPrintable(card()));
        QVERIFY2(card().contains(u"1 message would still break the rule"_s), qPrintable(card()));
        click("fixLeftover");
        QTRY_VERIFY(editor()->toPlainText().contains(u"fr_fr"));
    }

    void anEditedExportOpensAReview()
    {
        show({"{`qty`:`two`}", "{`qty`:`six`}"}, notAnInteger());
        DeadLetter edited = m_fixture->session->letters().entry(0).letter();
        edited.payload = Slice::of(json("{`qty`:2}"));
        QFile file(m_fixture->dir.filePath(u"edited.jsonl"_s));
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write(letterline::write(edited).trimmed() + '\n' + letterline::write(test::sampleLetter(99)));
        file.close();
        m_fixture->trigger("actionApplyEditedExport");
        const std::unique_ptr<QFileDialog> dialog(m_fixture->find<QFileDialog>("planChooseFile"));
        Q_EMIT dialog->fileSelected(file.fileName());
        QTRY_VERIFY(isShown("dryRunResult") && text("dryRunResult").contains(u": 1 ready"_s));
        const SavedPlan plan = m_fixture->window->findChild<PlanReview *>()->plan();
        QVERIFY(plan.head.removeOriginal && plan.head.change.specification().has<step::Payloads>());
        QCOMPARE(plan.letters[0].key(), edited.key());
    }

    void aMarkGoesWhenItsValueIsEdited()
    {
        show({"{`note`:`é😀`,`qty`:`2`}"}, notAnInteger());
        QTRY_COMPARE(underlined(), "`2`");
        replace("é", "longer");
        QTRY_VERIFY(edited().contains("longer"));
        QCOMPARE(underlined(), "`2`");
        replace("2", "25");
        QTRY_COMPARE(underlined(), "");
        editor()->undo();
        QTRY_COMPARE(underlined(), "`2`");
    }

    void applyHereCanBeUndone_data()
    {
        QTest::addColumn<QByteArray>("payload");
        QTest::addColumn<QString>("error");
        QTest::addColumn<QByteArray>("repaired");
        QTest::addColumn<QByteArray>("mark");
        QTest::newRow("type") << "{`qty`: `2`, `total`: 1.10}"_ba << notAnInteger() << "{`qty`: 2, `total`: 1.10}"_ba
                              << "`2`"_ba;
        QTest::newRow("Base64") << json("{`qty`:`2`,`total`:1.10}").toBase64() << notAnInteger()
                                << json("{`qty`:2,`total`:1.10}").toBase64() << "`2`"_ba;
        QTest::newRow("byte order mark") << "\xef\xbb\xbf{`a`:1}"_ba << QString() << "{`a`:1}"_ba << "\xef\xbb\xbf{"_ba;
        QTest::newRow("encoded twice") << "`{\\`a\\`: 1}`"_ba
                                       << u"json: cannot unmarshal string into Go value of type main.Order"_s
                                       << "{`a`: 1}"_ba << "`{\\`a\\`: 1}`"_ba;
    }
    void applyHereCanBeUndone()
    {
        QFETCH(const QByteArray, payload);
        QFETCH(const QString, error);
        QFETCH(const QByteArray, repaired);
        QFETCH(const QByteArray, mark);
        show({payload, payload}, error);
        click("fixApplyHere");
        QTRY_COMPARE(edited(), json(repaired));
        QTRY_VERIFY(!m_fixture->find<QWidget>("fixApplyHere")->isEnabled());
        QVERIFY2(card().contains(u"Review for all 2…"_s), qPrintable(card()));
        QTRY_COMPARE(underlined(), "");
        editor()->undo();
        QTRY_VERIFY(!m_fixture->window->letterPane()->isEdited());
        QTRY_VERIFY2(underlined().contains(mark), underlined().constData());
    }

    void anEditOfBrokenJsonIsOffered_data()
    {
        QTest::addColumn<QByteArray>("payload");
        QTest::addColumn<QByteArray>("typed");
        QTest::addColumn<QString>("note");
        QTest::newRow("NaN") << "{`a`:NaN}"_ba << "{`a`:null}"_ba << u"column 6"_s;
        QTest::newRow("Python") << "{'a': True}"_ba << "{`a`: true}"_ba << u"double quotes"_s;
        QTest::newRow("line break") << "{`a`:`b\nc`}"_ba << "{`a`:`b\\nc`}"_ba << u"column 8: control character"_s;
        QTest::newRow("byte order mark") << "\xef\xbb\xbf{`a`:1}"_ba << "{`a`:1}"_ba << u"byte order mark"_s;
        QTest::newRow("encoded twice") << "`{\\`a\\`: 1}`"_ba << "{`a`: 1}"_ba << QString();
    }
    void anEditOfBrokenJsonIsOffered()
    {
        QFETCH(const QByteArray, payload);
        QFETCH(const QByteArray, typed);
        QFETCH(const QString, note);
        show({payload, QByteArray(payload).replace("`a", "`z")}, {});
        QVERIFY2(text("payloadNote").contains(note), qPrintable(text("payloadNote")));
        QVERIFY(!editor()->isReadOnly());
        editor()->selectAll();
        editor()->insertPlainText(QString::fromUtf8(json(typed)));
        QTRY_VERIFY2(card().startsWith(u"Your edit: "_s) && card().endsWith(u"Review for all 2…"_s),
                     qPrintable(card()));
        QVERIFY(!isShown("payloadNote"));
    }

    void healthyMessagesStandInForTheError()
    {
        show({"{`qty`:1,`placedAt`:`2026-12-27 06:10:23 UTC`}", "{`qty`:2,`placedAt`:`2026-12-27 06:13:23 UTC`}"}, {});
        QTRY_VERIFY(isShown("letterHealthyFile"));
        takeHealthy("not JSON");
        QTRY_VERIFY(isShown("letterNotice"));
        QCOMPARE(card(), QString());
        takeHealthy("{`qty`:#,`placedAt`:`2026-12-26T05:00:00Z`}");
        QTRY_COMPARE(text("fixEvidence"), u"20 of 20 healthy messages have this format."_s);
        QTRY_COMPARE(underlined(), "`2026-12-27 06:10:23 UTC`");
        QVERIFY(text("letterError").startsWith(u"/placedAt"_s) && !isShown("letterHealthyFile"));
    }

    void aHintLeavesTheErrorInTheHeading()
    {
        show({"{`sku`:`a`,`qty`:`2`}"}, u"The warehouse is closed"_s);
        takeHealthy("{`sku`:`a`,`qty`:#}");
        QTRY_COMPARE(underlined(QTextCharFormat::DashUnderline), "`2`");
        QCOMPARE(underlined(), "");
        QCOMPARE(text("letterError"), u"The warehouse is closed"_s);
        QVERIFY(text("letterHint").startsWith(u"Possibly related: /qty"_s));
    }

    void anAmbiguousEditAsks()
    {
        show({"{`due`:`03/03/2026`}", "{`due`:`04/05/2026`}"}, u"The due date is wrong"_s);
        replace("03/03/2026", "2026-03-03");
        QTRY_VERIFY2(card().contains(u"2026-04-05"_s) && card().contains(u"2026-05-04"_s), qPrintable(card()));
        QVERIFY(!m_fixture->find<QAction>("actionApplyFix")->isEnabled());
        const QString second = text("fixResult1").section(u'\n', 0, 0);
        QVERIFY(!text("fixResult0").startsWith(second));
        click("fixAnswer1");
        QTRY_COMPARE(text("fixTitle"), u"Your edit: "_s + second);
        QVERIFY(isShown("fixReviewAll"));
        click("fixChooseAgain");
        QTRY_VERIFY(isShown("fixAnswer0"));
    }

    void aMissingIdLeadsToTheTemplate()
    {
        show({"{`n`:1}", "{`n`:2}"}, pydantic(u"customerId"_s, u"Field required [type=missing"_s));
        QTRY_COMPARE(underlined(), "{");
        replace("1", "1, `customerId`: `cus_81723`");
        QTRY_COMPARE(text("fixTitle"), u"Each message needs its own /customerId"_s);
        QTRY_COMPARE(underlined(), "");
        QVERIFY(!isShown("fixReviewAll"));
        click("fixTemplate");
        QTRY_VERIFY(isShown("lookupTemplate"));
    }

    void aLongListIsCounted()
    {
        show(QByteArrayList(1200, "{`qty`:`2`}"), notAnInteger());
        QTRY_VERIFY2(card().endsWith(u"Review for all %L1…"_s.arg(1200)), qPrintable(card()));
        click("fixDismiss");
        QThreadPool::globalInstance()->waitForDone();
        QCoreApplication::sendPostedEvents();
        QCOMPARE(card(), QString());
    }

    void maskingKeepsTheMarkAndHidesTheValue()
    {
        show({"{`pin`:`90817`}", "{`pin`:`71809`}"}, notAnInteger(u"pin"_s));
        QTRY_VERIFY(card().contains(u"90817"_s));
        const auto restore = qScopeGuard([] { DisplayMask::instance().setRules({}); });
        DisplayMask::instance().setRules({{m_fixture->session->profile().id, MaskRules({u"/pin"_s}, {})}});
        QVERIFY2(card().contains(u"/pin"_s) && !card().contains(u"90817"_s), qPrintable(card()));
        QTRY_COMPARE(underlined(QTextCharFormat::WaveUnderline, "maskedPayload"), "`***MASKED***`");
        QVERIFY(text("letterError").startsWith(u"/pin"_s));
    }
};

QTEST_MAIN(TestFixCard)
#include "tst_fixcard.moc"
#include "views/review/planreview.h"
