// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/common/text/schemafilesentences.h"

#include <QFile>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;

namespace {
//! With ' for ", and ` for an escaped one.
QByteArray schemaText(QByteArray text)
{
    return text.replace('\'', '"').replace('`', "\\\"");
}
} // namespace

//! Schema files as people save them, and what is said about those that cannot be used.
class SchemaFilesTest : public QObject
{
    Q_OBJECT

    QTemporaryDir m_folder;

    QString write(const QByteArray &bytes)
    {
        QFile file(m_folder.filePath(u"s.json"_s));
        return file.open(QIODevice::WriteOnly) && file.write(bytes) == bytes.size() ? file.fileName() : QString();
    }

private Q_SLOTS:
    void encodingsGiveTheSameSchema()
    {
        const QByteArray clean = "{\n\"type\":\"string\"}\n";
        const QString windows = u"\ufeff{\r\n\"type\":\"string\"}\r\n"_s;
        const QByteArray utf16(reinterpret_cast<const char *>(windows.utf16()), windows.size() * 2);
        for (const QByteArray &bytes : {clean, windows.toUtf8(), utf16}) {
            QCOMPARE(schemafile::readJsonSchema(write(bytes)).value(), clean);
            QCOMPARE(schemafile::readAvroSchema(write(bytes)).value(), clean);
        }
    }

    void avroSchemasAreUnwrapped()
    {
        QCOMPARE(schemafile::readAvroSchema(write(schemaText("{'id':1,'schema':'`int`'}"))).value(), "\"int\""_ba);
        const QByteArray header = "Obj\1\2\26avro.schema\12\"int\"\0"_ba + QByteArray(16, 's');
        QCOMPARE(schemafile::readAvroSchema(write(header + QByteArray(2'000'000, 'x'))).value(), "\"int\""_ba);
    }

    void faults_data()
    {
        QTest::addColumn<bool>("avro");
        QTest::addColumn<QByteArray>("text");
        QTest::addColumn<QString>("place");
        QTest::addColumn<QString>("cause");
        bool avro = false;
        const auto row = [&avro](const QByteArray &text, const char *place, const char *cause) {
            QTest::addRow("%d %s %s", avro, place, cause)
                << avro << schemaText(text) << QString::fromUtf8(place) << QString::fromUtf8(cause);
        };
        row("{\n'type':'string',\n}", ", line 2, column 16", "railing comma");
        row("{\n'type':'strin'}", ", line 2, column 8", "invalid value at /type");
        row("{\n'$ref':'#/definitions/no'}", ", line 2, column 8", "does not define");
        row("{\n'$ref':'./b.json#/a'}", ", line 2, column 8", "./b.json#/a, but external references are not fetched");
        row("{\n'$schema':'urn:mine'}", ", line 2, column 11", "Unsupported schema draft");
        row("{'schemaType':'JSON',\n'schema':'{`title`:`\\u00f6`,`type`:7}'}", ", line 2, column 42", "/type");
        row("{'orderId':7,'title':'x'}", "", "checks nothing");
        row("{'id':3,'schema':'`int`'}", "", "not a JSON Schema");
        row(QByteArray(1'100'000, '['), "", "1 MiB");
        avro = true;
        row("", "", "empty");
        row("{'type':'record','name':'R',\n'fields':[],}", ", line 2, column 12", "railing comma");
        row("{'type':'record','name':'R','fields':[\n{'name':'a','type':'Money'}]}", ", line 2, column 20", "“Money”");
        row("{'type':'record','name':'R','fields':[\n{'name':'a'}]}", ", line 2, column 1", "“type” is missing");
        row("{'type':'record','name':'R','fields':[\n'a']}", ", line 2, column 1", "array of objects");
        row("{'type':'record','fields':[]}", ", line 1, column 1", "“name” is missing");
        row("{'type':'record','name':1}", ", line 1, column 25", "non-empty string");
        row("{'type':'map'}", ", line 1, column 1", "“values” is missing");
        row("{'type':'enum','name':'E','symbols':[1]}", ", line 1, column 38", "array of strings");
        row("{'type':'fixed','name':'F','size':-1}", ", line 1, column 35", "whole number");
        row("[{'type':'fixed','name':'F','size':1},\n{'type':'enum','name':'F'}]", ", line 2, column 1",
            "defined twice");
        row("['int',['null']]", ", line 1, column 8", "another union");
        row("['int',null]", ", line 1, column 8", "name in quotes");
        row("'\\ud800'", ", line 1, column 2", "surrogate");
        row("{'protocol':'P'}", ", line 1, column 1", "Avro protocol");
        row(QByteArray(200, '[') + QByteArray(200, ']'), ", line 1, column 102", "100 levels");
        row("{'id':3,\n'schema':'[`int`,`lng`]'}", ", line 2, column 20", "“lng”");
        row("{'schemaType':'JSON','schema':'{}'}", "", "not an Avro schema");
        row("Obj\1\2", "", "container is damaged");
        row(QByteArray(1'100'000, '['), "", "1 MiB");
    }

    void faults()
    {
        QFETCH(bool, avro);
        QFETCH(QByteArray, text);
        QFETCH(QString, place);
        QFETCH(QString, cause);
        const auto read = avro ? schemafile::readAvroSchema(write(text)) : schemafile::readJsonSchema(write(text));
        QVERIFY(!read);
        const QString sentence = sentences::schemaFileFault(read.error());
        QVERIFY2(sentence.contains(u"s.json\""_s + place + u": "_s) && sentence.contains(cause), qPrintable(sentence));
    }
};

QTEST_GUILESS_MAIN(SchemaFilesTest)
#include "tst_schemafiles.moc"
