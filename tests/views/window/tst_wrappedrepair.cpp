// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/masking/displaymask.h"
#include "models/brokers/sqs/stubbedsqs.h"
#include "payload/decode/decoder.h"
#include "support/failurerecords.h"
#include "views/messages/message/letterpane.h"
#include "views/editor/payload/payloadeditor.h"
#include "views/review/send/effectsview.h"
#include "windowfixture.h"

#include <QAbstractButton>
#include <QAction>
#include <QClipboard>
#include <QLabel>
#include <QTabWidget>
#include <QTableView>

using namespace Qt::StringLiterals;
using namespace dlo;
using namespace dlo::test;

//! Messages that carry their own failure, through the whole window to an SQS stub.
class TestWrappedRepair : public QObject
{
    Q_OBJECT

    std::unique_ptr<StubbedSqs> m_sqs;
    std::unique_ptr<WindowFixture> m_fixture;
    Session *m_session = nullptr;

    template <typename T>
    T *find(const char *name) const
    {
        return m_fixture->window->findChild<T *>(QLatin1StringView(name));
    }
    QString text(const char *name) const { return find<QLabel>(name)->text(); }
    QString editorText() const { return find<PayloadEditor>("payloadEditor")->toPlainText(); }
    QString trace() const { return find<QPlainTextEdit>("failureTrace")->toPlainText(); }
    QString effects(const char *name) const
    {
        waitForPreflights(&*m_fixture->window);
        return find<EffectsView>(name) ? find<EffectsView>(name)->accessibleName() : QString();
    }
    auto &messages(const QString &queue) { return m_sqs->stub.queue(queue).messages; }
    SqsStub::Message &put(const QByteArray &body)
    {
        m_sqs->stub.put(u"orders-dlq"_s, u"m-%1"_s.arg(messages(u"orders-dlq"_s).size()), QString::fromUtf8(body));
        return messages(u"orders-dlq"_s).back();
    }
    void showFirst()
    {
        m_session->open(std::move(m_sqs->client));
        QTRY_VERIFY(!m_session->queues().empty());
        m_session->loader().load({.queue = u"orders-dlq"_s});
        m_session->loader().readAllTheSame();
        QTRY_COMPARE(m_session->loader().state(), LetterLoader::State::Complete);
        auto *table = find<QTableView>("letterTable");
        QTRY_COMPARE(table->model()->rowCount(), int(messages(u"orders-dlq"_s).size()));
        table->selectRow(0);
    }
    void editVersion()
    {
        auto *editor = find<PayloadEditor>("payloadEditor");
        QTRY_VERIFY2(editorText().contains(u"\"v\": 7"_s) && !editor->isReadOnly(), qPrintable(editorText().left(200)));
        editor->moveCursor(QTextCursor::Start);
        QVERIFY(editor->QPlainTextEdit::find(u"\"v\": 7"_s));
        editor->insertPlainText(u"\"v\": 3"_s);
    }
    void trigger(const char *name)
    {
        QTRY_VERIFY2(find<QAction>(name)->isEnabled(), name);
        find<QAction>(name)->trigger();
    }
    void click(const char *name)
    {
        QTRY_VERIFY2(find<QAbstractButton>(name) && find<QAbstractButton>(name)->isEnabled(), name);
        find<QAbstractButton>(name)->click();
    }
    QByteArrayList sent()
    {
        [this] { QTRY_VERIFY(messages(u"orders-dlq"_s).empty()); }();
        QByteArrayList all;
        for (const auto &message : messages(u"orders"_s))
            all.append(message.body.toUtf8());
        std::ranges::sort(all);
        return all;
    }

private Q_SLOTS:
    void initTestCase() { QStandardPaths::setTestModeEnabled(true); }
    void init()
    {
        m_sqs = std::make_unique<StubbedSqs>();
        m_fixture = std::make_unique<WindowFixture>();
        m_fixture->window->resize(1366, 740);
        m_fixture->window->show();
        m_session = m_fixture->open(m_fixture->addProfile(u"cloud"_s), {});
    }
    void cleanup()
    {
        m_fixture.reset();
        m_sqs.reset();
        DisplayMask::instance().setRules({});
    }

    void theFailureIsShownAndTheOriginalIsEdited()
    {
        put(lambdaRecord("{\"v\":7,\"n\":1.10}"));
        showFirst();
        QTRY_COMPARE(trace(), u"at a (a.js:1)\nat b (b.js:2)"_s);
        QCOMPARE(find<QTabWidget>("letterTabs")->count(), 5);
        QCOMPARE(text("failureType"), u"RangeError"_s);
        QCOMPARE(text("failureAttempts"), u"3"_s);
        QVERIFY(text("failureOrigin").contains(u"price"_s) && text("failureTime").contains(u"2026"_s));
        QVERIFY(!editorText().contains(u"requestContext"_s) && find<QLabel>("letterUnwrapped")->isVisible());
        QVERIFY(
            find<LetterPane>("letterPane")->letter()->payload.view().contains("requestContext")); // for copy and export
        editVersion();
        trigger("actionRepublish");
        QTRY_VERIFY(effects("sendEffects").contains(u"only the original message"_s));
        click("sendConfirm");
        QCOMPARE(sent(), QByteArrayList{"{\"v\":3,\"n\":1.10}"});
    }

    void aProposedMappingIsAccepted()
    {
        put(R"({"originalMessage":{"v":7},"error":"boom"})");
        showFirst();
        trigger("actionRepublish");
        QTRY_VERIFY(effects("sendEffects").contains(u"With the mapping: {v}"_s));
        click("acceptMapping");
        auto *table = find<QTableView>("letterTable");
        QTRY_VERIFY(m_session->letters().total() == 1
                    && m_session->letters().store().entries().front().error() == u"boom");
        QVERIFY(m_fixture->profiles.find(m_session->profile().id)->options.contains(failureMappingOption));
        QTRY_VERIFY(!find<QAbstractButton>("sendConfirm"));
        table->selectRow(0);
        trigger("actionRepublish");
        click("sendConfirm");
        QCOMPARE(sent(), QByteArrayList{"{\"v\":7}"});
    }

    void aChangeOfTypeIsOfferedForOtherValues()
    {
        for (const char *amount : {"7", "231.66", "0.10"})
            put(lambdaRecord("{\"v\":\""_ba + amount + "\"}"));
        showFirst();
        auto *editor = find<PayloadEditor>("payloadEditor");
        QTRY_VERIFY(editorText().startsWith(u"{\n  \"v\""_s) && !editor->isReadOnly());
        editor->moveCursor(QTextCursor::Start);
        QVERIFY(editor->QPlainTextEdit::find(QRegularExpression(u"\"[0-9.]+\""_s)));
        editor->insertPlainText(editor->textCursor().selectedText().remove(u'"'));
        QTRY_VERIFY(find<QAbstractButton>("fixReviewAll")->text().startsWith(u"Review for all 3"_s));
        click("fixReviewAll");
        click("planConfirm");
        QCOMPARE(sent(), (QByteArrayList{"{\"v\":0.10}", "{\"v\":231.66}", "{\"v\":7}"}));
    }

    void strippedHeadersAreNamed()
    {
        auto &message = put("{}");
        for (const auto &name : {u"ErrorCode"_s, u"ErrorMessage"_s})
            message.attributes.insert(name, QJsonObject{{u"DataType"_s, u"String"_s}, {u"StringValue"_s, u"200"_s}});
        showFirst();
        trigger("actionRepublish");
        QTRY_VERIFY(effects("sendEffects").contains(u"ErrorCode (1), ErrorMessage (1)"_s));
        QVERIFY(text("sendHeadersSummary").contains(u"2 removed"_s));
        click("sendConfirm");
        QCOMPARE(sent(), QByteArrayList{"{}"});
        QVERIFY(messages(u"orders"_s).at(0).attributes.isEmpty());
    }

    void aFixAppliesToTheOriginals()
    {
        put(lambdaRecord("{\"v\":7,\"n\":1}"));
        put(lambdaRecord("{\"v\":7,\"n\":2}"));
        showFirst();
        editVersion();
        trigger("actionApplyFix");
        QTRY_VERIFY(effects("planEffects").contains(u"Unwraps 2 "_s));
        click("planConfirm");
        QCOMPARE(sent(), (QByteArrayList{"{\"v\":3,\"n\":1}", "{\"v\":3,\"n\":2}"}));
    }

    void aFixGoesBackIntoTheNotifications()
    {
        put(snsNotification("{\"v\":7,\"n\":1}"));
        put(snsNotification("{\"v\":7,\"n\":2}"));
        showFirst();
        QTRY_VERIFY(editorText().contains(u"TopicArn"_s));
        trigger(qPrintable(u"decode_%1"_s.arg(int(DecoderId::WrappedBody))));
        editVersion();
        trigger("actionApplyFix");
        click("planConfirm");
        QCOMPARE(sent(), (QByteArrayList{snsNotification("{\"v\":3,\"n\":1}"), snsNotification("{\"v\":3,\"n\":2}")}));
    }

    void aHugeTraceIsCutButCopiedWhole()
    {
        put(lambdaRecord("{\"v\":7}", QByteArray("\"at some.function (file.js:1)\",").repeated(3000) + "\"the end\""));
        showFirst();
        QTRY_VERIFY(text("failureTraceTitle").contains(u"truncated"_s));
        QCOMPARE(trace().count(u'\n'), 999);
        click("failureCopyTrace");
        QVERIFY(QGuiApplication::clipboard()->text().count(u'\n') > 1000);
        QTRY_VERIFY(!editorText().contains(u"requestContext"_s)); // a body of this size is unwrapped on a worker
        editVersion();
        trigger("actionRepublish");
        click("sendConfirm");
        QCOMPARE(sent(), QByteArrayList{"{\"v\":3}"});
    }

    void maskingCoversTheTraceAndTheDiff()
    {
        put(lambdaRecord("{\"v\":7,\"name\":\"Quenby\"}", "\"no account for Quenby\""));
        showFirst();
        editVersion();
        QTRY_COMPARE(trace(), u"no account for Quenby"_s);
        DisplayMask::instance().setRules({{m_session->profile().id, MaskRules({u"/requestPayload/name"_s}, {})}});
        QVERIFY(!trace().contains(u"Quenby"_s));
        QTRY_COMPARE(trace(), u"no account for ***MASKED***"_s);
        trigger("actionRepublish");
        QTRY_VERIFY(effects("sendEffects").contains(u"only the original message"_s));
        const auto columns = find<QWidget>("sendDiff")->findChildren<QPlainTextEdit *>();
        QVERIFY(!columns.isEmpty());
        for (const auto *column : columns)
            QVERIFY(!column->toPlainText().contains(u"Quenby"_s));
    }

    void theDefaultDestinationIsProposed()
    {
        m_sqs->stub.add(u"retry"_s);
        put("{}").source.clear();
        m_sqs->client->setDeadLetterMarks({{u"orders-dlq"_s, u"retry"_s}});
        showFirst();
        trigger("actionRepublish");
        QTRY_VERIFY(effects("sendEffects").contains(u"default destination: retry (1)"_s));
        QCOMPARE(find<QTabWidget>("letterTabs")->count(), 4);
        click("sendConfirm");
        QTRY_VERIFY(messages(u"orders-dlq"_s).empty());
        QCOMPARE(messages(u"retry"_s).size(), 1U);
    }
};

QTEST_MAIN(TestWrappedRepair)
#include "tst_wrappedrepair.moc"
