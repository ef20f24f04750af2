// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/common/plainlabel.h"
#include "views/messages/list/lettercolumns.h"
#include "views/messages/list/lettertableview.h"
#include "windowfixture.h"

#include <QAction>
#include <QClipboard>
#include <QGuiApplication>

using namespace Qt::StringLiterals;
using namespace dlo;

//! What is said of the selected letters, and copied.
class TestLetterSelection : public QObject
{
    Q_OBJECT

    std::unique_ptr<test::WindowFixture> m_fixture;
    LetterTableView *m_table = nullptr;

    void openWith(const std::vector<DeadLetter> &letters)
    {
        m_fixture->open(m_fixture->addProfile(u"payments"_s), letters);
        m_table = m_fixture->find<LetterTableView>("letterTable");
        [&] { QTRY_COMPARE(m_table->model()->rowCount(), int(letters.size())); }();
    }
    QString summary() const { return m_fixture->find<PlainLabel>("lettersSummary")->fullText(); }

private Q_SLOTS:
    void initTestCase() { QStandardPaths::setTestModeEnabled(true); }
    void init()
    {
        m_fixture = std::make_unique<test::WindowFixture>();
        m_fixture->window->resize(1400, 900);
        m_fixture->window->show();
        QVERIFY(QTest::qWaitForWindowExposed(m_fixture->window.get()));
    }
    void cleanup() { m_fixture.reset(); }

    void aSelectionIsAddedUp()
    {
        openWith(test::sampleLetters(3000));
        m_table->selectRow(0);
        QTRY_VERIFY2(summary().contains(u"1 selected"_s) && summary().contains(u"failed "_s), qPrintable(summary()));
        m_table->selectAll();
        QTRY_VERIFY2(summary().contains(u"selected"_s) && summary().contains(u" to "_s)
                         && !summary().contains(u"calculating"_s),
                     qPrintable(summary()));
        m_table->clearSelection();
        QTRY_VERIFY(!summary().contains(u"selected"_s));
    }

    void lettersAreCopied()
    {
        auto letters = test::sampleLetters(3);
        letters[1].payload = Slice::of(R"({"secret":1})");
        letters[1].protection = Protection::DecryptedByBroker;
        openWith(letters);
        m_table->columns().addPath(*FieldPath::parse(u"/orderId"_s));
        auto *clipboard = QGuiApplication::clipboard();
        clipboard->clear();
        m_fixture->find<QAction>("actionCopyAsTable")->trigger(); // nothing is selected: all
        QTRY_COMPARE(clipboard->text().count(u"\r\n"_s), 4);
        QVERIFY(clipboard->text().startsWith(u"id,queue"_s));
        QVERIFY(clipboard->text().contains(u"\"/orderId\""_s));
        m_table->selectRow(0);
        m_fixture->find<QAction>("actionCopyAsLetters")->trigger();
        QTRY_VERIFY(clipboard->text().startsWith(u"{\"format\""_s));
        QCOMPARE(clipboard->text().count(u"\"rowId\""_s), 1);
        m_table->selectAll();
        m_fixture->find<QAction>("actionCopyAsLetters")->trigger();
        QTRY_COMPARE(clipboard->text().count(u"\"rowId\""_s), 3);
        QVERIFY(!clipboard->text().contains(u"secret"_s));
    }
};

QTEST_MAIN(TestLetterSelection)
#include "tst_letterselection.moc"
