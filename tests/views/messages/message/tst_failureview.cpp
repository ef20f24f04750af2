// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/common/plainlabel.h"
#include "views/common/text/sentences.h"
#include "views/messages/message/failureview.h"

#include <QSignalSpy>
#include <QTest>

using namespace dlo;
using namespace Qt::StringLiterals;

namespace {

DeadLetter retriedTask()
{
    const QByteArray deaths
        = "[{'count':3,'exchange':'','queue':'delay','reason':'expired','routing-keys':['delay']},"
          "{'count':3,'exchange':'shop','queue':'work','reason':'rejected',"
          "'routing-keys':['alice-4711','b'],'time':{'$timestamp':1767225600}}]"_ba.replace('\'', '"');
    return {.rowId = u"1"_s,
            .deliveriesLeft = 17,
            .copyNumber = 1,
            .copyCount = 3,
            .redrives = 2,
            .headers = {{u"x-death"_s, u"array"_s, deaths},
                        {u"customer"_s, u"string"_s, "alice-4711"_ba},
                        {u"lang"_s, u"string"_s, "py"_ba},
                        {u"task"_s, u"string"_s, "bill"_ba},
                        {u"id"_s, u"string"_s, "7"_ba},
                        {u"expires"_s, u"string"_s, "2020-01-01T00:00:00+00:00"_ba}}};
}

//! Whether the pane would show the tab.
bool showFailureOf(FailureView &view, const DeadLetter &letter, const MaskRules &masks = {})
{
    QSignalSpy read(&view, &FailureView::failureRead);
    view.showLetter(letter, {}, masks);
    return read.wait(dlo::test::tryTimeout()) && read.first().first().toBool();
}

QString failureRow(const FailureView &view, const char *name)
{
    const auto *label = view.findChild<PlainLabel *>(QLatin1StringView(name));
    return label->isHidden() ? QString() : label->text();
}

} // namespace

class TestFailureView : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void showsHistoryAndCounts()
    {
        FailureView view;
        QVERIFY(showFailureOf(view, retriedTask()));
        const QStringList entries = failureRow(view, "failureHistory").split(u"\n\n"_s);
        QCOMPARE(entries.size(), 2);
        QVERIFY(entries.first().startsWith(u"delay: expired (TTL)\n3 time"));
        QVERIFY(entries.first().endsWith(u"\nDefault exchange, routing key delay"));
        QVERIFY(entries.last().startsWith(u"work: rejected by a consumer\n"));
        QVERIFY(entries.last().contains(sentences::localTime(1767225600000)));
        QVERIFY(entries.last().endsWith(u"\nExchange shop, routing key alice-4711, b"));
        QCOMPARE(failureRow(view, "failureCopies"), u"1 of 3 identical messages");
        QVERIFY(failureRow(view, "failureDeliveries").startsWith(u"17"));
        QVERIFY(failureRow(view, "failureRedrives").startsWith(u"2 time"));
        QVERIFY(failureRow(view, "failureTaskExpiry").contains(u"will discard"));
    }

    void countsAloneShowTheTab()
    {
        FailureView view;
        QVERIFY(showFailureOf(view, {.rowId = u"1"_s, .copyCount = 2}));
        QCOMPARE(failureRow(view, "failureHistory"), QString());
        QVERIFY(!showFailureOf(view, {.rowId = u"2"_s}));
        QCOMPARE(failureRow(view, "failureCopies"), QString());
    }

    void masksTheHistory()
    {
        FailureView view;
        QVERIFY(showFailureOf(view, retriedTask(), MaskRules({}, {u"customer"_s})));
        QVERIFY(failureRow(view, "failureHistory").contains(u"shop"));
        QVERIFY(!failureRow(view, "failureHistory").contains(u"alice"));
        QVERIFY(showFailureOf(view, retriedTask(), MaskRules({}, {u"x-death"_s})));
        QCOMPARE(failureRow(view, "failureHistory"), QString());
    }
};

QTEST_MAIN(TestFailureView)
#include "tst_failureview.moc"
