// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "editorfixture.h"
#include "base/core/displaytime.h"
#include "messages/diagnosis/assist/fieldprivacy.h"
#include "payload/schema/learnschema.h"
#include "views/editor/payload/completionlist.h"
#include "views/editor/payload/editorassistant.h"

#include <QHelpEvent>
#include <QTextDocumentFragment>
#include <QToolTip>

using namespace Qt::StringLiterals;
using namespace dlo;

namespace {

//! Tests write JSON with apostrophes.
QString asJson(QString text)
{
    return text.replace(u'\'', u'"');
}

//! One customer has sent them all.
QByteArrayList healthyOrders()
{
    QByteArrayList orders;
    for (int n = 0; n < 20; ++n) {
        orders += asJson(u"{'orderId':'ORD-%1','currency':'%2','gift':%3,'totalCents':%4,'placedAt':1790000000,"
                         "'customerId':'anna','contact':'anna','teamLead':'anna','reason':'Anna Meier',"
                         "'billing':{'lastName':'Meier','email':'anna@example.org','lat':52.5},"
                         "'hivStatus':'positive','source':'anna.meier','address':{'state':'CA'},"
                         "'seenBy':{'anna':true},'roles':{'anna':'admin'},'access':{'%5':1},"
                         "'points':{'anna':1,'user%1':2},'items':[{'sku':'A','state':'packed'}]}"_s.arg(8000 + n)
                             .arg(n < 15 ? u"EUR"_s : u"USD"_s, n < 2 ? u"true"_s : u"false"_s)
                             .arg(1234 + n * 1000)
                             .arg(n % 2 == 0 ? u"anna"_s : u"bob"_s))
                      .toUtf8();
    }
    return orders;
}

FieldAdvisor orderAdvisor(const QString &schema = {}, const QString &error = {}, const MaskRules &masks = {})
{
    const QByteArray payload = healthyOrders().first().replace("EUR", "eur");
    const auto expected = Expectations::of(Expectations::Source::Processed, healthyOrders(), asJson(schema).toUtf8());
    return {diagnoseChecked(readError(error), error, payload, expected), expected, payload, masks};
}

//! At the bar in \a text.
QString offered(const FieldAdvisor &advisor, const QString &text)
{
    QStringList all;
    for (const Completion &each : advisor.completionsAt(EditPlace::at(asJson(text).remove(u'|'), text.indexOf(u'|'))))
        all += QString(each.json).remove(u'"');
    return all.join(u' ');
}

} // namespace

class TestEditorAssistant : public test::EditorFixture
{
    Q_OBJECT

    std::unique_ptr<EditorAssistant> m_assistant;

    CompletionList *list() { return find<CompletionList>(u"completionList"_s); }
    void edit(const QString &text)
    {
        load("{}");
        editor()->setPlainText(asJson(text).remove(u'|'));
        editor()->goTo(text.indexOf(u'|'));
    }
    void suggest()
    {
        press(Qt::Key_Space, Qt::ControlModifier);
        QTRY_VERIFY(list()->isVisible());
    }

private Q_SLOTS:
    void init()
    {
        begin();
        m_assistant = std::make_unique<EditorAssistant>(*editor());
        m_assistant->setAdvisor(orderAdvisor());
    }
    void cleanup()
    {
        m_assistant.reset();
        end();
    }

    void healthyMessagesGiveMembersAndEnumerations()
    {
        const FieldAdvisor advisor = orderAdvisor();
        QCOMPARE(offered(advisor, u"{'currency': 'e|ur'}"_s), u"EUR USD"_s);
        QCOMPARE(offered(advisor, u"{'gift': |}"_s), u"false true"_s);
        QCOMPARE(offered(advisor, u"{'items': [{}, {'state': '|\n}]}"_s), u"packed"_s);
        QCOMPARE(offered(advisor, u"{'billing': {'email': 1, | 'lat': {'lastName': 2}}}"_s), u"lastName"_s);
        QCOMPARE(offered(advisor, u"{'currency' |: 1}"_s), QString());
    }

    void nothingOfAnotherMessageOrPersonIsOffered()
    {
        const FieldAdvisor advisor = orderAdvisor();
        for (const char *name : {"orderId", "customerId", "contact", "teamLead", "reason", "hivStatus", "source",
                                 "totalCents", "placedAt"})
            QCOMPARE(offered(advisor, u"{'%1': |}"_s.arg(QLatin1StringView(name))), QString());
        for (const char *name : {"lastName", "email", "lat"})
            QCOMPARE(offered(advisor, u"{'billing': {'%1': |}}"_s.arg(QLatin1StringView(name))), QString());
        for (const char *map : {"points", "seenBy", "roles", "access"})
            QCOMPARE(offered(advisor, u"{'%1': {|}}"_s.arg(QLatin1StringView(map))), QString());
        QCOMPARE(offered(advisor, u"{'address': {'state': |}}"_s), QString());
        QVERIFY(!advisor.summaryOf(u"/billing/lat"_s).value_or(FieldSummary()).range);
        QCOMPARE(offered(orderAdvisor({}, {}, MaskRules({u"/currency"_s}, {})), u"{'currency': |}"_s), QString());
    }

    void anInferredSchemaHasNoDataOfItsSamples()
    {
        const QByteArrayList orders = healthyOrders();
        const QByteArray schema = learnschema::from({orders.begin(), orders.end()},
                                                    {fieldprivacy::isPublicWord, fieldprivacy::isNamedLikeMap})
                                      .value();
        for (const char *data : {"anna", "bob", "user1", "meier", "positive", "\"ca\""})
            QVERIFY2(!schema.toLower().contains(data), data);
        QVERIFY(schema.contains("USD") && schema.contains("packed") && schema.contains("lastName"));

        const QString unfiltered = QString::fromUtf8(learnschema::from({orders.begin(), orders.end()}).value());
        QCOMPARE(offered(orderAdvisor(unfiltered), u"{'hivStatus': |}"_s), QString());
        QCOMPARE(offered(orderAdvisor(unfiltered), u"{'billing': {'email': |}}"_s), QString());
        QVERIFY(!fieldprivacy::isPublicWord(u"/customer/state"_s, "\"Bavaria\""));
    }

    void theListStaysInsideAShrinkingEditor()
    {
        edit(u"{"_s + QString(14, u'\n') + u"'currency': |}"_s);
        editor()->setFixedHeight(editor()->cursorRect().bottom() + 200);
        suggest();
        editor()->setFixedHeight(editor()->cursorRect().bottom() + 10);
        QTRY_VERIFY(editor()->rect().contains(list()->geometry()));
        QVERIFY(list()->viewport()->rect().contains(list()->visualRect(list()->model()->index(1, 0))));
    }

    void theErrorAndTheSchemaDecideWhatIsAllowed()
    {
        const QString schema
            = u"{'required':['tenant'],'properties':{'tenant':{},'currency':{'enum':['CHF','USD']}}}"_s;
        QCOMPARE(offered(orderAdvisor(schema), u"{'currency': |}"_s), u"USD CHF"_s);
        QVERIFY(offered(orderAdvisor(schema), u"{|}"_s).startsWith(u"tenant "));
        const QString error = u"1 validation error for Order\ncurrency\n  Input should be 'GBP' or 'EUR' "
                              "[type=literal_error, input_value='eur', input_type=str]"_s;
        m_assistant->setAdvisor(orderAdvisor({}, error));
        edit(u"{'currency': 'eur|'}"_s);
        suggest();
        QCOMPARE(list()->model()->rowCount(), 2);
        QCOMPARE(list()->model()->index(0, 1).data(), u"named by the error · 15 of 20 in healthy messages"_s);
        QCOMPARE(list()->model()->index(1, 0).data(), asJson(u"'GBP'"_s));
    }

    void acceptingKeepsTheJsonWellFormed_data()
    {
        QTest::addColumn<QString>("before");
        QTest::addColumn<QString>("after");
        QTest::newRow("value") << "{'currency': 'u|sd', 'a': 1}" << "{'currency': 'EUR', 'a': 1}";
        QTest::newRow("open quote") << "{\n  'currency': 'us|,\n  'a': 1\n}" << "{\n  'currency': 'USD',\n  'a': 1\n}";
        QTest::newRow("rename") << "{'curr|ncy': 1}" << "{'currency': 1}";
        QTest::newRow("last member") << "{\n  'a': 1\n  curr|\n}" << "{\n  'a': 1,\n  'currency': \n}";
        QTest::newRow("end of a line") << "{\n  'a': 1,gif|\n  'b': 2\n}" << "{\n  'a': 1,\n  'gift': ,\n  'b': 2\n}";
        QTest::newRow("start of a line") << "{\n|  'a': 1\n}" << "{\n  'orderId': ,\n  'a': 1\n}";
        QTest::newRow("before a member") << "{\n  |'a': 1\n}" << "{\n  'orderId': ,\n  'a': 1\n}";
    }

    void acceptingKeepsTheJsonWellFormed()
    {
        QFETCH(const QString, before);
        QFETCH(const QString, after);
        edit(before);
        suggest();
        press(Qt::Key_Return);
        QCOMPARE(editor()->typedText(), asJson(after));
        editor()->undo();
        QCOMPARE(editor()->typedText(), asJson(before).remove(u'|'));
    }

    void typingNarrowsTheListAndAMemberLeadsToItsValues()
    {
        edit(u"{'a': 1, |}"_s);
        suggest();
        QTest::keyClicks(editor(), u"cur"_s);
        press(Qt::Key_Tab); // before the list has followed
        QTRY_COMPARE(list()->currentJson(), asJson(u"'EUR'"_s));
        press(Qt::Key_Down);
        press(Qt::Key_Return);
        QCOMPARE(editor()->typedText(), asJson(u"{'a': 1, 'currency': 'USD'}"_s));
        QVERIFY(list()->isHidden());

        const QSignalSpy left(editor(), &PayloadEditor::leaveRequested);
        suggest();
        press(Qt::Key_Escape);
        QVERIFY(list()->isHidden() && left.isEmpty());
    }

    void pointingAtAValueDescribesIt_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("expected");
        const QString date = DisplayTime::dateTime(1'790'000'000'000);
        QTest::newRow("words") << "{'currency': 'e|ur'}" << asJson(u"Healthy messages: 'EUR' (15), 'USD' (5)"_s);
        QTest::newRow("numbers") << "{'totalCents': 1|2.5}"
                                 << u"integers between %L1 and %L2 (20)"_s.arg(1000).arg(30'000);
        QTest::newRow("private") << "{'customerId': 'b|ob'}" << "Healthy messages: strings (20)";
        QTest::newRow("unknown") << "{'curency': 'E|UR'}" << "No healthy message has this field.";
        QTest::newRow("milliseconds") << "{'placedAt': 1790|000000000}" << date;
        QTest::newRow("ISO 8601") << "{'placedAt': '2026-09-21T|16:13:20+02:00'}" << date;
    }

    void pointingAtAValueDescribesIt()
    {
        QFETCH(const QString, text);
        QFETCH(const QString, expected);
        edit(text);
        editor()->composeSoon();
        const QPoint point = editor()->cursorRect().center();
        QHelpEvent help(QEvent::ToolTip, point, editor()->viewport()->mapToGlobal(point));
        QCoreApplication::sendEvent(editor()->viewport(), &help);
        QTRY_VERIFY2(QTextDocumentFragment::fromHtml(QToolTip::text()).toPlainText().contains(expected),
                     qPrintable(QToolTip::text()));
    }
};

QTEST_MAIN(TestEditorAssistant)
#include "tst_editorassistant.moc"
