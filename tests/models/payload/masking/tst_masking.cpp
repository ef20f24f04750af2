// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/masking/displaymask.h"
#include "payload/masking/markdown.h"
#include "payload/masking/maskedmessage.h"
#include "payload/fields/maskmarker.h"
#include "payload/masking/maskstore.h"

#include <QSettings>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>
#include <QTextDocument>

using namespace Qt::StringLiterals;
using namespace dlo;

class TestMasking : public QObject
{
    Q_OBJECT

    using State = MaskedPayload::State;

    //! Single quotes stand for double quotes, and M for the marker.
    static QByteArray json(QByteArray text) { return text.replace("M", "***MASKED***").replace('\'', '"'); }
    static QByteArray zlib(const QByteArray &bytes) { return qCompress(bytes).mid(4); }
    static MaskRules paths(const QString &list) { return {list.split(u' '), {}}; }
    static DeadLetter letter(const QByteArray &payload, const QString &error = {})
    {
        return {.error = error, .payload = Slice::of(payload)};
    }

private Q_SLOTS:
    void replacesOnlyTheSelectedValues_data()
    {
        QTest::addColumn<QString>("rules");
        QTest::addColumn<QByteArray>("payload");
        QTest::addColumn<QByteArray>("expected");
        const auto row = [](const char *name, const QString &rules, const char *payload, const char *expected) {
            QTest::newRow(name) << rules << json(payload) << json(expected);
        };
        row("other bytes stay", u"/a"_s, "{ 'a' : 'x',\n'n':1.10 }", "{ 'a' : 'M',\n'n':1.10 }");
        row("container", u"/a"_s, "{'a':{'key':[1]},'b':2}", "{'a':'M','b':2}");
        row("index", u"/1/a"_s, "[{'a':1},{'a':2}]", "[{'a':1},{'a':'M'}]");
        row("repeated key", u"/a"_s, "{'a':1,'a':2}", "{'a':'M','a':'M'}");
        row("escaped key", u"/a~1b"_s, "{'\\u0061/b':1}", "{'\\u0061/b':'M'}");
        row("descendants", u"$..e"_s, "{'e':1,'l':[{'e':null}]}", "{'e':'M','l':[{'e':'M'}]}");
        row("nested rules", u"/a/b /a $..b"_s, "{'a':{'b':1},'c':3}", "{'a':'M','c':3}");
        row("root", u"$"_s, "{'a':1}", "'M'");
        row("no match", u"/x/y /a/0"_s, "{'a':1}", "{'a':1}");
        row("repeated value", u"/a"_s, "{'b':'anna','a':'anna','anna':1}", "{'b':'M','a':'M','anna':1}");
        row("short value", u"/a"_s, "{'a':1,'b':1}", "{'a':'M','b':1}");
    }
    void replacesOnlyTheSelectedValues()
    {
        QFETCH(QString, rules);
        QFETCH(QByteArray, payload);
        QFETCH(QByteArray, expected);
        const auto masked = maskPayload(paths(rules), payload);
        QCOMPARE(masked.state, State::Masked);
        QCOMPARE(masked.bytes, expected);
    }

    void masksThroughDecoders()
    {
        const QByteArray plain = json("{'name':'anna karenina','city':'saint petersburg','id':7}");
        const QByteArray inString = '"' + QByteArray(plain).replace("\"", "\\\"") + '"';
        for (const QByteArray &payload : {plain.toBase64(), zlib(plain), zlib(plain).toBase64(), inString}) {
            const auto masked = maskPayload(paths(u"/name"_s), payload);
            QCOMPARE(masked.bytes, json("{'name':'M','city':'saint petersburg','id':7}"));
            QVERIFY(!masked.decoders.empty());
        }
    }

    void hidesWhatItCannotCheck()
    {
        const auto hiddenAs = [](const QString &rules, const DeadLetter &message, State state) {
            const auto masked = maskMessage(paths(rules), message).payload;
            return masked.state == state && masked.isHidden() && masked.bytes == json("M");
        };
        for (const char *payload : {"{'a':'anna'", "'anna'", "a=anna", "<a>anna</a>", "\xff\xfe"})
            QVERIFY2(hiddenAs(u"/a"_s, letter(json(payload)), State::NotJson), payload);
        QVERIFY(hiddenAs(u"$.a"_s, letter(json("{'a':1,'a':2}")), State::NotEvaluated));
        QVERIFY(hiddenAs(u"/b $nonsense"_s, letter(json("{'a':1}")), State::NotEvaluated));
        QVERIFY(hiddenAs(u"/a"_s, {}, State::Missing));
        auto sealed = letter(json("{'encrypted':'x'}"), u"no user anna"_s);
        sealed.protection = Protection::Envelope;
        QVERIFY(hiddenAs(u"/a"_s, sealed, State::Encrypted));
        QCOMPARE(maskMessage(paths(u"/a"_s), sealed).error, maskmarker::text);
    }

    void masksValuesInTheErrorText()
    {
        const auto error = [](const char *payload, const QString &text) {
            return maskMessage(paths(u"/c"_s), letter(json(payload), text)).error.replace(maskmarker::text, "M"_L1);
        };
        QCOMPARE(error("{'c':{'n':'anna','z':10115}}", u"ANNA at 10115: bad n"_s), u"M at M: bad n"_s);
        QCOMPARE(error("{'c':['anna lee','lee road']}", u"to anna lee road"_s), u"to M"_s);
        QCOMPARE(error("{'c':'de'}", u"code de denied"_s), u"code M denied"_s);
        QCOMPARE(error("{'c':'zo\\u00eb'}", u"zoë or zo\\u00eb"_s), u"M or M"_s);
        QCOMPARE(error("{'c':null}", u"c is null"_s), u"c is null"_s);
        QCOMPARE(error("{'c':'anna", u"unexpected end near Anna"_s), u"unexpected end near M"_s);
        QCOMPARE(error("\xff\xfe", u"no user anna"_s), u"M"_s);
    }

    void masksHeadersInAnyCase()
    {
        auto message = letter("not json", u"token s3cret expired"_s);
        message.headers = {{.name = u"X-Token"_s, .value = "s3cret"},
                           {.name = u"url"_s, .value = "/?t=s3cret"},
                           {.name = u"raw"_s, .value = "\xff"}};
        const auto masked = maskMessage({{}, {u" x-token "_s}}, message);
        QCOMPARE(masked.headers[0].value, json("M"));
        QCOMPARE(masked.headers[1].value, json("/?t=M"));
        QCOMPARE(masked.headers[2], message.headers[2]);
        QCOMPARE(masked.error.toUtf8(), json("token M expired"));
        QCOMPARE(masked.payload.bytes, "not json");
    }

    void judgesAPathWithoutItsDocument()
    {
        const auto rules = paths(u"/c/name $..email"_s);
        for (const auto &pointer : {u"/c"_s, u"/c/name"_s, u"/c/name/0"_s, u"/x/email"_s, u"/email/0"_s, u""_s})
            QVERIFY2(rules.mayMask(pointer, false), qPrintable(pointer));
        QVERIFY(!rules.mayMask(u"/version"_s, false));
        QVERIFY(rules.mayMask(u"/lines"_s, true));
        QVERIFY(!MaskRules().mayMask(u"/c"_s, true));
    }

    void findsAnIntroducedMarkerInEveryEncoding()
    {
        const QByteArray real = json("{'a':'anna'}");
        const QByteArray pasted = json("{'a':'M'}");
        const std::vector<std::function<QByteArray(const QByteArray &)>> encodings{
            [](const QByteArray &bytes) { return bytes; }, [](const QByteArray &bytes) { return bytes.toBase64(); },
            [](const QByteArray &bytes) { return bytes.toPercentEncoding(); },
            [](const QByteArray &bytes) -> QByteArray { return '"' + zlib(bytes).toBase64() + '"'; }};
        for (const auto &encode : encodings) {
            QVERIFY(maskmarker::isIntroduced(letter(encode(real)), encode(pasted), {}));
            QVERIFY(!maskmarker::isIntroduced(letter(encode(real)), encode(json("{'a':'bea'}")), {}));
            QVERIFY(!maskmarker::isIntroduced(letter(encode(pasted)), encode(json("{'a':'M','b':1}")), {}));
            QVERIFY(maskmarker::isIntroduced(letter(encode(pasted)), encode(json("{'a':'M','b':'M'}")), {}));
        }
        auto message = letter(real);
        const std::vector<Header> headers{{.name = u"h"_s, .value = json("M")}};
        QVERIFY(maskmarker::isIntroduced(message, real, headers));
        message.headers = headers;
        QVERIFY(!maskmarker::isIntroduced(message, real, headers));
    }

    void storesRulesPerConnection()
    {
        const QTemporaryDir dir;
        const MaskRules rules({u"$['a,b']"_s, u"/c"_s}, {u"@token"_s});
        {
            QSettings settings(dir.filePath(u"a.ini"_s), QSettings::IniFormat);
            maskstore::save(settings, u"one/ü"_s, rules);
            maskstore::save(settings, u"two"_s, rules);
            maskstore::save(settings, u"two"_s, {});
        }
        QVERIFY(QFile::copy(dir.filePath(u"a.ini"_s), dir.filePath(u"b.ini"_s))); // past Qt's cache
        QSettings settings(dir.filePath(u"b.ini"_s), QSettings::IniFormat);
        QCOMPARE(maskstore::load(settings), (QHash<QString, MaskRules>{{u"one/ü"_s, rules}}));
    }

    void revealingEndsWithTheConnection()
    {
        auto &mask = DisplayMask::instance();
        const QSignalSpy changes(&mask, &DisplayMask::changed);
        mask.setConnection(u"one"_s);
        mask.setRevealed(true);
        QCOMPARE(changes.size(), 0);
        mask.setRules({{u"one"_s, paths(u"/a"_s)}});
        QCOMPARE(DisplayMask::active(), paths(u"/a"_s));
        mask.setRevealed(true);
        QVERIFY(DisplayMask::active().isEmpty());
        mask.setConnection(u"two"_s);
        QVERIFY(DisplayMask::active().isEmpty());
        QCOMPARE(DisplayMask::activeFor(u"one"_s), paths(u"/a"_s));
        QCOMPARE(changes.size(), 3);
    }

    void textStaysTextInMarkdown()
    {
        const QStringList texts{u"a|b\\|c"_s,  u"<b>x</b> &amp;"_s, u"[a](b) ![c](d)"_s,       u"*a* _b_ ~~c~~ `d`"_s,
                                u"```\n# h"_s, u"````\n~~~\n- x"_s, u"www.example.org a://b"_s};
        for (const QString &text : texts) {
            QTextDocument inTable;
            inTable.setMarkdown(markdown::table({{u"h"_s}, {text}}));
            QCOMPARE(inTable.toPlainText().simplified(), u"h "_s + text.simplified());
            QVERIFY2(!inTable.toHtml().contains("href"_L1), qPrintable(text));
            QTextDocument inBlock;
            inBlock.setMarkdown(markdown::fenced(text) + u"\n\n*end*"_s);
            QCOMPARE(inBlock.toPlainText().simplified(), text.simplified() + u" end"_s);
        }
    }
};

QTEST_MAIN(TestMasking)
#include "tst_masking.moc"
