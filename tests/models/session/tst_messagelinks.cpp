// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/list/traceid.h"
#include "payload/fields/maskmarker.h"
#include "triage/sharing/messagelinks.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;

//! Link templates, and the trace IDs and other values of a message that go into them.
class MessageLinksTest : public QObject
{
    Q_OBJECT

    const QString m_trace = u"4bf92f3577b34da6a3ce929d0e0e4736"_s;

    [[nodiscard]] DeadLetter message() const
    {
        return {.failedAt = 1'700'000'000'123,
                .headers = {{u"traceparent"_s, {}, "00-" + m_trace.toLatin1() + "-00f067aa0ba902b7-01"},
                            {u"tenant"_s, {}, "acme"_ba},
                            {u"note"_s, {}, "for ann@example.com"_ba}},
                .payload = Slice::of("{\"id\":12345678901234567890,\"mail\":\"ann@example.com\",\"of\":\"acme\","
                                     "\"items\":[{\"sku\":\"\\u00e4 b\"}],\"none\":null}"_ba)};
    }
    //! What follows the host, or "none".
    static QString linkFor(const QString &path, const DeadLetter &letter, const MaskRules &masks = {})
    {
        const auto links
            = messageLinks({LinkTemplate::parse(u"Logs = https://logs.example"_s + path).value()}, letter, masks);
        return links.empty() ? u"none"_s : QString::fromLatin1(links.front().url.toEncoded()).sliced(20);
    }

private Q_SLOTS:
    void traceIdIsBare_data()
    {
        QTest::addColumn<QString>("header");
        QTest::addColumn<QString>("value");
        QTest::addColumn<QString>("bare");
        const QString root = u"1-5759e988-bd862e3fe1be46a994272793"_s;
        QTest::newRow("W3C") << "traceparent" << u"00-%1-00f067aa0ba902b7-01"_s.arg(m_trace) << m_trace;
        QTest::newRow("quoted") << "Traceparent" << u"\"00-%1-00f067aa0ba902b7-01\""_s.arg(m_trace) << m_trace;
        QTest::newRow("X-Ray") << "x-amzn-trace-id" << u"Root=%1;Parent=53995c3f42cd8ad8;Sampled=1"_s.arg(root) << root;
        QTest::newRow("load balancer") << "AWSTraceHeader" << u"Self=1-67891234-12;Root=%1"_s.arg(root) << root;
        QTest::newRow("bare") << "traceparent" << " abc-1 " << "abc-1";
    }
    void traceIdIsBare()
    {
        QFETCH(const QString, header);
        QFETCH(const QString, value);
        const DeadLetter letter{.headers = {{header, {}, value.toUtf8()}}};
        QTEST(traceid::of(letter), "bare");
        QTEST(traceid::of({.traceId = value}), "bare");
        QCOMPARE(traceid::of(letter, MaskRules({}, {header})), maskmarker::text);
        QCOMPARE(traceid::of({.headers = {{u"other"_s, {}, value.toUtf8()}}}), QString());
    }

    void fillsPlaceholders_data()
    {
        QTest::addColumn<QString>("path");
        QTest::addColumn<QString>("filled");
        QTest::newRow("trace") << "/trace/{trace}" << QString("/trace/"_L1 + m_trace);
        QTest::newRow("header") << "?t={header:tenant}#{header:tenant}" << "?t=acme#acme";
        QTest::newRow("pointer") << "/{/id}/{/mail}" << "/12345678901234567890/ann%40example.com";
        QTest::newRow("JSONPath") << "?q={$.items[0].sku}" << "?q=%C3%A4%20b";
        QTest::newRow("ISO") << "?a={time}&b={time+1h}"
                             << "?a=2023-11-14T22%3A13%3A20.123Z&b=2023-11-14T23%3A13%3A20.123Z";
        QTest::newRow("epoch") << "?a={time:ms}&b={time-15m:ms}" << "?a=1700000000123&b=1699999100123";
        QTest::newRow("JSON") << "?p={\"q\":\"{header:tenant}\"}" << "?p=%7B%22q%22:%22acme%22%7D";
        QTest::newRow("constant") << "/a%2Fb" << "/a%2Fb";
        QTest::newRow("missing header") << "/{trace}/{header:other}" << "none";
        QTest::newRow("missing field") << "/{/other}" << "none";
        QTest::newRow("null") << "/{/none}" << "none";
        QTest::newRow("array") << "/{/items}" << "none";
    }
    void fillsPlaceholders()
    {
        QFETCH(const QString, path);
        QTEST(linkFor(path, message()), "filled");
    }

    void noFailureTimeMeansNoLink() { QCOMPARE(linkFor(u"/{time}"_s, {}), u"none"_s); }

    void valueStaysOneValue()
    {
        const auto with = [](const QByteArray &value) {
            return linkFor(u"/{header:h}?q={header:h}"_s, {.headers = {{u"h"_s, {}, value}}});
        };
        for (const QByteArray &value :
             {"/other.example/"_ba, "a&b=c#d?e+f"_ba, "%2F%"_ba, "{trace}"_ba, "\\@:\n\xff"_ba, "../.."_ba}) {
            const QString encoded = QString::fromLatin1(value.toPercentEncoding());
            QCOMPARE(with(value), QString(u'/' + encoded + "?q="_L1 + encoded));
        }
        QCOMPARE(with(".."), u"none"_s);
        QCOMPARE(with(QByteArray(LinkTemplate::longestValue + 1, 'x')), u"none"_s);
    }

    void maskedValuesMakeNoLink()
    {
        const MaskRules mail({u"/mail"_s}, {});
        QCOMPARE(linkFor(u"/{/mail}"_s, message(), mail), u"none"_s);
        QCOMPARE(linkFor(u"/{header:note}"_s, message(), mail), u"none"_s);
        QCOMPARE(linkFor(u"/{/of}"_s, message(), mail), u"/acme"_s);
        const MaskRules headers({}, {u"Tenant"_s, u"traceparent"_s});
        for (const QString &path : {u"/{header:tenant}"_s, u"/{/of}"_s, u"/{trace}"_s})
            QCOMPARE(linkFor(path, message(), headers), u"none"_s);
        DeadLetter traced = message();
        traced.traceId = u"ann@example.com"_s;
        QCOMPARE(linkFor(u"/{trace}"_s, traced, mail), u"none"_s);
    }

    void saysWhatIsWrong_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("problem");
        QTest::newRow("no name") << "https://a.example/?q={trace}" << "Name = URL";
        QTest::newRow("no URL") << "\nLogs" << "Line 2: Write";
        QTest::newRow("file") << "A = file:///tmp/{trace}" << "https://";
        QTest::newRow("whole URL") << "A = {header:url}" << "https://";
        QTest::newRow("host") << "A = https://{header:h}.example/" << "host or port";
        QTest::newRow("after the host") << "A = https://a.example{header:h}" << "host or port";
        QTest::newRow("no host") << "A = https:///{trace}" << "valid host";
        QTest::newRow("login") << "A = https://ann:pw@a.example/" << "password";
        QTest::newRow("unknown") << "A = https://a.example/{traceId}" << "{traceId}";
        QTest::newRow("unclosed") << "A = https://a.example/{trace" << "not a placeholder";
        QTest::newRow("no unit") << "A = https://a.example/{time-15}" << "not a placeholder";
        QTest::newRow("space") << "A = https://a.example/a b" << "%20";
        QTest::newRow("stray percent") << "A = https://a.example/%{trace}" << "%25";
        QTest::newRow("twice") << "A = http://a.example\nA = http://b.example" << "already";
        QString many;
        for (qsizetype i = 0; i <= LinkTemplate::mostTemplates; ++i)
            many += u"%1 = http://a.example\n"_s.arg(i);
        QTest::newRow("too many") << many << "at most";
    }
    void saysWhatIsWrong()
    {
        QFETCH(const QString, text);
        QFETCH(const QString, problem);
        QVERIFY2(LinkTemplate::problemIn(text).contains(problem), qPrintable(LinkTemplate::problemIn(text)));
    }

    void invalidLinesOfTheFileAreLeftOut()
    {
        const auto links = LinkTemplate::listOf(u"A = ftp://a.example\r\n\r\n B=HTTP://b.example:81/?x={trace}\r\n"_s);
        QCOMPARE(links.size(), 1U);
        QCOMPARE(links.front().line(), u"B = HTTP://b.example:81/?x={trace}"_s);
    }
};

QTEST_GUILESS_MAIN(MessageLinksTest)
#include "tst_messagelinks.moc"
